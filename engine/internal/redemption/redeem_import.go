package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Importing a past redemption follows the normal stages but evaluates nothing: the request states
// the amount, and no rule, expiration or limit declines it. It counts toward the customer's limits.
// An imported card payment can be refunded, so importing one grants value.

// checkImport authorizes and validates the import of a past redemption.
func (ld *loader) checkImport() error {
	c := ld.Call
	switch {
	case ld.quote || ld.assume.Simulation:
		return core.Field(c, wire.KeyNotSupported, "past", "A past redemption cannot be validated or dry-run. Omit past to test a current redemption")
	case core.AsShopper(c) != nil || !c.Caller.May(staff.Redemptions, staff.Change):
		return core.Field(c, wire.KeyForbidden, "past", c.Caller.Staff.Named()+" cannot record past redemptions without the scope "+staff.Redemptions.String())
	case len(ld.requested) > 1:
		return core.Field(c, wire.KeyNotSupported, "redeemables[1]", "A past redemption must have exactly one voucher. Send one request per voucher, with the same order.source_id")
	case ld.requested[0].Object != wire.ObjectVoucher:
		return core.Field(c, wire.KeyNotSupported, "redeemables[0].object", "A past redemption requires a voucher. For an order without one, use POST /v1/orders with past")
	case ld.req.Session != nil && ld.req.Session.Key != "":
		return core.Field(c, wire.KeyInvalidPayload, "session", "cannot be used with a past redemption")
	case int64(ld.req.CreatedAt) > ld.Service.core.Clock.UnixMilli():
		return core.Field(c, wire.KeyInvalidPayload, "created_at", "must not be in the future for a past redemption")
	}
	return nil
}

// attemptImport evaluates a past redemption.
func (r *Redemption) attemptImport(ctx context.Context) error {
	if err := r.checkStoredOrder(); err != nil {
		return err
	}
	if err := r.checkLoaded(ctx); err != nil {
		return err
	}
	r.setEvaluation(NewEvaluation(&r.Input))
	return r.Evaluation.evaluateImported(&r.Evaluation.Parts[0])
}

func (ev *Evaluation) evaluateImported(p *Part) error {
	v, o := &p.Look.View, ev.priorOrder.order
	if !v.Found {
		e := core.Missing(ev.Call, "voucher", p.requested.ID)
		e.Details = "A past redemption requires an existing code. Import the code first, even if it is used or expired. To record only the order, use POST /v1/orders with past"
		return e
	}
	if o != nil && o.ID != (coupon.ID{}) && !o.IsPast() {
		return core.Field(ev.Call, wire.KeyInvalidOrder, "past", "The order already exists and is not marked as past")
	}
	ev.Cart.Order.Expected = ev.priorOrder.fixedCurrency
	if decline := ev.Price(); decline != coupon.OK {
		return core.Declined(ev.Call, decline, "")
	}
	p.use = shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign, Takes: ev.importedUsage(p)}
	p.from, p.until, p.converted = shard.AlwaysFrom, shard.AlwaysUntil, true
	ev.sorted, ev.chosen = append(ev.sorted, p), append(ev.chosen, p)
	if v.IsGift {
		return ev.applyImportedPayment(p)
	}
	return ev.applyImportedDiscount(p)
}

// applyImportedDiscount applies the discount that the request states.
func (ev *Evaluation) applyImportedDiscount(p *Part) error {
	if !ev.Cart.HasOrder {
		return nil
	}
	off := ev.Order.DiscountAmount.Or(0)
	if off > ev.Stack.Result().Amount {
		return core.Field(ev.Call, wire.KeyInvalidPayload, "order.discount_amount", "exceeds the order total")
	}
	d := ev.importedDiscount(off)
	if off == 0 {
		ev.Stack.Nothing(d)
		return nil
	}
	if decline := ev.Stack.Discount(d); decline != coupon.OK {
		return core.Declined(ev.Call, decline, "")
	}
	p.use.Discount, p.use.Applied = ev.lastStep().Order, ev.lastStep().Taken()
	return nil
}

// importedDiscount returns a fixed amount that substitutes for unknown terms. It is at least 1, because
// zero cannot be decoded.
func (ev *Evaluation) importedDiscount(off int64) *promo.Discount {
	var goods promo.Goods
	ev.Stack.Goods(&goods, nil)
	// otherwise it covered shipping too
	ofGoods := domain.EvaluationOf(ev.Project) >= wire.EvaluationOfGoods && off <= goods.Left
	return &promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: max(off, 1), OfGoods: ofGoods}
}

// applyImportedPayment records an imported card payment, which requires the balances permission.
func (ev *Evaluation) applyImportedPayment(p *Part) error {
	v, field, paid := &p.Look.View, "gift.credits", p.requested.Gift.Credits.Or(0)
	if v.InPoints() {
		field, paid = "reward.points", p.requested.Reward.Points.Or(0)
	}
	field = "redeemables[0]." + field
	in := p.requested.Gift.Currency
	switch {
	case !domain.CanGrantValue(ev.Call):
		return core.Field(ev.Call, wire.KeyForbidden, field, ev.Call.Caller.Staff.Named()+" cannot record past card payments, because a rollback would credit the card: this requires the scope "+staff.Balances.String())
	case ev.req.Order == nil || wire.Unnamed(ev.req.Order.SourceID):
		return core.Field(ev.Call, wire.KeyInvalidPayload, "order.source_id", "must identify the order that the card paid for, so that it is recorded and refunded only once")
	case paid <= 0:
		return core.Field(ev.Call, wire.KeyInvalidPayload, field, "must specify the amount charged to the card")
	case in != "" && in != coupon.Currency(v.Currency).String(), ev.Cart.HasOrder && !v.InPoints() && ev.Cart.Currency.Numeric() != v.Currency:
		return core.Declined(ev.Call, coupon.CurrencyMismatch, "The card is in "+coupon.Currency(v.Currency).String())
	case ev.Cart.HasOrder && !v.InPoints() && paid > ev.Stack.Result().Amount:
		return core.Field(ev.Call, wire.KeyInvalidPayload, field, "exceeds the order total")
	}
	p.use.Gift, p.use.GiftMax, p.use.GiftAsked = paid, paid, paid
	p.reward = nil // already delivered
	return nil
}

// importedUsage selects the per-person usage limits that count the import: lifetime ones, and those
// whose period is still open.
func (ev *Evaluation) importedUsage(p *Part) []shard.Take {
	limits, takes := p.limits[:0], p.usages[:0]
	for i, l := range p.limits {
		t := p.usages[i]
		ofPerson := (t.ByCustomer || enrolls(t.Measure)) && ev.Customer.EffectiveID() != (coupon.ID{}) || l.Scope == wire.ScopePerIdentifier && l.Identifier != promo.IdentifierAccessKey
		counts := l.Period == "" || ev.req.CreatedAt != 0 && l.Within.Until > ev.Now
		if ofPerson && counts && (t.Measure == shard.MeasureUses || enrolls(t.Measure)) {
			limits, takes = append(limits, l), append(takes, t)
		}
	}
	p.limits, p.usages = limits, takes
	return takes
}

// countsAt returns the time that selects the periods of limits.
func (in *Input) countsAt() int64 {
	if in.req.Past && in.req.CreatedAt != 0 {
		return int64(in.req.CreatedAt)
	}
	return in.Now
}

func (in *Input) withImportMark(details []byte) []byte {
	if !in.req.Past {
		return details
	}
	return shard.AppendPast(details, int64(in.req.CreatedAt))
}
