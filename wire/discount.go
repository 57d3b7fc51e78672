package wire

// Kinds of discounts.
const (
	DiscountAmount  = "AMOUNT"
	DiscountPercent = "PERCENT"
	DiscountFixed   = "FIXED"
	DiscountUnit    = "UNIT"
)

// Effects of discounts and gifts that this version carries out.
const (
	EffectApplyToOrder           = "APPLY_TO_ORDER"
	EffectApplyToItems           = "APPLY_TO_ITEMS"
	EffectItemsProportionally    = "APPLY_TO_ITEMS_PROPORTIONALLY"
	EffectItemsByQuantity        = "APPLY_TO_ITEMS_BY_QUANTITY"
	EffectItemsProportionallyQty = "APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY"
	EffectApplyToEvery           = "APPLY_TO_EVERY"
	EffectApplyToCheapest        = "APPLY_TO_CHEAPEST"
	EffectApplyToMostExpensive   = "APPLY_TO_MOST_EXPENSIVE"
	EffectAddMissingItems        = "ADD_MISSING_ITEMS"
	EffectAddNewItems            = "ADD_NEW_ITEMS"
	EffectAddManyItems           = "ADD_MANY_ITEMS"
)

var discountEffects = []string{
	EffectApplyToOrder, EffectApplyToItems, EffectItemsProportionally, EffectItemsByQuantity,
	EffectItemsProportionallyQty, EffectApplyToEvery, EffectApplyToCheapest, EffectApplyToMostExpensive,
	EffectAddMissingItems, EffectAddNewItems, EffectAddManyItems,
}

// Discount is what a voucher takes off. Which fields belong to which type is
// checked where campaigns and vouchers are made; here they are only read. In an update null
// clears a limit or a condition, and what is absent stays.
type Discount struct {
	Type        string       `json:"type" enum:"AMOUNT,PERCENT,FIXED,UNIT"`
	Effect      string       `json:"effect,omitempty" enum:"APPLY_TO_ORDER,APPLY_TO_ITEMS,APPLY_TO_ITEMS_PROPORTIONALLY,APPLY_TO_ITEMS_BY_QUANTITY,APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY,APPLY_TO_EVERY,APPLY_TO_CHEAPEST,APPLY_TO_MOST_EXPENSIVE,ADD_MISSING_ITEMS,ADD_NEW_ITEMS,ADD_MANY_ITEMS"`
	AmountOff   Opt[int64]   `json:"amount_off,omitzero"`
	PercentOff  Opt[Percent] `json:"percent_off,omitzero"`
	AmountLimit Opt[int64]   `json:"amount_limit,omitzero" null:"keep"`
	FixedAmount Opt[int64]   `json:"fixed_amount,omitzero"`
	// AggregatedAmountLimit caps what is taken off all lines together.
	AggregatedAmountLimit Opt[int64]      `json:"aggregated_amount_limit,omitzero" null:"keep"`
	UnitOff               Opt[int64]      `json:"unit_off,omitzero"`
	UnitType              string          `json:"unit_type,omitempty"`
	Product               ItemProduct     `json:"product,omitzero"`
	SKU                   ItemProduct     `json:"sku,omitzero"`
	Units                 []DiscountUnits `json:"units,omitempty"` // with ADD_MANY_ITEMS

	// AggregatedQuantityLimit is ours: how many units of all lines are discounted.
	AggregatedQuantityLimit Opt[int64] `json:"aggregated_quantity_limit,omitzero" null:"keep"`
	// ApplicableTo is ours: the products and SKUs whose lines are discounted.
	ApplicableTo []DiscountTarget `json:"applicable_to,omitzero" null:"keep"`
	// Buy is ours: what an order must have for the discount to apply.
	Buy *DiscountBuy `json:"buy,omitempty" null:"keep"`
	// Currency is that of the amounts; without one it is the project's.
	Currency string `json:"currency,omitempty" check:"currency"`
	// Amounts are ours: what the discount is for orders in other currencies.
	Amounts []DiscountAmounts `json:"amounts,omitzero" null:"keep"`
	// Evaluation is the version of the pricing rules, an addition to the Voucherify API. It defaults
	// to the project's in a request, and to 1 in a response.
	Evaluation Opt[int64] `json:"evaluation,omitzero"`
}

// Values of Discount.Evaluation and Project.Evaluation. Each version builds on the previous one,
// so compare them with < and >=.
const (
	EvaluationOfAll   = 1 // discounts and conditions cover the whole order, shipping included
	EvaluationOfGoods = 2 // they cover purchased goods only
	Evaluation3       = 3 // free shipping covers every parcel; per-line amounts apply per product
)

// HasAmounts reports money in the discount, which is in Currency.
func (d *Discount) HasAmounts() bool {
	return d.AmountOff.Set || d.FixedAmount.Set || d.AmountLimit.Set || d.AggregatedAmountLimit.Set
}

// DiscountAmounts are the amounts of a discount in one more currency.
type DiscountAmounts struct {
	Currency              string     `json:"currency" check:"currency"`
	AmountOff             Opt[int64] `json:"amount_off,omitzero"`
	FixedAmount           Opt[int64] `json:"fixed_amount,omitzero"`
	AmountLimit           Opt[int64] `json:"amount_limit,omitzero"`
	AggregatedAmountLimit Opt[int64] `json:"aggregated_amount_limit,omitzero"`
}

// DiscountUnits are free units of one product of several.
type DiscountUnits struct {
	UnitOff  Opt[int64]  `json:"unit_off,omitzero"`
	UnitType string      `json:"unit_type,omitempty"`
	Effect   string      `json:"effect,omitempty" enum:"ADD_MISSING_ITEMS,ADD_NEW_ITEMS"`
	Product  ItemProduct `json:"product,omitzero"`
	SKU      ItemProduct `json:"sku,omitzero"`
}

// DiscountTarget names a product or a SKU by its id or the shop's, or a collection of them by
// its id or name.
type DiscountTarget struct {
	Object   string `json:"object,omitempty" enum:"product,sku,products_collection"`
	ID       string `json:"id,omitempty" max:"255"`
	SourceID string `json:"source_id,omitempty" max:"255"`
	// Effect and OrderItemIndices are in the answer of a validation alone. The indices count the lines of its order from 0: those
	// that got a share of the discount, or that are excluded from it. The pointer keeps targets comparable.
	Effect           string   `json:"effect,omitempty"`
	OrderItemIndices *[]int64 `json:"order_item_indices,omitempty"`
}

// DiscountBuy is what must be bought: Quantity units of what Of names, or of
// anything. Free units, and those of AggregatedQuantityLimit, are due for each such purchase, Repeat times at most.
type DiscountBuy struct {
	Quantity Opt[int64]       `json:"quantity,omitzero"`
	Repeat   Opt[int64]       `json:"repeat,omitzero"`
	Of       []DiscountTarget `json:"of,omitzero" null:"keep"`
}

// BuyNothing clears in an update what had to be bought, as null does.
func BuyNothing() *DiscountBuy { return &DiscountBuy{Quantity: Cleared[int64]()} }

// Nothing reports BuyNothing.
func (b *DiscountBuy) Nothing() bool { return b.Quantity.Null }

func (b *DiscountBuy) clear() { *b = *BuyNothing() }

// MarshalJSON writes null for BuyNothing.
func (b *DiscountBuy) MarshalJSON() ([]byte, error) {
	var w writer
	b.append(&w)
	return w.buf, nil
}

func (b *DiscountBuy) append(w *writer) {
	if b.Nothing() {
		w.buf = append(w.buf, "null"...)
		return
	}
	w.open()
	w.optInt("quantity", b.Quantity)
	w.optInt("repeat", b.Repeat)
	if len(b.Of) > 0 {
		w.openList("of")
		for i := range b.Of {
			w.comma()
			b.Of[i].append(w)
		}
		w.closeList()
	}
	w.close()
}

// Gift is a gift card's money. Balance is what is left of Amount and later
// changes; in a create only Amount counts.
type Gift struct {
	Amount Opt[int64] `json:"amount,omitzero"`
	// SubtractedAmount is the sum of what redemptions took and rollbacks did
	// not give back.
	SubtractedAmount Opt[int64] `json:"subtracted_amount,omitzero"`
	Balance          Opt[int64] `json:"balance,omitzero"`
	// LockedBalance is ours: what sessions have reserved of Balance. The rest is free.
	LockedBalance Opt[int64] `json:"locked_balance,omitzero"`
	Effect        string     `json:"effect,omitempty" enum:"APPLY_TO_ORDER,APPLY_TO_ITEMS"`
	// Currency is ours: ISO 4217; absent in a create means the project's.
	Currency string `json:"currency,omitempty" check:"currency"`
	// Origin is ours: where the money came from. Absent means that it was sold with the card.
	Origin string `json:"origin,omitempty" enum:"SOLD,GIVEN_AWAY,GOODWILL,BROUGHT_ALONG"`
	// Debt is what later credits repay before they can be spent. It is absent without debt.
	Debt int64 `json:"debt,omitempty"`
}
