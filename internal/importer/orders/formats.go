package orders

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// field is a column's meaning, as shown in dry runs.
type field string

const (
	number    field = "source_id"
	placed    field = "created_at"
	timeOfDay field = "created_time"
	status    field = "status"
	cancelled field = "cancelled_at"
	currency  field = "currency"
	total     field = "total_amount" // amount due
	gross     field = "amount"       // before discounts and cards
	discount  field = "discount_amount"
	refunded  field = "refunded_amount"
	sourceID  field = "customer.source_id"
	email     field = "customer.email"
	phone     field = "customer.phone"
	code      field = "voucher_code"
	credits   field = "gift.credits"
	points    field = "reward.points"
	object    field = "object"
	itemID    field = "items.source_id"
	itemName  field = "items.name"
	quantity  field = "items.quantity"
	price     field = "items.price"
	lineTotal field = "items.amount"
	// WooCommerce writes lists into cells: code:tea|amount:5.00;code:cup|amount:1.00.
	couponList field = "vouchers"
	refundList field = "refunds"
	lineList   field = "items"
)

// format defines one system's export.
type format struct {
	title string
	// signature lists the columns that together identify the format.
	signature []string
	// columns lists each field's headers. The first non-empty cell wins.
	columns map[field][]string
	minor   bool // 1250 is 12.50
	utc     bool // default to UTC, not the project's zone
	generic bool
	// states overrides the shared status words.
	states map[string]state
	// goodsNames adds to vocabulary.OrderGoodsNames.
	goodsNames string
	// caveat is a note for dry runs.
	caveat string
}

var added = map[field][]string{number: {"order_source_id"}, sourceID: {"customer_source_id"}, code: {"voucher_code"}, discount: {"voucher_amount"}}

var magentoStates = map[string]state{"closed": {status: wire.OrderPaid, refunded: true}}

var formats = [...]format{
	{title: "Shopify orders", signature: []string{"Name", "Financial Status", "Total"}, columns: map[field][]string{
		number: {"Name"}, placed: {"Created at"}, status: {"Financial Status"}, cancelled: {"Cancelled at"}, currency: {"Currency"},
		total: {"Total"}, discount: {"Discount Amount"}, refunded: {"Refunded Amount"}, email: {"Email"}, phone: {"Phone"}, code: {"Discount Code"},
		itemID: {"Lineitem sku"}, itemName: {"Lineitem name"}, quantity: {"Lineitem quantity"}, price: {"Lineitem price"},
	}, caveat: "the file does not show which gift card paid"},
	{title: "WooCommerce orders", signature: []string{"order_date", "order_total"}, columns: map[field][]string{
		number: {"order_number", "order_id"}, placed: {"order_date"}, status: {"status"}, currency: {"order_currency"},
		total: {"order_total"}, discount: {"discount_total"}, email: {"billing_email", "customer_email"}, phone: {"billing_phone"},
		couponList: {"coupon_items"}, refundList: {"refund_items"}, refunded: {"refunded_total"}, lineList: {"line_item_#"},
	}},
	{title: "Magento's order table", signature: []string{"increment_id", "grand_total"}, utc: true, states: magentoStates, goodsNames: " subtotal", columns: map[field][]string{
		number: {"increment_id"}, placed: {"created_at"}, status: {"state", "status"}, currency: {"order_currency_code"},
		total: {"grand_total"}, discount: {"discount_amount"}, refunded: {"total_refunded"}, email: {"customer_email"}, code: {"coupon_code"},
		itemID: {"sku"}, itemName: {"name"}, quantity: {"qty_ordered"}, lineTotal: {"row_total"},
	}},
	{title: "Magento's order grid", signature: []string{"Purchase Date", "Grand Total (Base)"}, states: magentoStates, goodsNames: " subtotal", columns: map[field][]string{
		number: {"ID"}, placed: {"Purchase Date"}, status: {"Status"}, total: {"Grand Total (Base)"}, refunded: {"Total Refunded"}, email: {"Customer Email"},
	}},
	{title: "Stripe payments", signature: []string{"id", "Amount", "Amount Refunded"}, utc: true, states: map[string]state{"canceled": {}}, columns: map[field][]string{
		number: {"id"}, placed: {"Created date (UTC)", "Created (UTC)", "Created"}, status: {"Status"}, currency: {"Currency"},
		total: {"Amount"}, refunded: {"Amount Refunded"}, email: {"Customer Email"},
	}},
	{title: "Voucherify redemptions", signature: []string{"id", "date", "voucher_code", "result"}, minor: true, utc: true, columns: map[field][]string{
		number: {"id"}, placed: {"date"}, status: {"result"}, object: {"object"}, gross: {"order_amount"}, credits: {"gift_amount"}, points: {"loyalty_points"},
	}, caveat: "the file has no order IDs or discount amounts: each redemption becomes an order with the redemption's ID"},
	{title: "Voucherify orders", signature: []string{"id", "status", "amount", "created_at"}, minor: true, utc: true, columns: map[field][]string{
		number: {"source_id", "id"}, placed: {"created_at"}, status: {"status"}, gross: {"amount"}, discount: {"total_discount_amount"},
		currency: {"currency"}, // in Scrip's exports
	}},
}

// state is a parsed order status.
type state struct {
	status string // empty if the row is not an order
	// Fully or partly refunded.
	refunded, partly bool
}

var states = [...]struct {
	state
	words string
}{
	{state{status: wire.OrderPaid}, vocabulary.OrderPaid},
	{state{status: wire.OrderFulfilled}, vocabulary.OrderFulfilled},
	{state{status: wire.OrderPaid, refunded: true}, vocabulary.OrderRefunded},
	{state{status: wire.OrderPaid, partly: true}, vocabulary.OrderPartlyRefunded},
	{state{status: wire.OrderCreated}, vocabulary.OrderOpen},
	{state{status: wire.OrderCanceled}, vocabulary.OrderCancelled},
	{state{}, vocabulary.OrderNever},
}

// stateOf parses a status, ignoring WooCommerce's "wc-" prefix.
func (f *format) stateOf(cell string) (s state, known bool) {
	word := spelling.Fold(strings.TrimPrefix(spelling.ASCII(cell), "wc-"))
	if s, known = f.states[word]; known {
		return s, true
	}
	for i := range states {
		if word != "" && vocabulary.IsName(states[i].words, word) {
			return states[i].state, true
		}
	}
	return s, false
}

// formatOf returns nil for an unknown format.
func formatOf(header []string) *format {
	for i := range formats {
		if !slices.ContainsFunc(formats[i].signature, func(name string) bool { return len(find(header, name)) == 0 }) {
			return &formats[i]
		}
	}
	return nil
}

// find returns the indexes of matching columns. A trailing # matches any number.
func find(header []string, name string) (indexes []int) {
	name, numbered := strings.CutSuffix(name, "#")
	name = spelling.Fold(name)
	for i, cell := range header {
		if cell = spelling.Fold(cell); numbered {
			cell = strings.TrimRight(cell, "0123456789")
		}
		if cell == name {
			indexes = append(indexes, i)
		}
	}
	return indexes
}
