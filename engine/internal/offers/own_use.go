package offers

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// What an order has taken is its own. A shop that asks again for an order that was redeemed, since the customer takes one
// piece more or pays at the second try, asks what the codes would give that order: its own use, its own part of a budget
// and what its gift card has paid are not in its way. With a session it reserves what it would take more.
//
// A public key sees only orders of the customer whom its token proves. Else strangers learn by trying numbers of orders what
// was bought, and with which codes.

// leaveOwn takes out of what was read what the order of a validation has taken itself, and reports whether there was any.
// It looks only where that may matter: a code is refused, a card pays, or something is to be reserved.
func (co *checkout) leaveOwn(ctx context.Context) (own bool, err error) {
	o := co.req.Order
	if co.group == nil || o == nil || wire.Unnamed(o.SourceID) || IsStranger(co.C) {
		return false, nil
	}
	if co.readOnly && !slices.ContainsFunc(co.ev.sorted, func(p *part) bool { return p.check.Refuses || p.paysOnOrder() != 0 }) {
		return false, nil
	}
	redeemed, err := co.E.redeemedOnNumber(ctx, co.C, co.project, []byte(o.SourceID))
	switch {
	case errors.Is(err, errViewsBehind): // it is in its own way until the lists are there
		return false, nil
	case redeemed == nil || err != nil || !co.sees(redeemed):
		return false, OrNil(co.C, err)
	}
	err = redeemed.EachCode(func(red *shard.Record, back int64, stands bool) error {
		for i := range co.Codes {
			if v := &co.Codes[i].Look.View; stands && v.Found && v.Slot == red.ID.Slot && v.Ordinal == red.Ordinal {
				co.leaveUse(&co.Codes[i], red, back)
				own = true
			}
		}
		return nil
	})
	return own, OrNil(co.C, err)
}

// leaveUse takes one redemption out of what was read of its code. back is what of it was given back.
func (ld *loader) leaveUse(p *redeemable, red *shard.Record, back int64) {
	ld.leaveCode(&p.Look.View, red, back)
	ld.leaveMeters(p, red, back, false)
	p.had = ownUse{true, p.had.credits + max(red.Gift-back, 0)}
}

// ownUse is what the order of a validation has of a code.
type ownUse struct {
	stands  bool
	credits int64
}

// takesMore is false for a code of which the order of a validation has all that it asks for: nothing is reserved of that.
func (p *part) takesMore() bool { return !p.had.stands || p.use.Gift > p.had.credits }

// proposed is what the log is asked of the code. Of a card that has paid, it is what that is to pay more.
func (p *part) proposed() shard.Part {
	use := p.use
	if more := use.Gift - p.had.credits; p.had.stands {
		use.Gift, use.GiftMax, use.GiftAsked, use.Takes = more, more, more, nil
	}
	return use
}

// proposedAt is the code at a place in the command.
func (ev *Evaluation) proposedAt(place uint8) *part {
	return slices.DeleteFunc(slices.Clone(ev.chosen), func(p *part) bool { return !p.takesMore() })[place]
}

// sees reports whether the caller may know what was written of an order.
func (in *input) sees(o *ShopOrder) bool {
	page := core.AsShopper(in.C)
	if page == nil {
		return true
	}
	whose := o.customer()
	return page.Customer != (coupon.ID{}) && whose != (coupon.ID{}) && in.E.IsOnePerson(page.Customer, whose)
}

// customer is whose an order is: whom the shop has named, else who redeemed on it first.
func (o *ShopOrder) customer() coupon.ID {
	if o.Sale != nil && o.Sale.Customer != (coupon.ID{}) {
		return o.Sale.Customer
	}
	for i := range o.Redemptions {
		if id := o.Redemptions[i].Rec.Customer; id != (coupon.ID{}) {
			return id
		}
	}
	return coupon.ID{}
}

// leaveCode takes it out of the code's own counters.
func (ld *loader) leaveCode(v *shard.CodeView, red *shard.Record, back int64) {
	if red.Customer != (coupon.ID{}) && red.Customer == ld.customer.Who() {
		v.CustomerUses--
	}
	if red.IsPast() {
		return // it took nothing else
	}
	if v.Used--; v.IsGift {
		v.Balance += red.Gift - back
	}
}

// leaveMeters takes it out of the limits of a code, which may be another one. An order is counted once there, whatever
// number of codes it has: counted says that another code's redemption has left it out already.
func (ld *loader) leaveMeters(p *redeemable, red *shard.Record, back int64, counted bool) {
	shard.EachTake(red, back, func(meter coupon.Hash, m shard.Measure, n int64) {
		for i := range p.takes {
			if p.takes[i].MeterKey(p.Look.View.Campaign, p.facts.Customer) == meter && !(counted && m == shard.MeasureOrder) {
				p.meters[i].Used -= n
			}
		}
	})
}

// quoteInput evaluates the input as if the order had not yet redeemed the request's codes.
func (co *checkout) quoteInput(ctx context.Context) (Action, error) {
	if err := co.evaluateInput(ctx); err != nil {
		return 0, err
	}
	own, err := co.leaveOwn(ctx)
	if own && err == nil {
		co.setEvaluation(evaluate(&co.input))
		err = co.checkHistory()
	}
	if err != nil {
		return 0, err
	}
	return co.conclude(ctx)
}
