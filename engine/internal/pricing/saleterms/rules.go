package saleterms

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// MeetsRequest reports whether the items and amounts of q meet the rules of an offer. The rest of q comes from the terms.
func (c *Cart) MeetsRequest(offer *Offer, q discount.RuleRequest) bool {
	if len(offer.Rules) == 0 {
		return true
	}

	context := &ruleContext{cart: c}
	q.Order = c.order

	if offer.request != nil && len(offer.request.Lines) > 0 {
		context.request, q.Order = offer.request, &c.asSold
	}

	q.Items = slices.Clone(q.Items)
	c.Attach(q.Items)

	q.Context, q.OrderAlone, q.Room = context, true, nil
	q.Now, q.Zone = offer.At, offer.Zone

	for _, rules := range offer.Rules {
		if decline, _ := rules.Check(&q); decline != coupon.OK {
			return false
		}
	}

	return true
}

// ruleContext is a discount.RuleContext for conditions on the order. The customer is unknown to it.
type ruleContext struct {
	cart    *Cart
	request *request // of the offer; nil if that has no facts of lines
}

func (*ruleContext) Customer() (*wire.Customer, int64) { return nil, 0 }
func (*ruleContext) Past() discount.Past               { return discount.Past{} }
func (*ruleContext) InSegment(string) (in, known bool) { return false, false }
func (*ruleContext) IsHolder() bool                    { return false }

func (k *ruleContext) InCollection(collection string, line int) (in, known bool) {
	answer := k.cart.Lines[line].inCollection(collection, k.request)
	if answer != discount.Unknown || k.request == nil {
		return answer == discount.Yes, answer != discount.Unknown
	}

	// A line that was added after the collection was deleted is not in it. Leaving that unknown would
	// void the rule for the lines that were sold.
	m := k.request.membership(collection)
	existed := m != nil && slices.ContainsFunc(m.Lines, func(a discount.Answer) bool { return a != discount.Unknown })

	return false, existed
}

func (k *ruleContext) IsCollection(text string) bool {
	if k.request == nil {
		source := k.cart.terms.catalog
		return orderlines.IsCollection(source.View, source.Project.Ordinal, text)
	}

	m := k.request.membership(text)

	return m != nil && m.IsText
}

func (k *ruleContext) Product(line int) (metadata wire.Raw, price int64, priced bool) {
	l := &k.cart.Lines[line]
	if k.request != nil {
		return l.Product(k.request.Fields)
	}

	_, price, priced = l.Product(nil)

	return l.today.Metadata(), price, priced
}
