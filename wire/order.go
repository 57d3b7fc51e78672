package wire

import (
	"bytes"

	"github.com/go-faster/jx"
)

// Values of Order.Status in a request.
const (
	OrderCreated   = "CREATED"
	OrderPaid      = "PAID"
	OrderCanceled  = "CANCELED"
	OrderFulfilled = "FULFILLED"
)

var orderStatuses = []string{OrderCreated, OrderPaid, OrderCanceled, OrderFulfilled}

// Order is the cart of a request. Amounts are minor units of the currency.
type Order struct {
	ID       string `json:"id,omitempty" max:"255"`
	SourceID string `json:"source_id,omitempty" max:"255"`
	Status   string `json:"status,omitempty" enum:"CREATED,PAID,CANCELED,FULFILLED"`
	// Currency is an ISO 4217 code. It defaults to the stored order's, then the project's. Scrip
	// extension.
	Currency       string      `json:"currency,omitempty" check:"currency"`
	Amount         Opt[int64]  `json:"amount,omitzero"`
	InitialAmount  Opt[int64]  `json:"initial_amount,omitzero"`
	DiscountAmount Opt[int64]  `json:"discount_amount,omitzero"`
	Items          []OrderItem `json:"items,omitempty"`
	Metadata       Raw         `json:"metadata,omitempty"`

	hasEmptyItems bool
}

// ListsNoItems reports whether the order was decoded with an empty list of items, rather than without one.
func (o *Order) ListsNoItems() bool { return o.hasEmptyItems }

// OrderItem is a line of the cart. Price is for one unit, Amount for the line. Both are negative on a line that
// lowers the order's amount, such as a returned deposit.
type OrderItem struct {
	SourceID         string      `json:"source_id,omitempty" max:"255"`
	ProductID        string      `json:"product_id,omitempty" max:"255"`
	SKUID            string      `json:"sku_id,omitempty" max:"255"`
	RelatedObject    string      `json:"related_object,omitempty" enum:"product,sku"`
	Quantity         Opt[int64]  `json:"quantity,omitzero"`
	InitialQuantity  Opt[int64]  `json:"initial_quantity,omitzero"`
	DiscountQuantity Opt[int64]  `json:"discount_quantity,omitzero"`
	Price            Opt[int64]  `json:"price,omitzero" signed:"true"`
	Amount           Opt[int64]  `json:"amount,omitzero" signed:"true"`
	InitialAmount    Opt[int64]  `json:"initial_amount,omitzero" signed:"true"`
	DiscountAmount   Opt[int64]  `json:"discount_amount,omitzero"`
	Product          ItemProduct `json:"product,omitzero"`
	SKU              ItemProduct `json:"sku,omitzero"`
	// Measure is the quantity of goods that are weighed or measured. Quantity is then 1 or absent. Scrip extension.
	// In JSON it replaces the quantity, and this field is true.
	Measure Measure `json:"measured,omitzero"`
	// ReturnedQuantity is the returned part of Portions. In an order change, a line that sets it
	// covers only the remaining units. Scrip extension.
	ReturnedQuantity Opt[int64] `json:"returned_quantity,omitzero"`
	Metadata         Raw        `json:"metadata,omitempty"`
	// ExclusiveTaxAmount is the whole line's tax, charged on top of Amount and included in the
	// order's. Returns refund it with the line. Scrip extension.
	ExclusiveTaxAmount Opt[int64] `json:"exclusive_tax_amount,omitzero"`
}

// ItemProduct describes a line's product or SKU inline.
type ItemProduct struct {
	ID       string     `json:"id,omitempty" max:"255"`
	SourceID string     `json:"source_id,omitempty" max:"255"`
	Name     string     `json:"name,omitempty"`
	SKU      string     `json:"sku,omitempty"`
	Price    Opt[int64] `json:"price,omitzero"`
	Override Opt[bool]  `json:"override,omitzero"`
	Metadata Raw        `json:"metadata,omitempty"`
}

// IsZero reports whether p is empty.
func (p ItemProduct) IsZero() bool { return p.isEmpty() }

// isEmpty is IsZero without the copy.
func (p *ItemProduct) isEmpty() bool {
	return p.ID == "" && p.SourceID == "" && p.Name == "" && p.SKU == "" &&
		!p.Price.Set && !p.Override.Set && len(p.Metadata) == 0
}

var (
	orderFields = fieldNames{"id", "source_id", "status", "currency", "amount",
		"initial_amount", "discount_amount", "items", "metadata"}
	itemFields = fieldNames{"source_id", "product_id", "sku_id", "related_object", "quantity",
		"initial_quantity", "discount_quantity", "price", "amount", "initial_amount",
		"discount_amount", "product", "sku", "metadata", "qty", "unit_price", "unitPrice", "returned_quantity",
		"exclusive_tax_amount", "measured"}
	productFields  = fieldNames{"id", "source_id", "name", "sku", "price", "override", "metadata"}
	relatedObjects = []string{"product", "sku"}
)

// orderItemsBit is the bit of "items": an order with lines needs no amount.
const orderItemsBit = 1 << 7

// orderDiscountField is the index of "discount_amount" in orderFields.
const orderDiscountField = 6

func (o *Order) decode(r *reader, space *[]byte) *FieldError {
	r.amounts = r.amounts[:0]
	f := r.object(orderFields)
	f.object, f.harmlessWith = "Order", orderItemsBit
	for f.next() {
		if f.index == orderDiscountField {
			o.decodeIgnoredDiscount(&f)
		} else {
			o.decodeField(&f, space)
		}
	}
	if f.err == nil && len(r.amounts) > 0 {
		return o.resolveLineAmounts(r)
	}
	return f.err
}

func (o *Order) decodeField(f *fields, space *[]byte) {
	r := f.r
	switch f.index {
	case 0:
		f.done(r.text(&o.ID, IDBytesMax))
	case 1:
		f.done(r.text(&o.SourceID, IDBytesMax))
	case 2:
		f.done(r.enum(&o.Status, orderStatuses))
	case 3:
		f.done(r.currency(&o.Currency))
	case 4:
		f.done(r.orderAmount(&o.Amount))
	case 5:
		f.done(r.orderAmount(&o.InitialAmount))
	case orderDiscountField:
		f.done(r.orderAmount(&o.DiscountAmount))
	case 7:
		f.done(o.decodeItems(r, space))
	case 8:
		f.done(r.raw(&o.Metadata, space))
	}
}

func (o *Order) decodeItems(r *reader, space *[]byte) *FieldError {
	list := r.array(OrderItemsMax)
	for list.next() {
		r.line = list.index
		o.Items = append(o.Items, OrderItem{})
		list.done(o.Items[list.index].decode(r, space))
	}
	o.hasEmptyItems = len(o.Items) == 0
	return list.err
}

func (t *OrderItem) decode(r *reader, space *[]byte) *FieldError {
	f := r.object(itemFields)
	f.object, f.loose = "OrderItem", true // shops add custom fields to lines
	decodePlainFields(&f, t)
	var (
		units, price, returned jx.Raw
		counts                 lineQuantities
	)
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.reference(&t.SourceID))
		case 1:
			f.done(r.reference(&t.ProductID))
		case 2:
			f.done(r.reference(&t.SKUID))
		case 3:
			f.done(r.enum(&t.RelatedObject, relatedObjects))
		case 4:
			f.done(r.quantity(&counts.ordered))
		case 5:
			f.done(r.orderAmount(&t.InitialQuantity))
		case 6:
			f.done(r.orderAmount(&t.DiscountQuantity))
		case 7:
			f.done(r.lineAmount(&t.Price, linePrice))
		case 8:
			f.done(r.lineAmount(&t.Amount, lineSum))
		case 9:
			f.done(r.lineAmount(&t.InitialAmount, lineInitial))
		case 10:
			f.done(r.lineAmount(&t.DiscountAmount, lineDiscount))
		case 11:
			f.done(t.Product.decode(r, space, lineProductPrice))
		case 12:
			f.done(t.SKU.decode(r, space, lineSKUPrice))
		case 13:
			f.done(r.raw(&t.Metadata, space))
		case 14:
			f.done(r.deferNumber(&units))
		case 17:
			f.done(r.deferNumber(&returned))
		case 18:
			f.done(r.lineAmount(&t.ExclusiveTaxAmount, lineTax))
		case 19:
			f.done(r.bool(&counts.isMeasured))
		default:
			f.done(r.deferNumber(&price))
		}
	}
	if r.lineID != 0 {
		r.checkLineID(t)
	}
	hasCounts, hasDeferredCounts := counts.isMeasured || !counts.ordered.IsZero(), units != nil || returned != nil
	if f.err == nil && (hasCounts || hasDeferredCounts) {
		f.err = t.decodeQuantities(r, counts, units, returned)
	}
	if f.err == nil && price != nil && !t.Amount.Set && t.priceField() < 0 {
		f.err = PrefixField("unit_price", r.decodeDeferred(price, func(r *reader) *FieldError { return r.lineAmount(&t.Price, linePrice) }))
	}
	if f.err == nil && t.IsNegative() {
		return t.checkNegative()
	}
	return f.err
}

// decodeQuantities sets the quantities that decodePlainFields has not. alias and returned may be nil.
func (t *OrderItem) decodeQuantities(r *reader, counts lineQuantities, alias, returned jx.Raw) *FieldError {
	if t.Quantity.Set {
		counts.ordered.whole = t.Quantity
	}

	if alias != nil && counts.ordered.IsZero() {
		if err := r.decodeDeferred(alias, func(r *reader) *FieldError { return r.quantity(&counts.ordered) }); err != nil {
			return PrefixField("qty", err)
		}
	}

	if returned != nil {
		if err := r.decodeDeferred(returned, func(r *reader) *FieldError { return r.quantity(&counts.returned) }); err != nil {
			return PrefixField("returned_quantity", err)
		}
	}

	return t.setQuantities(counts)
}

// checkNegative rejects a line with a negative price or amount whose other fields contradict that.
func (t *OrderItem) checkNegative() *FieldError {
	switch {
	case t.Price.Value < 0 && t.Amount.Value > 0:
		return fieldErr(KeyInvalidAmount, "price", "must not be negative on a line with a positive amount")
	case t.ExclusiveTaxAmount.Value != 0:
		return fieldErr(KeyInvalidAmount, "exclusive_tax_amount", "must be 0 on a negative line: include its tax in the amount")
	}

	return nil
}

// deferNumber saves a numeric alias field for later decoding and ignores other values.
func (r *reader) deferNumber(dst *jx.Raw) *FieldError {
	v, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	if isNumeral(bytes.Trim(v, `"`)) {
		*dst = v
	}
	return nil
}

// decodeDeferred decodes a value saved by reader.deferNumber.
func (r *reader) decodeDeferred(value jx.Raw, read func(*reader) *FieldError) *FieldError {
	item := reader{line: r.line, amounts: r.amounts}
	item.d.ResetBytes(value)
	err := read(&item)
	r.amounts = item.amounts
	return err
}

// decode reads a product or SKU. price indexes lineAmountNames.
func (p *ItemProduct) decode(r *reader, space *[]byte, price int) *FieldError {
	f := r.object(productFields)
	f.object, f.loose = "ItemProduct", true
	decodePlainFields(&f, p)
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.text(&p.ID, IDBytesMax))
		case 1:
			f.done(r.text(&p.SourceID, IDBytesMax))
		case 2:
			f.done(r.text(&p.Name, TextBytesMax))
		case 3:
			f.done(r.text(&p.SKU, TextBytesMax))
		case 4:
			f.done(r.lineAmount(&p.Price, price))
		case 5:
			f.done(r.optBool(&p.Override))
		case 6:
			f.done(r.raw(&p.Metadata, space))
		}
	}
	return f.err
}

// reference reads a line's product reference. Shops send false for a removed line.
func (r *reader) reference(dst *string) *FieldError {
	if r.d.Next() != jx.Bool {
		return r.text(dst, IDBytesMax)
	}
	var named bool
	if err := r.bool(&named); err != nil || !named {
		return err
	}
	return fieldErr(KeyInvalidPayload, "", "must be a string, not true")
}

// currency reads a three-letter code without checking that the currency exists.
func (r *reader) currency(dst *string) *FieldError {
	if err := r.text(dst, IDBytesMax); err != nil {
		return err
	}
	return CheckCurrency(*dst)
}

// CheckCurrency requires three capital letters.
func CheckCurrency(s string) *FieldError {
	for i := range len(s) {
		if s[i] < 'A' || s[i] > 'Z' {
			return fieldErr(KeyInvalidPayload, "", "must be a currency code like EUR")
		}
	}
	if len(s) != 3 {
		return fieldErr(KeyInvalidPayload, "", "must be a currency code like EUR")
	}
	return nil
}
