package orders

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
)

func opened(text string) (*spreadsheet.Table, error) {
	return spreadsheet.Open(strings.NewReader(text), int64(len(text)), spreadsheet.Options{IsHeader: IsHeader})
}

// told is each order of a file in one line, or why the file is refused. The project has euros, and is an hour ahead of UTC.
func told(t *testing.T, text, dates string) (lines []string, notes string) {
	t.Helper()
	f, err := Open(func() (*spreadsheet.Table, error) { return opened(text) }, Options{Currency: "EUR", Zone: time.FixedZone("", 3600), Dates: dates})
	if refused := (*spreadsheet.FileError)(nil); errors.As(err, &refused) {
		return []string{refused.Message}, ""
	}
	if err == nil {
		err = f.Each(func(o *Order) error { lines = append(lines, o.String()); return nil })
	}
	if err != nil {
		t.Fatal(err)
	}
	return lines, strings.Join(f.Notes(), "; ")
}

func (o *Order) String() string {
	if o.Bad != "" {
		return o.Number + " " + o.Bad
	}
	text := fmt.Sprintf("%s %s %s %s%s%s %d-%d %s", o.Number, time.UnixMilli(int64(o.Placed)).UTC().Format("2006-01-02T15:04"), o.Status,
		o.Customer.SourceID, o.Customer.Email, o.Customer.Phone, o.Amount, o.Discount, o.Currency)
	if o.Refunded > 0 {
		text += fmt.Sprint(" refunded ", o.Refunded)
	}
	if o.Unclear {
		text += " unclear"
	}
	for _, it := range o.Items {
		text += fmt.Sprintf(" [%d %s %s %d]", it.Quantity.Value, it.SourceID, it.Product.Name, it.Amount.Value)
	}
	for _, c := range o.Codes {
		text += fmt.Sprint(" ", c)
	}
	return text
}

// reads wants each order to begin as its line does.
func reads(t *testing.T, text string, want ...string) (notes string) {
	t.Helper()
	got, notes := told(t, text, "")
	ok := len(got) == len(want)
	for i := 0; ok && i < len(want); i++ {
		begins, open := strings.CutSuffix(want[i], "…")
		ok = got[i] == want[i] || open && strings.HasPrefix(got[i], begins)
	}
	if !ok {
		t.Errorf("read\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	return notes
}

const shopify = "Name,Email,Financial Status,Currency,Total,Discount Code,Discount Amount,Created at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Cancelled at,Refunded Amount,Phone\n"

// Without these an order of another system has another amount, day, customer or code here.
func TestShopify(t *testing.T) {
	notes := reads(t, shopify+`#1,ann@x.example,paid,USD,89.90,TEA15,15.00,2025-03-01 09:00:00 -0500,1,Jacket,60.00,J,,0.00,+4915112345678
#1,ann@x.example,,,,,,2025-03-01 09:00:00 -0500,2,Shirt,20.00,,,,
#2,,partially_refunded,JPY,1000,"A, B",200,2025-03-02 09:00:00 +0900,1,Cup,1200,C,,300,'+4915112345678
#3,bob@x.example,paid,USD,5.00,,0.00,2025-03-03 09:00:00 +0000,1,Cup,5.00,C,2025-03-04 09:00:00 +0000,0.00,
#4,n/a,pending,USD,5.00,,0.00,2025-03-03 09:00:00 +0000,0,Gone,5.00,C,,0.00,
`, "#1 2025-03-01T14:00 PAID ann@x.example 10490-1500 USD [1 J Jacket 6000] [2  Shirt 4000] {TEA15 1500 false 0}",
		"#2 2025-03-02T00:00 PAID +4915112345678 1200-200 JPY refunded 300 [1 C Cup 1200] {A 200 false 0} {B 0 false 0}",
		"#3 2025-03-03T09:00 CANCELED bob@x.example 500-0 USD [1 C Cup 500]",
		"#4 2025-03-03T09:00 CREATED  500-0 USD")
	if !strings.Contains(notes, "without a customer: 1") {
		t.Error(notes)
	}
}

func TestWooCommerce(t *testing.T) {
	notes := reads(t, `order_id,order_number,order_date,status,discount_total,order_total,order_currency,customer_email,billing_email,coupon_items,refund_items,line_item_1,line_item_2,line_item_1_name
7,1007,2025-03-01 09:00:00,completed,6.00,35.90,EUR,old@x.example,ann@x.example,code:tea|description:a;b|amount:5.00;code:cup|amount:1.01,,name:Tea|product_id:11|sku:|quantity:2|total:44.00|sub_total:50.00|meta:quantity:9,giftcard-name:GC-1|giftcard-id:3|used_balance:13|available_balance:0,Tea
8,1008,2025-03-01 09:00:00,wc-processing,0,20.00,EUR,bob@x.example,,,amount:2|reason:late; sorry|date:2025-03-02 10:00:00;amount:-3.5|reason:|date:2025-03-03 10:00:00,name:Cheese|sku:CH|quantity:0.250|total:20.00|sub_total:20.00,,
9,1009,2025-03-01 09:00:00,failed,0,20.00,EUR,bob@x.example,,,,,,
10,,2025-03-01 09:00:00,refunded,0,20.00,EUR,bob@x.example,,,,,,
`, "1007 2025-03-01T08:00 PAID ann@x.example 5491-601 EUR [2 11 Tea 5000] {tea 500 false 0} {cup 101 false 0} {GC-1 1300 true 0}",
		"1008 2025-03-01T08:00 PAID bob@x.example 2000-0 EUR refunded 550 [1 CH Cheese 2000]",
		"10 2025-03-01T08:00 PAID bob@x.example 2000-0 EUR refunded 2000")
	if !strings.Contains(notes, "without a code): 1") {
		t.Error(notes)
	}
}

func TestMagento(t *testing.T) {
	reads(t, "increment_id\tcreated_at\tstate\tcustomer_email\torder_currency_code\tgrand_total\tdiscount_amount\ttotal_refunded\tcoupon_code\tsku\tname\tqty_ordered\trow_total\n"+
		"000000017\t2025-03-01 09:00:00\tcomplete\tann@x.example\tEUR\t1240.0000\t-10.0050\tNULL\tSPRING\tA\tPot\t2.0000\t1200.0000\n"+
		"000000017\t2025-03-01 09:00:00\tcomplete\tann@x.example\tEUR\t1240.0000\t-10.0050\tNULL\tSPRING\tB\tCup\t1.0000\t50.0000\n"+
		"000000018\t2025-03-01 09:00:00\tcanceled\tann@x.example\tEUR\t5.0000\t0.0000\tNULL\tNULL\tB\tCup\t1.0000\t5.0000\n",
		"000000017 2025-03-01T09:00 PAID ann@x.example 125001-1001 EUR [2 A Pot 120000] [1 B Cup 5000] {SPRING 1001 false 0}",
		"000000018 2025-03-01T09:00 CANCELED ann@x.example 500-0 EUR [1 B Cup 500]")
	reads(t, `ID,Purchase Date,Grand Total (Base),Grand Total (Purchased),Status,Customer Email,Total Refunded
000000017,"Mar 1, 2025 9:00:00 PM","1,120.50",9.00,Suspected Fraud,ann@x.example,
000000018,"Mar 2, 2025, 9:00:00 AM",89.0000,9.00,Closed,ann@x.example,89.0000
`, "000000017 2025-03-01T20:00 CANCELED ann@x.example 112050-0 EUR", "000000018 2025-03-02T08:00 PAID ann@x.example 8900-0 EUR refunded 8900")
}

func TestStripe(t *testing.T) {
	reads(t, `id,Created date (UTC),Amount,Amount Refunded,Currency,Status,Customer Email,voucher_code,voucher_amount,customer_source_id,order_source_id
ch_1,2025-03-01 09:00:00,"1,000.00",0.00,usd,Paid,ann@x.example,,,,
,2025-03-01 09:00:00,5.00,,usd,requires_payment_method,,,,,
,2025-03-01 09:00:00,5.00,,usd,canceled,,,,,
ch_2,2025-03-01 09:00,"9,50","0,00",eur,Paid,ann@x.example,HELLO,0.50,ann,17
ch_3,2025-03-01 09:00,9.50,0.00,eur,Paid,ann@x.example,HELLO,,,
`, "ch_1 2025-03-01T09:00 PAID ann@x.example 100000-0 USD", "17 2025-03-01T09:00 PAID ann 1000-50 EUR {HELLO 50 false 0}",
		"ch_3 2025-03-01T09:00 PAID ann@x.example 950-0 EUR unclear {HELLO 0 false 0}")
}

func TestVoucherify(t *testing.T) {
	reads(t, `id,object,date,voucher_code,customer_source_id,order_amount,gift_amount,loyalty_points,result
r_7,redemption,2025-03-07T09:00:00.000Z,ONCE,ann,1000,,,SUCCESS
rr_6,redemption_rollback,2025-03-06T09:00:00.000Z,ONCE,ann,1000,,,SUCCESS
rr_5,redemption_rollback,2025-03-05T09:00:00.000Z,CARD,ann,,-300,,SUCCESS
rr_x,redemption_rollback,2025-03-05T09:00:00.000Z,CARD,ann,,-400,,FAILURE
r_4,redemption,2025-03-04T09:00:00.000Z,CARD,ann,,400,,SUCCESS
r_3,redemption,2025-03-03T09:00:00.000Z,CARD,ann,1000,300,,SUCCESS
r_2,redemption,2025-03-02T09:00:00.000Z,ONCE,ann,1000,,,SUCCESS
rf_1,redemption,2025-03-01T09:00:00.000Z,ONCE,bob,1000,,,FAILURE
r_0,redemption,2025-03-01T09:00:00.000Z,,bob,1000,,,SUCCESS
r_p,redemption,2025-03-01T09:00:00.000Z,CLUB,bob,,,12,SUCCESS
`, "r_7 2025-03-07T09:00 PAID ann 1000-0 EUR unclear {ONCE 0 false 0}", "r_4 2025-03-04T09:00 PAID ann 400-0 EUR {CARD 400 true 0}",
		"r_p 2025-03-01T09:00 PAID bob 0-0 EUR unclear {CLUB 0 false 12}")

	const orders = "id,source_id,created_at,status,amount,total_discount_amount,customer_id\nord_1,8638,2025-03-01T09:00:00.000Z,FULFILLED,7700,600,cust_a\nord_2,,2025-03-01T09:00:00.000Z,PAID,12.50,,\n"
	reads(t, orders, "The file has Voucherify orders, but no column customer_source_id…")
	all, err := opened(orders)
	customers, err2 := opened("id,name,source_id\ncust_a,Ann,ann\ncust_b,Bob\n")
	var joined strings.Builder
	if err = errors.Join(err, err2); err == nil {
		err = AddCustomers(&joined, all, customers)
	}
	if err != nil {
		t.Fatal(err)
	}
	reads(t, joined.String(), "8638 2025-03-01T09:00 FULFILLED ann 7700-600 EUR", `ord_2 line 3: amount is "12.50", but must be a whole number…`)
}

// Without it an order that cannot be read is guessed, is left out in silence, or takes the others with it.
func TestParseErrorsAreReported(t *testing.T) {
	const rest = ",2025-03-01 09:00:00 +0000,1,Cup,5.00,C,,,\n"
	f := func(rows, want string) {
		t.Helper()
		reads(t, shopify+rows+"#9,a@x.example,paid,EUR,5.00,,"+rest, want, "#9 2025…")
	}
	f("#1,a@x.example,lost,EUR,5.00,,"+rest, `#1 line 2: Financial Status is "lost", which is not a known status…`)
	f("#1,a@x.example,,,,,"+rest, `#1 line 2: Financial Status is empty. If the row is another item…`)
	f("#1,a@x.example,paid,EUR,,,"+rest, `#1 line 2: Total is empty`)
	f("#1,a@x.example,paid,EUR,-5.00,,"+rest, `#1 line 2: Total is "-5.00", which…`)
	f("#1,a@x.example,paid,EUR,999999999999999,,"+rest, `#1 line 2: Total is "999999999999999", which is outside…`)
	f("#1,a@x.example,paid,EURO5,5.00,,"+rest, `#1 line 2: Currency is "EURO5"…`)
	f(",a@x.example,paid,EUR,5.00,,"+rest, ` line 2: Name is empty…`)
	f("#1,a@x.example,paid,EUR,5.00,,,soon,1,Cup,5.00,C,,,\n", `#1 line 2: Created at is "soon"…`)
	f("#1,a@x.example,paid,EUR,5.00,,"+rest+"#1,,,,,,,,many,Cup,5.00,C,,,\n", `#1 line 3: Lineitem quantity is "many"…`)
	f("#1,a@x.example,paid,EUR,5.00,,"+rest+"#1,,,,,,,,1,Cup, blue,5.00,C,,,x\n", `#1 line 3: has more cells than the header`)
	f("#1,a@x.example,paid,EUR,5.00,,"+rest+strings.Repeat("#1,,,,,,"+rest, coupon.OrderItemsMax+1), `#1 2025-03-01T09:00 PAID a@x.example 500-0 EUR`)
	reads(t, "Code,Value\nA,5\n", "The header matches no known export format…")
	reads(t, "Name,Email,Financial Status,Total\n#1,a@x.example,paid,5\n", "The file has Shopify orders, but no column Created at…")
	reads(t, "Name,Created at,Financial Status,Total\n#1,2025-03-01,paid,5\n", "The file has Shopify orders, but no customers…")
}

// Without it a file that a spreadsheet has saved has days and months mixed up.
func TestDayMonthOrder(t *testing.T) {
	const file = "Name,Email,Financial Status,Total,Created at\n#1,a@x.example,paid,5,03/04/2025 10:00\n"
	reads(t, file, `"03/04/2025 10:00" is an ambiguous date, and the date format…`)
	reads(t, file+"#2,a@x.example,paid,5,2025-04-13 10:00\n", `"03/04/2025 10:00" is an ambiguous date, and the date format…`)
	reads(t, file+"#2,a@x.example,paid,5,13/04/2025 10:00\n", "#1 2025-04-03T09:00…", "#2 2025-04-13T09:00…")
	reads(t, file+"#2,a@x.example,paid,5,04/13/2025 10:00\n", "#1 2025-03-04T09:00…", "#2 2025-04-13T09:00…")
	for dates, want := range map[string]string{"dmy": "#1 2025-04-03", "mdy": "#1 2025-03-04"} {
		if got, _ := told(t, file, dates); !strings.HasPrefix(got[0], want) {
			t.Errorf("%s: %s", dates, got)
		}
	}
}
