package wire

// Kinds of discounts.
const (
	DiscountAmount  = "AMOUNT"
	DiscountPercent = "PERCENT"
	DiscountFixed   = "FIXED"
	DiscountUnit    = "UNIT"
)

// Supported discount and gift effects.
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

// DiscountEffects lists the values of Discount.Effect. It must not be modified.
var DiscountEffects = []string{
	EffectApplyToOrder, EffectApplyToItems, EffectItemsProportionally, EffectItemsByQuantity,
	EffectItemsProportionallyQty, EffectApplyToEvery, EffectApplyToCheapest, EffectApplyToMostExpensive,
	EffectAddMissingItems, EffectAddNewItems, EffectAddManyItems,
}

// Discount is a voucher's discount. Field combinations are validated on creation, not on decoding.
// In an update, null clears a limit or condition and absent fields are unchanged.
type Discount struct {
	Type        string       `json:"type" enum:"AMOUNT,PERCENT,FIXED,UNIT"`
	Effect      string       `json:"effect,omitempty" enum:"APPLY_TO_ORDER,APPLY_TO_ITEMS,APPLY_TO_ITEMS_PROPORTIONALLY,APPLY_TO_ITEMS_BY_QUANTITY,APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY,APPLY_TO_EVERY,APPLY_TO_CHEAPEST,APPLY_TO_MOST_EXPENSIVE,ADD_MISSING_ITEMS,ADD_NEW_ITEMS,ADD_MANY_ITEMS"`
	AmountOff   Opt[int64]   `json:"amount_off,omitzero"`
	PercentOff  Opt[Percent] `json:"percent_off,omitzero"`
	AmountLimit Opt[int64]   `json:"amount_limit,omitzero" null:"keep"`
	FixedAmount Opt[int64]   `json:"fixed_amount,omitzero"`
	// AggregatedAmountLimit caps the total across all lines.
	AggregatedAmountLimit Opt[int64]      `json:"aggregated_amount_limit,omitzero" null:"keep"`
	UnitOff               Opt[int64]      `json:"unit_off,omitzero"`
	UnitType              string          `json:"unit_type,omitempty"`
	Product               ItemProduct     `json:"product,omitzero"`
	SKU                   ItemProduct     `json:"sku,omitzero"`
	Units                 []DiscountUnits `json:"units,omitempty"` // with ADD_MANY_ITEMS

	// AggregatedQuantityLimit caps the discounted units across all lines. It defaults to 1 for the
	// cheapest or most expensive item, where null covers all units at that price. Scrip extension.
	AggregatedQuantityLimit Opt[int64] `json:"aggregated_quantity_limit,omitzero" null:"keep"`
	// ApplicableTo lists the discounted products and SKUs. Scrip extension.
	ApplicableTo TargetList `json:"applicable_to,omitzero" null:"keep" check:"nonempty"`
	// Buy is the required purchase. Scrip extension.
	Buy *DiscountBuy `json:"buy,omitempty" null:"keep"`
	// Bundle makes the discount apply once to each complete set of these items. Scrip extension.
	Bundle Bundle `json:"bundle,omitzero" null:"keep" check:"nonempty"`
	// Same counts Buy or Bundle separately for each SKU or product. Scrip extension.
	Same Opt[string] `json:"same,omitzero" null:"keep" enum:"SKU,PRODUCT"`
	// ExcludeSaleItems leaves out the units that a sale reduced. Scrip extension.
	ExcludeSaleItems Opt[bool] `json:"exclude_sale_items,omitzero" null:"keep"`
	// Currency applies to the amounts and defaults to the project's.
	Currency string `json:"currency,omitempty" check:"currency"`
	// Amounts defines the discount in other currencies. Scrip extension.
	Amounts []DiscountAmounts `json:"amounts,omitzero" null:"keep"`
	// Evaluation is Evaluation3, except in a sale of an earlier release. Scrip extension.
	Evaluation Opt[int64] `json:"evaluation,omitzero"`
}

// Values of Discount.Same.
const (
	SameSKU     = "SKU"
	SameProduct = "PRODUCT"
)

// Evaluation3 is the version of the pricing rules.
const Evaluation3 = 3

// HasAmounts reports whether d has any amount in Currency.
func (d *Discount) HasAmounts() bool {
	return d.AmountOff.Set || d.FixedAmount.Set || d.AmountLimit.Set || d.AggregatedAmountLimit.Set
}

// DiscountAmounts holds a discount's amounts in an additional currency.
type DiscountAmounts struct {
	Currency              string     `json:"currency" check:"currency"`
	AmountOff             Opt[int64] `json:"amount_off,omitzero"`
	FixedAmount           Opt[int64] `json:"fixed_amount,omitzero"`
	AmountLimit           Opt[int64] `json:"amount_limit,omitzero"`
	AggregatedAmountLimit Opt[int64] `json:"aggregated_amount_limit,omitzero"`
	BuyAmount             Opt[int64] `json:"buy_amount,omitzero"`
}

// DiscountUnits is one product of a multi-product unit discount.
type DiscountUnits struct {
	UnitOff  Opt[int64]  `json:"unit_off,omitzero"`
	UnitType string      `json:"unit_type,omitempty"`
	Effect   string      `json:"effect,omitempty" enum:"ADD_MISSING_ITEMS,ADD_NEW_ITEMS"`
	Product  ItemProduct `json:"product,omitzero"`
	SKU      ItemProduct `json:"sku,omitzero"`
}

// DiscountTarget identifies a product or SKU by ID or source ID, or a collection by ID or name.
type DiscountTarget struct {
	Object   string `json:"object,omitempty" enum:"product,sku,products_collection"`
	ID       string `json:"id,omitempty" max:"255"`
	SourceID string `json:"source_id,omitempty" max:"255"`
	// Effect and OrderItemIndices appear only in validation responses. The zero-based indices are
	// the discounted or excluded order lines. The pointer keeps the type comparable.
	Effect           string   `json:"effect,omitempty"`
	OrderItemIndices *[]int64 `json:"order_item_indices,omitempty"`
}

// TargetList restricts a discount to some products. In an update, nil keeps the restriction, and an empty
// TargetList represents null, which removes it.
type TargetList []DiscountTarget

// MarshalJSON encodes an empty TargetList as null, because the API rejects an empty list.
func (t TargetList) MarshalJSON() ([]byte, error) { return marshalOrNull([]DiscountTarget(t)) }

func (t TargetList) append(w *writer) {
	w.buf = append(w.buf, '[')
	for i := range t {
		w.comma()
		t[i].append(w)
	}
	w.closeList()
}

// Bundle lists the items of a bundle. In an update, nil keeps the bundle, and an empty Bundle
// represents null, which removes it.
type Bundle []BundleItem

// MarshalJSON encodes an empty Bundle as null, because the API rejects an empty list.
func (b Bundle) MarshalJSON() ([]byte, error) { return marshalOrNull([]BundleItem(b)) }

func marshalOrNull[T any](list []T) ([]byte, error) {
	if len(list) == 0 {
		return []byte("null"), nil
	}

	return marshalPlain(list)
}

func (b Bundle) append(w *writer) {
	w.buf = append(w.buf, '[')
	for i := range b {
		w.comma()
		b[i].append(w)
	}
	w.closeList()
}

// BundleItem is one component of a bundle: Quantity units of Of, or of any merchandise.
type BundleItem struct {
	Quantity int64            `json:"quantity"`
	Of       []DiscountTarget `json:"of,omitempty" check:"nonempty"`
	// FullPrice marks units that are required but not discounted.
	FullPrice bool `json:"full_price,omitempty"`
}

// DiscountBuy defines a set: Quantity units of Of, or of any product, or units that cost Amount. Each set earns
// the free units, AggregatedQuantityLimit or an amount off, up to Repeat times.
type DiscountBuy struct {
	Quantity Opt[int64] `json:"quantity,omitzero"`
	Amount   Opt[int64] `json:"amount,omitzero"`
	// Get is the most units that a set discounts besides its Quantity.
	Get    Opt[int64]       `json:"get,omitzero" null:"keep"`
	Repeat Opt[int64]       `json:"repeat,omitzero"`
	Of     []DiscountTarget `json:"of,omitzero" null:"keep" check:"nonempty"`
}

// BuyNothing returns a value that clears the purchase requirement in an update, like null.
func BuyNothing() *DiscountBuy { return &DiscountBuy{Quantity: Cleared[int64]()} }

// Nothing reports whether b came from BuyNothing.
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
	w.optInt("amount", b.Amount)
	w.optInt("get", b.Get)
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

// Gift holds a gift card's value. Balance is the remainder of Amount after later changes. Only
// Amount is used on creation.
type Gift struct {
	Amount Opt[int64] `json:"amount,omitzero"`
	// SubtractedAmount is the amount redeemed, net of rollbacks.
	SubtractedAmount Opt[int64] `json:"subtracted_amount,omitzero"`
	Balance          Opt[int64] `json:"balance,omitzero"`
	// LockedBalance is the part of Balance reserved by sessions. Scrip extension.
	LockedBalance Opt[int64] `json:"locked_balance,omitzero"`
	Effect        string     `json:"effect,omitempty" enum:"APPLY_TO_ORDER,APPLY_TO_ITEMS"`
	// Currency is an ISO 4217 code and defaults to the project's. Scrip extension.
	Currency string `json:"currency,omitempty" check:"currency"`
	// Origin is the source of the funds. Absent means sold. Scrip extension.
	Origin string `json:"origin,omitempty" enum:"SOLD,GIVEN_AWAY,GOODWILL,BROUGHT_ALONG"`
	// Debt is what later credits repay before they can be spent. It is absent without debt.
	Debt int64 `json:"debt,omitempty"`
}
