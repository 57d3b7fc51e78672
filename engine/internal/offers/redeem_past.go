package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// A shop that moves here brings along what its codes were redeemed for before (shard/apply_past.go). The steps are those of
// redeem.go. But nothing is evaluated: the request says what was taken off, and no rule, end or limit refuses what has
// happened. It counts for its customer. What a card has paid by the shop's word can be given back to it, so who says that
// gives money.

// mayTellPast refuses a request that cannot write history, or that is no history.
func (r *Redemption) mayTellPast() error {
	c := r.C
	switch {
	case r.Reads || r.validates || r.simulated():
		return core.Field(c, wire.KeyNotSupported, "past", "A past redemption cannot be validated or dry-run. Omit past to test a current redemption")
	case core.AsShopper(c) != nil || !c.Caller.May(staff.Redemptions, staff.Change):
		return core.Field(c, wire.KeyForbidden, "past", c.Caller.Staff.Named()+" cannot record past redemptions without the scope "+staff.Redemptions.String())
	case len(r.wanted) > 1:
		return core.Field(c, wire.KeyNotSupported, "redeemables[1]", "A past redemption must have exactly one voucher. Send one request per voucher, with the same order.source_id")
	case r.wanted[0].Object != wire.ObjectVoucher:
		return core.Field(c, wire.KeyNotSupported, "redeemables[0].object", "A past redemption requires a voucher. For an order without one, use POST /v1/orders with past")
	case r.req.Session != nil && r.req.Session.Key != "":
		return core.Field(c, wire.KeyInvalidPayload, "session", "cannot be used with a past redemption")
	case int64(r.req.CreatedAt) > r.E.core.Clock.UnixMilli():
		return core.Field(c, wire.KeyInvalidPayload, "created_at", "must not be in the future for a past redemption")
	}
	return nil
}

// judgePast fills in what is proposed, or says why nothing can be. A refusal holds once leadership is confirmed.
func (r *Redemption) judgePast(ctx context.Context) (Verdict, error) {
	err := r.tellPast(&r.Parts[0])
	if err != nil && !r.Proved {
		return MustLookAgain, r.prove(ctx)
	}
	return MustPropose, err
}

func (r *Redemption) tellPast(p *part) error {
	v, o := &p.Look.View, r.known.order
	if !v.Found {
		e := core.Missing(r.C, "voucher", p.asked.ID)
		e.Details = "A past redemption requires an existing code. Import the code first, even if it is used or expired. To record only the order, use POST /v1/orders with past"
		return e
	}
	if o != nil && o.ID != (coupon.ID{}) && !o.IsPast() {
		return core.Field(r.C, wire.KeyInvalidOrder, "past", "The order already exists and is not marked as past")
	}
	r.knowLines()
	r.cart.fill(r.project, r.order)
	r.cart.order.Expected = r.known.kept
	if refusal := r.stack.Start(r.cart.orNil()); refusal != coupon.OK {
		return core.Refused(r.C, refusal, "")
	}
	p.use = shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign, Takes: r.countPast(p)}
	p.from, p.until, p.converted = shard.AlwaysFrom, shard.AlwaysUntil, true
	r.chosen = append(r.chosen[:0], p)
	if v.IsGift {
		return r.paidPast(p)
	}
	return r.discountPast(p)
}

// discountPast takes off the order what the shop says that the code has.
func (r *Redemption) discountPast(p *part) error {
	if !r.cart.has {
		return nil
	}
	off := r.order.DiscountAmount.Or(0)
	if off > r.stack.Result().Amount {
		return core.Field(r.C, wire.KeyInvalidPayload, "order.discount_amount", "exceeds the order total")
	}
	p.own = r.pastDiscount(off)
	if off == 0 {
		r.stack.Nothing(&p.own)
		return nil
	}
	if refusal := r.stack.Discount(&p.own); refusal != coupon.OK {
		return core.Refused(r.C, refusal, "")
	}
	p.use.Discount, p.use.Applied = r.lastStep().Order, r.lastStep().Taken()
	return nil
}

// pastDiscount stands for terms of which nothing is known but what they took off. One that took nothing still needs
// an amount: a discount without one cannot be read again.
func (r *Redemption) pastDiscount(off int64) promo.Discount {
	var goods promo.Goods
	r.stack.Goods(&goods, nil)
	ofGoods := EvaluationOf(r.project) >= wire.EvaluationOfGoods && off <= goods.Left // else it was off the shipping, too
	return promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: max(off, 1), OfGoods: ofGoods}
}

// paidPast notes what the card has paid, by the word of who may give money.
func (r *Redemption) paidPast(p *part) error {
	v, field, paid := &p.Look.View, "gift.credits", p.asked.Gift.Credits.Or(0)
	if v.InPoints() {
		field, paid = "reward.points", p.asked.Reward.Points.Or(0)
	}
	field = "redeemables[0]." + field
	in := p.asked.Gift.Currency
	switch {
	case !GivesFreely(r.C):
		return core.Field(r.C, wire.KeyForbidden, field, r.C.Caller.Staff.Named()+" cannot record past card payments, because a rollback would credit the card: this requires the scope "+staff.Balances.String())
	case r.req.Order == nil || wire.Unnamed(r.req.Order.SourceID):
		return core.Field(r.C, wire.KeyInvalidPayload, "order.source_id", "must identify the order that the card paid for, so that it is recorded and refunded only once")
	case paid <= 0:
		return core.Field(r.C, wire.KeyInvalidPayload, field, "must specify the amount charged to the card")
	case in != "" && in != coupon.Currency(v.Currency).String(), r.cart.has && !v.InPoints() && r.cart.currency.Numeric() != v.Currency:
		return core.Refused(r.C, coupon.CurrencyMismatch, "The card is in "+coupon.Currency(v.Currency).String())
	case r.cart.has && !v.InPoints() && paid > r.stack.Result().Amount:
		return core.Field(r.C, wire.KeyInvalidPayload, field, "exceeds the order total")
	}
	p.use.Gift, p.use.GiftMax, p.use.GiftAsked = paid, paid, paid
	p.reward = nil // it was given then
	return nil
}

// countPast finds the limits of persons that count the redemption: of all time, and of a day, week or month that has not
// passed.
func (r *Redemption) countPast(p *part) []shard.Take {
	limits, takes := p.limits[:0], p.takes[:0]
	for i, l := range p.limits {
		t := p.takes[i]
		ofPerson := t.ByCustomer && r.customer.Who() != (coupon.ID{}) || l.Scope == wire.ScopePerIdentifier && l.Identifier != promo.IdentifierAccessKey
		counts := l.Period == "" || r.req.CreatedAt != 0 && l.within.Until > r.Now
		if ofPerson && counts && t.Measure == shard.MeasureUses {
			limits, takes = append(limits, l), append(takes, t)
		}
	}
	p.limits, p.takes = limits, takes
	return takes
}

// countsAt is the instant in whose day, week or month the redemption counts.
func (r *Redemption) countsAt() int64 {
	if r.isPast && r.req.CreatedAt != 0 {
		return int64(r.req.CreatedAt)
	}
	return r.Now
}

// withPast marks the details of a redemption of the past.
func (r *Redemption) withPast(details []byte) []byte {
	if !r.isPast {
		return details
	}
	return shard.AppendPast(details, int64(r.req.CreatedAt))
}

// IsPast reports an order from before the shop moved here, whatever was redeemed on it since.
func (o *ShopOrder) IsPast() bool {
	if o.Sale != nil {
		return o.Sale.IsPast()
	}
	return len(o.Redemptions) > 0 && o.Redemptions[0].Rec.IsPast()
}
