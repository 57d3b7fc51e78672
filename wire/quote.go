package wire

import "github.com/scrip-engine/scrip/internal/coupon/ordersize"

// A reported sale can send the order of its quote back. This file reads what Scrip has calculated in
// such an order, and ignores the other fields of a response.

var (
	quoteFields      = fieldNames{"total_amount", "total_discount_amount", "total_applied_discount_amount", "offers", "items"}
	quotedItemFields = fieldNames{"total_applied_discount_amount", "applied_payment_amount", "adjustments"}
	offerFields      = fieldNames{"id", "object", "level", "amount", "points"}
	adjustmentFields = fieldNames{"offer", "amount"}

	offerObjects = []string{ObjectVoucher, ObjectPromotionTier}
	offerLevels  = []string{LevelItem, LevelOrder, LevelPayment}
)

// CalculatedItems returns the order's items with the discounts that a decoded body has copied from a
// response. It returns nil if those are malformed, because no request is rejected for them.
func (r *RedeemRequest) CalculatedItems() []OrderItemCalculated {
	if r.Order == nil {
		return nil
	}

	order := withoutDiscounts(r.Order)

	in := readerOf(r.in.body)
	f := in.someFields(fieldNames{"order"})

	for f.next() {
		inner := in.someFields(fieldNames{"items"})
		for inner.next() {
			inner.done(order.decodeItemDiscounts(in))
		}

		f.done(inner.err)
	}

	if f.err != nil {
		return nil
	}

	return order.Items
}

// readerOf returns a reader of a value that another reader has checked. Its ignored fields are not reported.
func readerOf(value []byte) *reader {
	r := &reader{body: value}
	r.d.ResetBytes(value)

	return r
}

// someFields is object for a caller that has no use for the other fields.
func (r *reader) someFields(names fieldNames) fields {
	f := r.object(names)
	f.loose = true

	return f
}

// quote reads the order of a validation's response.
func (r *reader) quote(dst **OrderCalculated, space *[]byte) *FieldError {
	r.d.Next()

	value, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}

	var cart Order
	if err := cart.decode(readerOf(value), space); err != nil {
		return err
	}

	if !cart.Amount.Set {
		return fieldErr(KeyInvalidPayload, "amount", "is missing; quote must be the order of a validation's response")
	}

	*dst = withoutDiscounts(&cart)

	return (*dst).decodeDiscounts(readerOf(value))
}

// quoteField is the index of the quote in requestFields.
const quoteField = 20

// checkQuote rejects a quote outside a completed sale. It also rejects a checkout whose quote was lost, which
// would be recorded at full price.
func (r *RedeemRequest) checkQuote(isNull bool) *FieldError {
	switch {
	case r.Quote != nil && !r.Sold:
		return fieldErr(KeyInvalidPayload, "quote", "is only allowed with sold")
	case isNull && r.Sold && r.Options.AutomaticPromotions:
		return fieldErr(KeyInvalidPayload, "quote", "is null; send the order of the validation's response")
	}

	return nil
}

func withoutDiscounts(cart *Order) *OrderCalculated {
	order := &OrderCalculated{SourceID: cart.SourceID, Currency: cart.Currency, Amount: cart.Amount.Value, Object: "order"}
	for _, item := range cart.Items {
		order.Items = append(order.Items, OrderItemCalculated{OrderItem: item, Object: "order_item"})
	}

	return order
}

// decodeDiscounts completes an order whose items have been read.
func (o *OrderCalculated) decodeDiscounts(r *reader) *FieldError {
	var totals [3]Opt[int64] // as in quoteFields

	f := r.someFields(quoteFields)
	for f.next() {
		switch f.index {
		case 3:
			f.done(o.decodeOffers(r))
		case 4:
			f.done(o.decodeItemDiscounts(r))
		default:
			f.done(r.amount(&totals[f.index]))
		}
	}

	if f.err == nil && !totals[0].Set {
		return fieldErr(KeyInvalidPayload, "total_amount", "is missing; quote must be the order of a validation's response")
	}

	o.TotalAmount, o.TotalDiscountAmount, o.TotalAppliedDiscountAmount = totals[0].Value, totals[1].Value, totals[2].Value

	return f.err
}

func (o *OrderCalculated) decodeOffers(r *reader) *FieldError {
	list := r.array(ordersize.RedemptionsMax)
	for list.next() {
		o.Offers = append(o.Offers, AppliedOffer{})
		list.done(o.Offers[list.index].decode(r))
	}

	return list.err
}

func (o *OrderCalculated) decodeItemDiscounts(r *reader) *FieldError {
	list := r.array(len(o.Items))
	for list.next() {
		list.done(o.Items[list.index].decodeDiscounts(r))
	}

	return list.err
}

func (o *AppliedOffer) decode(r *reader) *FieldError {
	var amount, points Opt[int64]

	f := r.someFields(offerFields)
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.text(&o.ID, CodeBytesMax))
		case 1:
			f.done(r.enum(&o.Object, offerObjects))
		case 2:
			f.done(r.enum(&o.Level, offerLevels))
		case 3:
			f.done(r.amount(&amount))
		case 4:
			f.done(r.amount(&points))
		}
	}

	if f.err != nil {
		return f.err
	}

	for i, isPresent := range [...]bool{o.ID != "", o.Object != "", o.Level != "", amount.Set} {
		if !isPresent {
			return fieldErr(KeyInvalidPayload, offerFields[i], "is missing")
		}
	}

	o.Amount, o.Points = amount.Value, points.Value

	return nil
}

func (t *OrderItemCalculated) decodeDiscounts(r *reader) *FieldError {
	f := r.someFields(quotedItemFields)
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.amount(&t.TotalAppliedDiscountAmount))
		case 1:
			f.done(r.amount(&t.AppliedPaymentAmount))
		case 2:
			f.done(t.decodeAdjustments(r))
		}
	}

	return f.err
}

func (t *OrderItemCalculated) decodeAdjustments(r *reader) *FieldError {
	t.Adjustments = []Adjustment{}

	list := r.array(ordersize.RedemptionsMax)
	for list.next() {
		t.Adjustments = append(t.Adjustments, Adjustment{})
		list.done(t.Adjustments[list.index].decode(r))
	}

	return list.err
}

func (a *Adjustment) decode(r *reader) *FieldError {
	var amount Opt[int64]

	f := r.someFields(adjustmentFields)
	for f.next() {
		if f.index == 0 {
			f.done(r.text(&a.Offer, CodeBytesMax))
		} else {
			f.done(r.amount(&amount))
		}
	}

	a.Amount = amount.Value

	return f.err
}
