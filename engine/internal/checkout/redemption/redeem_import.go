package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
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
	r.setResult(r.unpriced())
	return r.evaluateImported(&r.result.Verdicts[0])
}

func (r *Redemption) evaluateImported(p *pricing.Verdict) error {
	v, o := &p.Look.View, r.priorOrder.order
	if !v.Found {
		e := core.Missing(r.Call, "voucher", p.Requested.ID)
		e.Details = "A past redemption requires an existing code. Import the code first, even if it is used or expired. To record only the order, use POST /v1/orders with past"
		return e
	}
	if o != nil && o.ID != (coupon.ID{}) && !o.IsPast() {
		return core.Field(r.Call, wire.KeyInvalidOrder, "past", "The order already exists and is not marked as past")
	}
	r.result.Cart.Order.Expected = r.priorOrder.fixedCurrency
	if decline := r.result.Cart.Start(); decline != coupon.OK {
		return core.Declined(r.Call, decline, "")
	}
	p.Use = shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign, Takes: r.importedUsage(p)}
	p.From, p.Until, p.Converted = tables.AlwaysFrom, tables.AlwaysUntil, true
	r.result.Sequence, r.result.Applied = append(r.result.Sequence, p), append(r.result.Applied, p)
	if v.IsGift {
		return r.applyImportedPayment(p)
	}
	return r.applyImportedDiscount(p)
}

// applyImportedDiscount applies the discount that the request states.
func (r *Redemption) applyImportedDiscount(p *pricing.Verdict) error {
	if !r.result.Cart.HasOrder {
		return nil
	}
	off := r.result.Cart.Completed.DiscountAmount.Or(0)
	if off > r.result.Cart.Stack.Result().Amount {
		return core.Field(r.Call, wire.KeyInvalidPayload, "order.discount_amount", "exceeds the order total")
	}
	r.result.Cart.ApplyImported(off)
	p.Use.Discount, p.Use.Applied = r.result.Cart.LastStep().Order, r.result.Cart.LastStep().Taken()
	return nil
}

// applyImportedPayment records an imported card payment, which requires the balances permission.
func (r *Redemption) applyImportedPayment(p *pricing.Verdict) error {
	v, field, paid := &p.Look.View, "gift.credits", p.Requested.Gift.Credits.Or(0)
	if v.InPoints() {
		field, paid = "reward.points", p.Requested.Reward.Points.Or(0)
	}
	field = "redeemables[0]." + field
	in := p.Requested.Gift.Currency
	switch {
	case !domain.CanGrantValue(r.Call):
		return core.Field(r.Call, wire.KeyForbidden, field, r.Call.Caller.Staff.Named()+" cannot record past card payments, because a rollback would credit the card: this requires the scope "+staff.Balances.String())
	case r.req.Order == nil || wire.Unnamed(r.req.Order.SourceID):
		return core.Field(r.Call, wire.KeyInvalidPayload, "order.source_id", "must identify the order that the card paid for, so that it is recorded and refunded only once")
	case paid <= 0:
		return core.Field(r.Call, wire.KeyInvalidPayload, field, "must specify the amount charged to the card")
	case in != "" && in != money.Currency(v.Currency).String(), r.result.Cart.HasOrder && !v.InPoints() && r.result.Cart.Currency.Numeric() != v.Currency:
		return core.Declined(r.Call, coupon.CurrencyMismatch, "The card is in "+money.Currency(v.Currency).String())
	case r.result.Cart.HasOrder && !v.InPoints() && paid > r.result.Cart.Stack.Result().Amount:
		return core.Field(r.Call, wire.KeyInvalidPayload, field, "exceeds the order total")
	}
	p.Use.Gift, p.Use.GiftMax, p.Use.GiftAsked = paid, paid, paid
	p.Reward = nil // already delivered
	return nil
}

// importedUsage selects the per-person usage limits that count the import: lifetime ones, and those
// whose period is still open.
func (r *Redemption) importedUsage(p *pricing.Verdict) []shard.Take {
	limits, takes := p.Limits[:0], p.Usages[:0]
	for i, l := range p.Limits {
		t := p.Usages[i]
		ofPerson := (t.ByCustomer || pricing.Enrolls(t.Measure)) && r.Customer.EffectiveID() != (coupon.ID{}) || l.Scope == wire.ScopePerIdentifier && l.Identifier != discount.IdentifierAccessKey
		counts := l.Period == "" || r.req.CreatedAt != 0 && l.Within.Until > r.Now
		if ofPerson && counts && (t.Measure == journal.MeasureUses || pricing.Enrolls(t.Measure)) {
			limits, takes = append(limits, l), append(takes, t)
		}
	}
	p.Limits, p.Usages = limits, takes
	return takes
}

// countsAt returns the time that selects the periods of limits.
func (in *requestState) countsAt() int64 {
	if in.req.Past && in.req.CreatedAt != 0 {
		return int64(in.req.CreatedAt)
	}
	return in.Now
}

func (in *requestState) withImportMark(details []byte) []byte {
	if !in.req.Past {
		return details
	}
	return journal.AppendPast(details, int64(in.req.CreatedAt))
}
