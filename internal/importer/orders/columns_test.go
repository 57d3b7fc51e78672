package orders

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

func TestTimeColumn(t *testing.T) {
	const header = "Order,Email,Total,Date,Time\n1,a@x.example,5.00,"

	for cells, want := range map[string]string{
		"2025-03-13,12:30:00":                       "11:30",
		"13.03.2025,9:05":                           "08:05",
		"13.03.2025,9.05":                           "08:05",
		"13/03/2025,9h05":                           "08:05",
		"3/13/2025 12:00:00 AM,1:15 PM":             "12:15",
		"2025-03-13T00:00:00Z,1899-12-30T12:30:00":  "11:30",
		"2025-03-13,0.520833333":                    "11:30",
		"2025-03-13 09:00:00,12:30":                 "08:00",
		"2025-03-14,Morning":                        "23:00",
		"2025-03-13,12:31\n1,,,,12:30":              "11:30",
		"2025-03-13,\n1,,,13.03.2025,\n1,,,,12:30 ": "11:30",
	} {
		t.Run(cells, func(t *testing.T) { reads(t, header+cells+"\n", "1 2025-03-13T"+want+" PAID…") })
	}

	reads(t, header+"2025-03-13,12:30\n2,a@x.example,5.00,2025-03-13,25:61\n", "1 2025…", `2 line 3: Time is "25:61"…`)
}

func TestTimeColumnEqualsTimestamp(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 0))
	days := []string{time.DateOnly, "2 Jan 2006", "2006/01/02"}
	clocks := []string{time.TimeOnly, "15:04", "3:04 PM", "3:04:05pm"}

	file := "Order,Email,Total,Date,Time\n"
	var want []string
	for i := range 200 {
		at := time.Unix(1_700_000_000+rng.Int64N(50_000_000), 0).In(time.FixedZone("", 3600))
		file += fmt.Sprintf("A%d,a@x.example,5.00,%s,%s\n", i, at.Format(days[i%len(days)]), at.Format(clocks[i%len(clocks)]))
		want = append(want, fmt.Sprintf("A%d %s…", i, at.UTC().Format("2006-01-02T15:04")))
	}

	reads(t, file, want...)
}

func TestStatusColumnIsChosenByItsCells(t *testing.T) {
	const day = "2025-03-01T09:00 "

	for _, test := range []struct{ header, cells, want string }{
		{"Status", "", day + "PAID"},
		{"Status,Payment status", ",pending", day + "CREATED"},
		{"City,State", "Dayton,Ohio", day + "PAID"},
		{"Status,Zip,State,Paid", ",73008,OK,no", day + "CREATED"},
		{"Cidade,Estado", "Recife,Pernambuco", day + "PAID"},
		{"City,State", "Dayton,cancelled", day + "CANCELED"},
		{"City,Status", "Dayton,lost at sea", "line 2: Status is"},
		{"State", "lost at sea", "line 2: State is"},
	} {
		t.Run(test.header, func(t *testing.T) {
			reads(t, "Order,Date,Email,Total,"+test.header+"\n1,2025-03-01T09:00:00Z,a@x.example,5.00,"+test.cells+"\n", "1 "+test.want+"…")
		})
	}
}

func TestNegativeDiscounts(t *testing.T) {
	for _, cell := range []string{"-1.00", "−1.00", "1.00-", "(€1.00)"} {
		reads(t, "Order,Date,Email,Total,Discounts\n1,2025-03-01T09:00:00Z,a@x.example,5.00,"+cell+"\n", "1 2025-03-01T09:00 PAID a@x.example 600-100 EUR")
	}
}

func TestWooCommerceLinesWithoutSubtotals(t *testing.T) {
	const start = "2025-03-01T08:00 PAID a@x.example "

	reads(t, `order_id,order_date,status,billing_email,discount_total,order_total,refunded_total,line_item_1,line_item_2
1,2025-03-01 09:00:00,completed,a@x.example,4.00,36.00,0,name:Tea|sku:T|quantity:2|total:9.00,name:Pot|sku:P|quantity:1|total:27.00
2,2025-03-01 09:00:00,completed,a@x.example,10.00,0.00,0,name:Tea|sku:T|quantity:2|total:0.00,name:Cup|sku:C|quantity:1|total:0.00
3,2025-03-01 09:00:00,completed,a@x.example,0,5.00,2.00,name:Tea|sku:T|quantity:2|total:10.00,name:Deposit|quantity:1|total:-5.00
`,
		"1 "+start+"4000-400 EUR [2 T Tea 1000] [1 P Pot 3000]",
		"2 "+start+"1000-1000 EUR [2 T Tea 667] [1 C Cup 333]",
		"3 "+start+"500-0 EUR refunded 200")
}
