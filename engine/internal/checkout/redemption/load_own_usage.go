package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Validating an order that was already redeemed ignores the order's own uses, budget share and card
// payments. With a session, only the increase is reserved.
//
// A public key sees only the orders of its token's customer. Otherwise guessing source IDs would
// reveal purchases and codes.

// excludeOwnUsage subtracts the order's own usage from the loaded state and reports whether there was any.
// It looks only if a code is declined, a card pays or the request reserves.
func (co *checkout) excludeOwnUsage(ctx context.Context) (own bool, err error) {
	o := co.req.Order
	if co.Group == nil || o == nil || wire.Unnamed(o.SourceID) || IsAnonymous(co.Call) {
		return false, nil
	}
	if co.readOnly && !slices.ContainsFunc(co.result.Sequence, func(p *pricing.Verdict) bool { return p.Check.Refuses || p.Units.Partial || p.PaymentRank() != 0 }) {
		return false, nil
	}
	redeemed, err := co.loadOrderRedemptions(ctx)
	if redeemed == nil || err != nil || !co.canSeeOrder(redeemed) {
		return false, err
	}
	co.endSpeculation()
	err = redeemed.EachCode(func(red *journal.Record, back int64, active bool) error {
		code := co.codeFor(red)
		if !active || code == nil {
			return nil
		}

		units, err := HeldUnits(co.Group, red)
		if err != nil {
			return err
		}

		co.excludeRedemption(code, red, back, units)
		own = true

		return nil
	})
	return own, domain.WireError(co.Call, err)
}

// excludeRedemption subtracts one redemption, of which back was rolled back and units remain.
func (ld *loader) excludeRedemption(p *loadedCode, red *journal.Record, back, units int64) {
	ld.excludeFromCode(&p.Look.View, red, back)
	ld.excludeFromLimits(p, red, back, units, false)
	p.Own = pricing.OwnUse{Active: true, Credits: p.Own.Credits + max(red.Gift-red.CreditsFor(back), 0)}
}

// proposed returns the code's part of the command. For a card that has paid, that is only the
// increase.
func proposed(p *pricing.Verdict) shard.Part {
	use := p.Use
	if p.IsRestored {
		use.Details = journal.AppendDetail(use.Details, journal.TagRestored, []byte{1})
	}
	if p.Units.Counted {
		use.Details = journal.AppendUnits(use.Details, use.Units)
	}
	use.Details = journal.AppendUnquoted(use.Details, p.Unquoted)
	if more := use.Gift - p.Own.Credits; p.Own.Active {
		use.Gift, use.GiftMax, use.GiftAsked, use.Takes = more, more, more, nil
	}
	return use
}

// proposedAt returns the code at an index of the command.
func (co *checkout) proposedAt(place uint8) *pricing.Verdict {
	return slices.DeleteFunc(slices.Clone(co.result.Applied), func(p *pricing.Verdict) bool { return !p.NeedsCommit() })[place]
}

// canSeeOrder reports whether the caller may read the stored order.
func (in *requestState) canSeeOrder(o *orderstate.ShopOrder) bool {
	page := core.AsShopper(in.Call)
	if page == nil {
		return true
	}
	whose := o.Customer()
	return page.Customer != (coupon.ID{}) && whose != (coupon.ID{}) && in.Service.domain.IsSameCustomer(page.Customer, whose)
}

// excludeFromCode subtracts red from the code's own counters.
func (ld *loader) excludeFromCode(v *tables.CodeView, red *journal.Record, back int64) {
	if red.Customer != (coupon.ID{}) && red.Customer == ld.Customer.EffectiveID() {
		v.CustomerUses--
	}
	if red.IsPast() {
		return // imports consume nothing else
	}
	if v.Used--; v.IsGift {
		v.Balance += red.Gift - red.CreditsFor(back)
	}
}

// excludeFromLimits subtracts red from the limits of p, which may be a different code. counted means that
// the order amount was already subtracted for a sibling.
func (ld *loader) excludeFromLimits(p *loadedCode, red *journal.Record, back, units int64, counted bool) {
	customer := p.Facts.Customer
	if ld.Group.State.Lead(red.Customer) == customer {
		customer = red.Customer // a merge leaves usage under the old ID
	}
	journal.EachTake(red, back, func(meter coupon.Hash, m journal.Measure, n int64) {
		if m == journal.MeasureUnits {
			n = units
		}
		for i := range p.Usages {
			if p.Usages[i].MeterKey(p.Look.View.Campaign, customer) == meter && !(counted && m == journal.MeasureOrder) {
				p.Counters[i].Used -= n
			}
		}
	})
}

// quoteInput evaluates the input as if the order had not yet redeemed the request's codes.
func (co *checkout) quoteInput(ctx context.Context) (Action, error) {
	if err := co.evaluateInput(ctx); err != nil {
		return 0, err
	}
	own, err := co.excludeOwnUsage(ctx)
	if own && err == nil {
		co.priceAgain()
		co.recordTerms()
		err = co.checkHistory()
	}
	if err != nil {
		return 0, err
	}
	return co.conclude(ctx)
}
