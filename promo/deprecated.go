package promo

import (
	"bytes"
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// FieldError is the former name of wire.FieldError.
//
// Deprecated: Use wire.FieldError.
type FieldError = wire.FieldError

// KeyInvalidOrder is the former name of wire.KeyInvalidOrder.
//
// Deprecated: Use wire.KeyInvalidOrder.
const KeyInvalidOrder = wire.KeyInvalidOrder

// KeyInvalidVoucher is the former name of wire.KeyInvalidVoucher.
//
// Deprecated: Use wire.KeyInvalidVoucher.
const KeyInvalidVoucher = wire.KeyInvalidVoucher

// KeyNotSupported is the former name of wire.KeyNotSupported.
//
// Deprecated: Use wire.KeyNotSupported.
const KeyNotSupported = wire.KeyNotSupported

// DiscountJSON is the v1.0.0 JSON form of a discount.
//
// Deprecated: Use wire.Discount.
type DiscountJSON struct {
	Type                    string       `json:"type,omitempty"`
	Effect                  string       `json:"effect,omitempty"`
	AmountOff               Token        `json:"amount_off,omitempty"`
	PercentOff              Token        `json:"percent_off,omitempty"`
	AmountLimit             Token        `json:"amount_limit,omitempty"`
	FixedAmount             Token        `json:"fixed_amount,omitempty"`
	UnitOff                 Token        `json:"unit_off,omitempty"`
	UnitType                string       `json:"unit_type,omitempty"`
	Product                 *RefJSON     `json:"product,omitempty"`
	SKU                     *RefJSON     `json:"sku,omitempty"`
	Units                   []UnitsJSON  `json:"units,omitempty"`
	AggregatedAmountLimit   Token        `json:"aggregated_amount_limit,omitempty"`
	AggregatedQuantityLimit Token        `json:"aggregated_quantity_limit,omitempty"`
	ApplicableTo            []TargetJSON `json:"applicable_to,omitempty"`
	Buy                     *BuyJSON     `json:"buy,omitempty"`
	IsDynamic               bool         `json:"is_dynamic"`
	AmountOffFormula        Token        `json:"amount_off_formula,omitempty"`
	PercentOffFormula       Token        `json:"percent_off_formula,omitempty"`
	FixedAmountFormula      Token        `json:"fixed_amount_formula,omitempty"`
	UnitOffFormula          Token        `json:"unit_off_formula,omitempty"`
}

// RefJSON is a product or SKU in a discount.
//
// Deprecated: Use wire.ItemProduct.
type RefJSON struct {
	ID       string `json:"id,omitempty"`
	SourceID string `json:"source_id,omitempty"`
	Name     string `json:"name,omitempty"`
	SKU      string `json:"sku,omitempty"`
	Price    Token  `json:"price,omitempty"`
}

// UnitsJSON is one product of an ADD_MANY_ITEMS discount.
//
// Deprecated: Use wire.DiscountUnits.
type UnitsJSON struct {
	Effect         string   `json:"effect,omitempty"`
	UnitOff        Token    `json:"unit_off,omitempty"`
	UnitOffFormula Token    `json:"unit_off_formula,omitempty"`
	UnitType       string   `json:"unit_type,omitempty"`
	Product        *RefJSON `json:"product,omitempty"`
	SKU            *RefJSON `json:"sku,omitempty"`
}

// TargetJSON is a reference to a product or SKU.
//
// Deprecated: Use wire.DiscountTarget.
type TargetJSON struct {
	Object   string `json:"object,omitempty"`
	ID       string `json:"id,omitempty"`
	SourceID string `json:"source_id,omitempty"`
}

// BuyJSON is the purchase condition of a discount.
//
// Deprecated: Use wire.DiscountBuy.
type BuyJSON struct {
	Quantity Token        `json:"quantity,omitempty"`
	Repeat   Token        `json:"repeat,omitempty"`
	Of       []TargetJSON `json:"of,omitempty"`
}

// Token is a raw JSON value. Null and absent values are both nil.
//
// Deprecated: Use wire.Opt.
type Token []byte

// UnmarshalJSON implements json.Unmarshaler.
func (t *Token) UnmarshalJSON(data []byte) error {
	*t = nil
	if string(data) != "null" {
		*t = append(*t, data...)
	}
	return nil
}

// MarshalJSON implements json.Marshaler.
func (t Token) MarshalJSON() ([]byte, error) { return json.RawMessage(t).MarshalJSON() }

// ParseDiscount decodes and validates a discount by the rules of the HTTP API. The error is a
// *FieldError whose path starts with "discount".
//
// Deprecated: Use wire.Decode and FromRequest.
func ParseDiscount(data []byte) (Discount, error) {
	var w wire.Discount
	// Decoded strings alias their input, which the caller may reuse.
	if err := wire.Decode(bytes.Clone(data), &w); err != nil {
		var cause *wire.FieldError
		if !errors.As(err, &cause) {
			return Discount{}, err
		}
		bad := invalid(strings.TrimSuffix("discount."+cause.Field, "."), cause.Message)
		if cause.Key == wire.KeyNotSupported {
			bad.Key = cause.Key
		}
		return Discount{}, bad
	}
	return FromRequest(&w)
}

// FromJSON is like ParseDiscount for a decoded object.
//
// Deprecated: Use FromRequest.
func FromJSON(j *DiscountJSON) (Discount, error) {
	data, err := json.Marshal(j)
	if err != nil {
		return Discount{}, invalid("discount", "is not valid JSON: "+err.Error())
	}
	return ParseDiscount(data)
}

// ToJSON returns the v1.0.0 JSON form, which omits currencies and the evaluation version.
//
// Deprecated: Use Wire.
func (d *Discount) ToJSON() DiscountJSON {
	w := d.Wire()
	j := DiscountJSON{
		Type: w.Type, Effect: w.Effect,
		AmountOff: numberJSON(w.AmountOff), AmountLimit: numberJSON(w.AmountLimit),
		FixedAmount: numberJSON(w.FixedAmount), UnitOff: numberJSON(w.UnitOff), UnitType: w.UnitType,
		Product: refJSON(w.Product), SKU: refJSON(w.SKU), ApplicableTo: targetsJSON(w.ApplicableTo),
		AggregatedAmountLimit:   numberJSON(w.AggregatedAmountLimit),
		AggregatedQuantityLimit: numberJSON(w.AggregatedQuantityLimit),
	}
	if w.PercentOff.Set {
		j.PercentOff = d.PercentOff.Append(nil)
	}
	for _, u := range w.Units {
		j.Units = append(j.Units, UnitsJSON{Effect: u.Effect, UnitOff: numberJSON(u.UnitOff),
			UnitType: u.UnitType, Product: refJSON(u.Product), SKU: refJSON(u.SKU)})
	}
	if w.Buy != nil {
		j.Buy = &BuyJSON{Quantity: numberJSON(w.Buy.Quantity), Of: targetsJSON(w.Buy.Of)}
		if d.Buy.Repeat != 1 {
			j.Buy.Repeat = numberJSON(w.Buy.Repeat)
		}
	}
	return j
}

func numberJSON(number wire.Opt[int64]) Token {
	if n, ok := number.Get(); ok {
		return strconv.AppendInt(nil, n, 10)
	}
	return nil
}

func refJSON(p wire.ItemProduct) *RefJSON {
	if p.IsZero() {
		return nil
	}
	return &RefJSON{ID: p.ID, SourceID: p.SourceID, Name: p.Name, SKU: p.SKU, Price: numberJSON(p.Price)}
}

func targetsJSON(targets []wire.DiscountTarget) (out []TargetJSON) {
	for _, t := range targets {
		out = append(out, TargetJSON{Object: t.Object, ID: t.ID, SourceID: t.SourceID})
	}
	return out
}

// Validate rejects negative numbers, numbers and sums above coupon.AmountMax, and more than
// coupon.OrderItemsMax items. The error is a *FieldError whose path starts with "order".
//
// Deprecated: Evaluation declines such an order with coupon.InvalidAmount.
func (o *Order) Validate() error {
	outOfRange := "must be from 0 to " + strconv.FormatInt(coupon.AmountMax, 10)
	reject := func(field, message string) error {
		return &wire.FieldError{Field: "order." + field, Key: wire.KeyInvalidOrder, Message: message}
	}
	switch {
	case o.HasAmount && !amountInRange(o.Amount):
		return reject("amount", outOfRange)
	case o.AlreadyDiscounted < 0:
		return reject("discount_amount", "must not be negative")
	case len(o.Items) > coupon.OrderItemsMax:
		return reject("items", "has more than "+strconv.Itoa(coupon.OrderItemsMax)+" items")
	}
	var sum int64
	for i := range o.Items {
		it := &o.Items[i]
		path := "items[" + strconv.Itoa(i) + "]"
		switch {
		case !amountInRange(it.Quantity):
			return reject(path+".quantity", outOfRange)
		case it.HasPrice && !amountInRange(it.Price):
			return reject(path+".price", outOfRange)
		case it.HasAmount && !amountInRange(it.Amount):
			return reject(path+".amount", outOfRange)
		}
		amount, _, ok := it.amount()
		sum += amount
		if !ok || !amountInRange(sum) {
			return reject(path, "overflows the order total, which "+outOfRange)
		}
	}
	return nil
}
