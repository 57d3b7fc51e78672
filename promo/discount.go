package promo

import "github.com/scrip-engine/scrip/coupon"

// Kind is the type of a discount. The numbers are stored in records: never
// renumber, only append.
//
// A new type of discount, or a new field, takes part in these files:
//
//	wire/discount.go      its name, its fields in requests and answers
//	promo/discount.go     its number and its fields, here
//	promo/names.go        number and name
//	promo/request.go      from the request, and back into an answer
//	promo/validate.go     which fields and effects go with it, in which range
//	promo/codec.go        the stored form
//	promo/evaluate.go     what it takes off an order; promo/goods.go: off its goods, promo/items.go: off single lines, promo/unit.go: free units
//	wire/csv_voucher.go   a column of imports, where it has one
//	cmd/scrip/voucher.go  how the command line shows it; cmd/scrip/voucher_set.go how it changes it
//
// These ask for one type, mostly for free units. Look whether the new one is like that:
//
//	promo/buy.go, promo/currency.go, promo/most.go, promo/needs.go, promo/purchase.go, promo/recompute.go, promo/ref.go, promo/stack.go, promo/terms.go
//	wire/csv_cells.go, wire/csv_checks.go, wire/csv_finish.go, wire/csv_targets.go, wire/csv_kinds.go, wire/csv_kinds_asked.go, wire/unknown_fields.go
//	offers/discount_apply.go, offers/discount_change.go, offers/evaluate.go, offers/goods.go, offers/needs.go, offers/paid_steps.go
//	offers/redeem_past.go, offers/refuse.go, offers/rule_scope.go, offers/used_up.go, bulk/export_rows.go, bulk/import_differs.go, due/message_words.go
//
// TestEveryKindTakesPart names what was forgotten in the first list, the tests of wire ask for the field in
// docs/openapi.yaml, and TestWhoKnowsTypesOfDiscountsIsListed keeps both lists whole.
type Kind uint8

const (
	Amount  Kind = 1 // takes AmountOff off
	Percent Kind = 2 // takes PercentOff of what is left to pay
	Fixed   Kind = 3 // sets what is left to pay to FixedAmount, where it is more
	Unit    Kind = 4 // makes units of a product free
)

// Effect says what a discount touches. The numbers are stored in records:
// never renumber, only append.
//
// The names are Voucherify's, and so is what they mean: its guide "Discount
// effects" has the worked examples that effects_test.go repeats. There, a
// validation rule picks the cheapest, the most expensive or every item; here the
// discount says it.
type Effect uint8

const (
	ApplyToOrder    Effect = 1 // the order as a whole; shares are split over its lines
	AddNewItems     Effect = 2 // adds UnitOff free units, whatever the order has
	AddMissingItems Effect = 3 // makes units of the order free first, adds those that are missing

	// The effects on items discount the lines that ApplicableTo names.

	ApplyToItems                         Effect = 4  // every line by itself: AmountOff, or PercentOff, or the new price of a unit
	ApplyToItemsProportionally           Effect = 5  // AmountOff once, split by what the lines cost
	ApplyToItemsByQuantity               Effect = 6  // AmountOff for every unit of every line
	ApplyToItemsProportionallyByQuantity Effect = 7  // AmountOff once, split by how many units the lines have
	ApplyToCheapest                      Effect = 8  // ApplyToItems, of the lines with the lowest price of a unit
	ApplyToMostExpensive                 Effect = 9  // the same with the highest
	ApplyToEvery                         Effect = 10 // ApplyToItems by another name

	AddManyItems Effect = 11 // several products, each with an effect of its own
)

// onItems says whether the effect discounts single lines.
func (e Effect) onItems() bool { return e >= ApplyToItems && e <= ApplyToEvery }

// once says whether the effect splits one amount over several lines.
func (e Effect) once() bool {
	return e == ApplyToItemsProportionally || e == ApplyToItemsProportionallyByQuantity
}

// Discount is what a discount code gives. Only the fields of its kind and its
// effect are set; Validate refuses others. It is a value: copy it freely, share
// it between goroutines as long as nobody writes.
type Discount struct {
	Kind   Kind
	Effect Effect

	// mergesLines is set from evaluation 3 on, and implies OfGoods. The discount then treats all
	// lines of one product as one line, and all shipping lines as one shipment.
	mergesLines bool

	AmountOff   int64          // Amount: minor units, 1 to coupon.AmountMax
	PercentOff  coupon.Percent // Percent: above 0, at most coupon.PercentMax
	FixedAmount int64          // Fixed: minor units, 0 = what it touches becomes free

	// AmountLimit caps a Percent, in minor units, 0 = no cap: the whole discount of
	// an order, and with an effect on items the discount of each line. That is how
	// Voucherify's reference has it ("per order line item").
	AmountLimit int64

	// AggregatedAmountLimit caps what Amount or Percent take off all lines
	// together, 0 = no cap. With OfGoods the lines share it in proportion; otherwise
	// the first lines use it up, as in Voucherify. Its reference has it for effects that
	// discount every line by itself: the others have one amount to begin with.
	AggregatedAmountLimit int64

	// AggregatedQuantityLimit caps how many units an effect on items discounts, 0 =
	// no cap, counted from the first line. With it "the cheapest" is one unit where
	// there are several at that price. Voucherify has it in a validation rule.
	AggregatedQuantityLimit int64

	// ApplicableTo names the lines that an effect on items may touch; none means
	// all. An addition of Scrip.
	ApplicableTo []Target

	UnitOff  int64  // Unit: units, 1 to coupon.AmountMax
	UnitType string // Unit: the id of the product or SKU that is free
	Product  Ref    // Unit: what is known of the product
	SKU      Ref    // Unit: what is known of the SKU; if set, it decides which lines match

	Units []FreeUnits // AddManyItems: in place of the four above

	// Buy is what an order must have for the discount to apply. An addition of
	// Scrip; the zero Buy asks for nothing.
	Buy Buy

	// OfGoods has the discount mean goods that were bought, see goods.go. Roles are the lines that the shop called
	// something else; only the discount of a redemption has them.
	OfGoods bool
	Roles   []LineRole

	// Scopes are what the validation rules of its code leave to it, see scope.go. Only the discount of a redemption has them.
	Scopes []Scope

	// Currency is that of the amounts above; none means the project's. Amounts has the
	// same discount for orders in other currencies. See In.
	Currency coupon.Currency
	Amounts  []Money
}

// NeedsOrder says whether the discount means nothing without an order. A free
// unit has to be put somewhere, a discount on items needs to know them, and what
// must be bought must be seen. An amount or a percentage of the whole is a
// promise that a checkout may carry out itself: Voucherify redeems such a code
// without an order, and integrations rely on it.
func (d *Discount) NeedsOrder() bool {
	return d.Effect != ApplyToOrder || d.Buy.Quantity > 0 || len(d.Scopes) > 0
}
