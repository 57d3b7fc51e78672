package discount

import (
	"github.com/scrip-engine/scrip/internal/money"
)

// Effect selects what a discount applies to. Values are persisted: never renumber, only append.
//
// Names and semantics follow Voucherify's "Discount effects" guide, whose examples effects_test.go
// reproduces. Voucherify selects the cheapest, most expensive or every item in a validation rule;
// in Scrip the discount does.
type Effect uint8

const (
	ApplyToOrder    Effect = 1 // the whole order, allocated across its lines
	AddNewItems     Effect = 2 // always adds UnitOff free units
	AddMissingItems Effect = 3 // makes ordered units free and adds any missing

	// Item effects discount the lines in ApplicableTo.

	ApplyToItems                         Effect = 4  // per line: AmountOff, PercentOff or a fixed unit price
	ApplyToItemsProportionally           Effect = 5  // AmountOff once, allocated by line amount
	ApplyToItemsByQuantity               Effect = 6  // AmountOff for every unit of every line
	ApplyToItemsProportionallyByQuantity Effect = 7  // AmountOff once, allocated by quantity
	ApplyToCheapest                      Effect = 8  // ApplyToItems on the lowest unit price
	ApplyToMostExpensive                 Effect = 9  // ApplyToItems on the highest unit price
	ApplyToEvery                         Effect = 10 // alias of ApplyToItems

	AddManyItems Effect = 11 // several products, each with an effect of its own
)

// onItems reports whether the effect discounts individual lines.
func (e Effect) onItems() bool { return e >= ApplyToItems && e <= ApplyToEvery }

// isProportional reports whether the effect allocates one amount across lines.
func (e Effect) isProportional() bool {
	return e == ApplyToItemsProportionally || e == ApplyToItemsProportionallyByQuantity
}

// Discount defines the benefit of a discount code. Validate rejects fields that do not belong to
// its kind and effect. It may be copied and is safe for concurrent reads.
type Discount struct {
	Kind   Kind
	Effect Effect

	// olderEvaluation is 1 or 2 for the discount of a sale that an earlier release recorded with that
	// evaluation, and otherwise 0. It never affects a price.
	olderEvaluation uint8

	// Same counts Buy or the bundle separately for each SKU or product. Scrip extension.
	Same Same

	// ExcludeSaleItems leaves out the units that a sale reduced. Scrip extension.
	ExcludeSaleItems bool

	// isSale is set by AsSale, and is stored with the allocation.
	isSale bool

	// addsShipment is set for the discount of a stored step that added a second shipment. Returns and
	// changes evaluate it as the sale did, or they would charge for that unit.
	addsShipment bool

	// limitsUnits and unitsMax are set by AtMostUnits, and are not stored.
	limitsUnits bool
	unitsMax    int64

	// use is set by WithUse, and is stored with the allocation.
	use *Use

	AmountOff   int64         // Amount: minor units, 1 to money.AmountMax
	PercentOff  money.Percent // Percent: above 0, at most money.PercentMax
	FixedAmount int64         // Fixed: minor units, 0 = free

	// AmountLimit caps a Percent discount in minor units; 0 means no cap. It applies per order or,
	// with an item effect, per line, as in Voucherify.
	AmountLimit int64

	// AggregatedAmountLimit caps an Amount or Percent discount across all lines; 0 means no cap.
	// It is shared proportionally, and applies only to per-line effects, since the others have a single amount.
	AggregatedAmountLimit int64

	// AggregatedQuantityLimit caps the units that an item effect discounts, counted from the first
	// line; 0 means no cap. It also limits "cheapest" when prices tie. Voucherify sets it in a
	// validation rule.
	AggregatedQuantityLimit int64

	// ApplicableTo restricts an item effect to these targets; empty means all. Scrip extension.
	ApplicableTo []Target

	UnitOff  int64  // Unit: units, 1 to money.AmountMax
	UnitType string // Unit: the id of the product or SKU that is free
	Product  Ref    // Unit: product details
	SKU      Ref    // Unit: SKU details; if set, they select the lines

	Units []FreeUnits // AddManyItems: in place of the four above

	// Buy is the purchase requirement, if nonzero. Scrip extension.
	Buy Buy

	// bundle lists the components of a bundle, if any; see bundle.go.
	bundle []bundleItem

	// Roles lists the non-merchandise lines. It is set only in a redemption's discount.
	Roles []LineRole

	// families maps products to their family; see family.go. It is set only in a redemption's discount.
	families map[string]string

	// Scopes holds the restrictions from the code's validation rules; see scope.go. It is set only
	// in a redemption's discount.
	Scopes []Scope

	// Currency applies to the amounts above and defaults to the project's. Amounts covers other
	// currencies. See In.
	Currency money.Currency
	Amounts  []Money
}

// Indexes of the numeric fields, in validation order.
const (
	fieldAmountOff = iota
	fieldPercentOff
	fieldAmountLimit
	fieldFixedAmount
	fieldAggregatedAmountLimit
	fieldAggregatedQuantityLimit
	numericFields
)

type numericField struct {
	name  string
	value int64
}

func (d *Discount) numbers() [numericFields]numericField {
	return [...]numericField{
		fieldAmountOff:               {"amount_off", d.AmountOff},
		fieldPercentOff:              {"percent_off", int64(d.PercentOff)},
		fieldAmountLimit:             {"amount_limit", d.AmountLimit},
		fieldFixedAmount:             {"fixed_amount", d.FixedAmount},
		fieldAggregatedAmountLimit:   {"aggregated_amount_limit", d.AggregatedAmountLimit},
		fieldAggregatedQuantityLimit: {"aggregated_quantity_limit", d.AggregatedQuantityLimit},
	}
}

// NeedsOrder reports whether the discount requires an order, as free units, item effects and
// purchase requirements do. A whole-order discount does not: Voucherify redeems it without one, and
// integrations rely on applying it themselves.
func (d *Discount) NeedsOrder() bool {
	return !d.coversWholeOrder() || d.Buy.exists()
}
