package orders

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/importer/extsort"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// layout writes an order's rows. The first of them has cells in place of blanks.
type layout struct{ header, cells, blanks string }

var layouts = []layout{
	{"Order,Date,SKU,Quantity,Unit price,Email", "EMAIL", "EMAIL"},
	{"Order,Date,SKU,Quantity,Unit price,Email,Total,Status", "EMAIL,TOTAL.00,paid", "-,TOTAL,"},
	{"Name,Created at,Lineitem sku,Lineitem quantity,Lineitem price,Email,Total,Financial Status", "EMAIL,TOTAL.00,paid", ",,"},
	{"increment_id,created_at,sku,qty_ordered,row_total,customer_email,grand_total,state", "EMAIL,TOTAL,complete", "EMAIL,TOTAL,complete"},
}

// order returns the rows of an order and the expected Order.String.
func (l layout) order(number int, prices []int) (rows []string, want string) {
	sum := 0
	for i, price := range prices {
		sum += price
		want += fmt.Sprintf(" [1 P%d  %d00]", i, price)
	}

	address := fmt.Sprintf("c%d@x.example", number%3)
	values := strings.NewReplacer("EMAIL", address, "TOTAL", fmt.Sprint(sum))
	shared := l.cells
	for i, price := range prices {
		rows = append(rows, fmt.Sprintf("%d,2025-03-01 09:0%d:00,P%d,1,%d.00,%s", number, i, i, price, values.Replace(shared)))
		shared = l.blanks
	}

	return rows, fmt.Sprintf("%d 2025-03-01T09:00 PAID %s %d00-0 EUR%s", number, address, sum, want)
}

func TestRowOrderDoesNotMatter(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		l := rapid.SampledFrom(layouts).Draw(t, "layout")
		var rows, want []string
		for i, prices := range rapid.SliceOfN(rapid.SliceOfN(rapid.IntRange(1, 99), 1, 5), 1, 12).Draw(t, "prices") {
			lines, order := l.order(100+i, prices)
			rows, want = append(rows, lines...), append(want, order)
		}
		text := l.header + "\n" + strings.Join(rapid.Permutation(rows).Draw(t, "rows"), "\n") + "\n"

		fs := vfs.NewMem()
		options := Options{Currency: "EUR", Zone: time.UTC, SumLines: true}
		options.Sort.RunBytes = rapid.SampledFrom([]int{0, 1, 300}).Draw(t, "run bytes")
		options.Sort.CreateFile = func() (extsort.File, error) { return extsort.CreateFile(fs, rand.Text(), nil) }
		f, err := Open(func() (*spreadsheet.Table, error) { return opened(text) }, options)
		if err != nil {
			t.Fatal(err)
		}

		var got []string
		var lines []int
		err = f.Each(func(o *Order) error {
			slices.SortFunc(o.Items, func(a, b wire.OrderItem) int { return strings.Compare(a.SourceID, b.SourceID) })
			got, lines = append(got, o.String()), append(lines, o.Line)
			return nil
		})
		slices.Sort(got)

		if err != nil || !slices.Equal(got, want) {
			t.Fatalf("orders = %q, error %v; want %q", got, err, want)
		}
		if !slices.IsSorted(lines) {
			t.Fatalf("first lines = %v, want ascending", lines)
		}
		if names, err := fs.List(""); err != nil || len(names) > 0 {
			t.Fatalf("temporary files = %v, error %v", names, err)
		}
	})
}

func TestDistantRowsOfAnOrder(t *testing.T) {
	t.Parallel()
	const file = `Order,Date,Email,Total,Currency,Coupon,SKU,Quantity,Price
1,2025-03-01 23:50:00,a@x.example,12.00,EUR,,A,1,10.00
2,2025-03-01 09:00:00,b@x.example,5.00,EUR,,A,1,5.00
`
	const order = "1 2025-03-01T22:50 PAID a@x.example 1200-0 EUR "

	for name, tc := range map[string]struct{ row, want string }{
		"after midnight":   {"1,2025-03-02 00:10:00,A@x.example,12,,,B,1,2.00", order + "[1 A  1000] [1 B  200]"},
		"code":             {"1,,,,,TEA,,,", order + "unclear [1 A  1000] {TEA 0 false 0}"},
		"exported twice":   {"1,2025-03-01 23:50:00,a@x.example,12.00,EUR,,A,1,10.00", order + "[1 A  1000]"},
		"reused number":    {"1,2025-03-02 09:00:00,,,,,B,1,2.00", "1 line 4: Date is…"},
		"another customer": {"1,,b@x.example,,,,B,1,2.00", "1 line 4: Email is…"},
		"another total":    {"1,,,2.00,,,B,1,2.00", "1 line 4: Total is…"},
		"another currency": {"1,,,,USD,,B,1,2.00", "1 line 4: Currency is…"},
		"malformed":        {"1,,,,,,B,blue,1,2.00", "1 line 4: has more cells than the header"},
	} {
		t.Run(name, func(t *testing.T) { reads(t, file+tc.row+"\n", tc.want, "2 2025…") })
	}
}

func TestPossibleCopiesAreReported(t *testing.T) {
	t.Parallel()
	const line = "1,2025-03-01,a@x.example,A,1,10.00\n"

	notes := reads(t, "Order,Date,Email,SKU,Quantity,Price\n"+line+line, "1 2025…")
	if !strings.Contains(notes, "overlapping exports): 1") {
		t.Errorf("notes = %s", notes)
	}
}

func TestTransactionsOfOneOrder(t *testing.T) {
	t.Parallel()
	reads(t, `id,object,date,voucher_code,customer_source_id,order_amount,gift_amount,result,order_source_id,voucher_amount
r_1,redemption,2025-03-01T09:00:00Z,TEA,ann,1000,,SUCCESS,7,100
r_2,redemption,2025-03-01T09:00:00Z,OLD,ann,1000,,FAILURE,7,
r_3,redemption,2025-03-01T09:01:00Z,CARD,ann,1000,400,SUCCESS,7,
`, "7 2025-03-01T09:00 PAID ann 1000-100 EUR {TEA 100 false 0} {CARD 400 true 0}")

	reads(t, `id,Created date (UTC),Amount,Amount Refunded,Status,Customer Email,order_source_id
ch_1,2025-03-01 09:00:00,9.00,,Failed,ann@x.example,7
ch_2,2025-03-03 09:00:00,5.00,,Paid,ann@x.example,7
`, "7 2025-03-03T09:00 PAID ann@x.example 500-0 EUR")
}
