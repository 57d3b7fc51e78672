package quotetoken

import (
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// The amounts of a quote are all that the customer was shown. They refer to no position in the catalog or the
// journal, so they stay valid after a restore. Two evaluations have the same amounts if their encodings are equal.
//
//	amount, total, currency
//	offers: count, then ID, kind, amount, points, and the shares: line + 1, amount; ended by 0
//	lines:  the count of those from the request, and the others as JSON
//	        for each line: quantity, ordered quantity, amount, price + 1 or 0

// The kind of an offer is its level, plus isTier.
const (
	levelItem = iota
	levelOrder
	levelPayment

	isTier = 1 << 2
)

// Totals are the first part of the amounts.
type Totals struct {
	Amount int64 // with added gifts
	Total  int64 // what the customer pays
}

// Sale is a quote as a late payment reports it.
type Sale struct {
	// Order has the totals, the offers, and the lines at full price.
	Order *wire.OrderCalculated

	// Shares has the part of each line in a discount, by the offer's ID.
	Shares map[string][]wire.GivenLine
}

// AppendAmounts encodes an evaluation of requested. It returns false if the cart has no price.
func AppendAmounts(dst []byte, r *pricing.Result, requested *wire.Order) ([]byte, bool) {
	own, outcome := r.Cart.OwnResult()
	if outcome != coupon.OK {
		return dst, false
	}

	total := max(own.TotalAmount-r.Cart.PriorDeduction(), 0)
	dst = appendNumbers(dst, own.Amount, total, int64(r.Cart.Currency), int64(len(r.Applied)))

	steps := r.Cart.OwnSteps()
	for i, p := range r.Applied {
		dst = appendOffer(dst, p, &steps[i])
	}

	return appendLines(dst, r, own, requested.Items), true
}

func appendOffer(dst []byte, p *pricing.Verdict, step *discount.Step) []byte {
	var kind, points int64

	switch {
	case p.Look.View.IsGift:
		kind = levelPayment
	case step.Items == 0 && len(step.Units) == 0:
		kind = levelOrder
	}

	if p.Look.View.InPoints() {
		points = p.Use.Gift
	}

	hasShares := kind != levelPayment

	if p.Object() == wire.ObjectPromotionTier {
		kind |= isTier
	}

	dst = appendNumbers(appendText(dst, p.Requested.ID), kind, step.Taken(), points)

	for line, share := range step.Lines {
		if hasShares && share > 0 {
			dst = appendNumbers(dst, int64(line+1), share)
		}
	}

	return append(dst, 0)
}

func appendLines(dst []byte, r *pricing.Result, own *discount.Result, requested []wire.OrderItem) []byte {
	completed, priced := r.Cart.Completed.Items, r.Input.Order.Items

	var others []wire.OrderItem

	// A request can leave its lines to the stored order. Their metadata stays there.
	if isAsRequested := len(priced) == len(requested) && (len(priced) == 0 || &priced[0] == &requested[0]); !isAsRequested {
		requested, others = nil, slices.Clone(completed)

		for i := range others {
			others[i].Metadata = nil
		}
	}

	for i := range own.Added {
		others = append(others, render.AddedItem(&own.Added[i]))
	}

	var encoded []byte
	if len(others) > 0 {
		encoded = wire.AppendItems(nil, others)
	}

	dst = appendText(appendNumbers(dst, int64(len(requested))), encoded)

	for i := range own.Lines {
		var price int64
		if i < len(completed) && completed[i].Price.Set && completed[i].Price.Value >= 0 { // a negative one is the request's
			price = completed[i].Price.Value + 1
		}

		line := &own.Lines[i]
		dst = appendNumbers(dst, line.Quantity, line.InitialQuantity, line.Amount, price)
	}

	return dst
}

// Totals reads only the totals of the token's amounts.
func (c *Contents) Totals() Totals {
	r := binread.New(c.Amounts)

	return Totals{Amount: int64(r.Uvarint()), Total: int64(r.Uvarint())}
}

// Sale decodes the token's amounts. requested are the lines of its request.
func (c *Contents) Sale(requested []wire.OrderItem) (Sale, error) {
	r := binread.New(c.Amounts)

	order := &wire.OrderCalculated{Amount: int64(r.Uvarint()), TotalAmount: int64(r.Uvarint())}
	order.Currency = money.Currency(r.Uvarint()).String()
	order.TotalDiscountAmount = order.Amount - order.TotalAmount

	sale := Sale{Order: order, Shares: map[string][]wire.GivenLine{}}

	for range r.Count(r.Len()) {
		sale.readOffer(&r)
	}

	if err := sale.readLines(&r, requested); err != nil {
		return Sale{}, fmt.Errorf("decode the amounts of a quote token: %w", err)
	}

	return sale, nil
}

func (s *Sale) readOffer(r *binread.Reader) {
	offer := wire.AppliedOffer{ID: string(r.Bytes(r.Len())), Object: wire.ObjectVoucher, Level: wire.LevelItem}

	kind := r.Uvarint()
	if kind&isTier != 0 {
		offer.Object = wire.ObjectPromotionTier
	}

	switch kind &^ isTier {
	case levelOrder:
		offer.Level = wire.LevelOrder
	case levelPayment:
		offer.Level = wire.LevelPayment
	}

	offer.Amount, offer.Points = int64(r.Uvarint()), int64(r.Uvarint())

	for line := r.Uvarint(); line != 0; line = r.Uvarint() {
		s.Shares[offer.ID] = append(s.Shares[offer.ID], wire.GivenLine{Line: int64(line - 1), Amount: int64(r.Uvarint())})
	}

	s.Order.Offers = append(s.Order.Offers, offer)
	s.Order.TotalAppliedDiscountAmount += offer.Amount
}

func (s *Sale) readLines(r *binread.Reader, requested []wire.OrderItem) error {
	requested = requested[:r.Count(len(requested))]

	var others []wire.OrderItem

	if encoded := r.Bytes(r.Len()); len(encoded) > 0 {
		var err error
		if others, err = wire.DecodeItems(encoded); err != nil {
			return err
		}
	}

	for _, item := range slices.Concat(requested, others) {
		quantity, ordered := int64(r.Uvarint()), int64(r.Uvarint())
		item.Quantity, item.Amount = wire.Some(quantity), wire.Some(int64(r.Uvarint()))
		item.InitialQuantity = wire.Opt[int64]{Value: ordered, Set: ordered != quantity}

		if price := int64(r.Uvarint()); price != 0 {
			item.Price = wire.Some(price - 1)
		}

		s.Order.Items = append(s.Order.Items, wire.OrderItemCalculated{OrderItem: item})
	}

	if fault := r.End(); fault != "" {
		return errors.New(fault)
	}

	return nil
}
