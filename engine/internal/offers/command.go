package offers

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Command encodes what is proposed, if one entry can hold it. The slice belongs to the log
// until it has answered; after an error for good.
func (r *Redemption) Command() ([]byte, error) {
	q, err := r.proposal()
	if err != nil {
		return nil, err
	}
	id := r.id
	if r.session.reserves() {
		id = core.Identity{} // reserving twice is reserving once
	}
	h := r.E.core.Header(r.C, shard.KindOrder, r.anchor.slot, id, r.View.Index())
	h.Seen, h.At = r.seen, r.at
	h.Flags |= r.pastFlag()
	r.markListed(&h)
	if r.cart.isForeign() {
		h.Flags |= shard.FlagForeign
	}
	if r.paid.stack.checked {
		h.Flags |= shard.FlagPaid
	}
	if r.paid.asked || r.known.asked || r.spendsOnce() {
		h.Flags |= shard.FlagPaid
		if h.Flags&shard.FlagDerived == 0 && r.namesCard() { // by which it is found again, see paidUnseen
			h.Flags |= shard.FlagOrder
		}
	}
	for _, p := range r.chosen {
		if p.use.Keeps {
			continue
		}
		if p.use.GiftAsked > p.use.GiftMax {
			h.Flags |= shard.FlagNeeds // elsewhere it would change nothing
		}
		h.ValidFrom, h.ValidUntil = max(h.ValidFrom, p.from), min(h.ValidUntil, p.until)
		for _, l := range p.limits {
			if p.isReserved(l) {
				q.Kept = true
				continue
			}
			h.ValidFrom, h.ValidUntil = max(h.ValidFrom, l.within.From), min(h.ValidUntil, l.within.Until)
		}
	}
	r.encryptTexts(q)
	switch {
	case r.isPast:
		h.Kind = shard.KindPast
		r.buffers.command = shard.AppendOrder(shard.AppendHeader(r.buffers.command[:0], &h), q)
	case r.replaces == nil:
		r.buffers.command = shard.AppendUse(r.buffers.command[:0], &h, q)
	default:
		h.Flags |= r.replaces.guard
		all, err := r.replaces.command(r.C, q)
		if err != nil {
			return nil, err
		}
		if h.Kind = shard.KindReplace; r.replaces.order.IsNumbered() {
			h.Flags |= shard.FlagOrder // by which it is found again
		}
		r.buffers.command = shard.AppendReplace(shard.AppendHeader(r.buffers.command[:0], &h), all)
	}
	if n := len(r.buffers.command); n > CommandBytesMax {
		return nil, core.Fail(r.C, wire.KeyPayloadTooLarge, fmt.Sprintf("The vouchers and their per-item discounts take %d KiB; the limit is %d. Use fewer vouchers or items", n>>10, CommandBytesMax>>10))
	}
	return r.buffers.command, nil
}

// proposal is what is proposed. One code leaves one record with all that the request said;
// of several each leaves what it did, and the order's own record what the request said.
func (r *Redemption) proposal() (*shard.Order, error) {
	q := &r.body
	*q = shard.Order{Project: r.project.Ordinal, Anchor: r.anchor.ordinal(), Name: r.anchor.name,
		Customer: r.customer.ID, NewCustomer: r.customer.Create, Session: r.session.name, Shared: r.shares, Parts: q.Parts[:0]}
	if r.session.reserves() {
		q.ReserveUntil, q.SessionsMax, q.Paying = r.Now+r.lasts(), uint32(r.session.most), r.session.paying
	}
	result, err := r.ownResult()
	if err != nil {
		return nil, err
	}
	if result.HasOrder {
		q.Amount, q.Currency = result.InitialAmount, r.cart.currency.Numeric()
	}
	if !r.several() {
		p := r.chosen[0]
		q.Amount = result.Amount
		if !p.Look.View.IsGift || p.pays() {
			p.use.Lines = r.lineShares(result)
		}
		p.use.Details = r.withPast(withFormer(r.C, r.withTaken(p.withReward(r.withTier(r.withDiscount(r.detailsOf(result), p, result), p)))))
		p.use.Details = r.withAdded(p, result)
	} else if err := r.recordSteps(q); err != nil {
		return nil, err
	}
	for _, p := range r.chosen {
		if p.takesMore() {
			q.Parts = append(q.Parts, p.proposed())
		}
	}
	return q, nil
}

// recordSteps fills in the details of several codes.
func (r *Redemption) recordSteps(q *shard.Order) error {
	// The lines as they came: what was done to them is in the steps.
	if refusal := promo.Replay(r.cart.orNil(), nil, &r.cart.plain); refusal != coupon.OK {
		return core.Refused(r.C, refusal, "")
	}
	q.Details = r.withChange(r.withPlaces(r.withTaken(r.appendLeftOut(r.detailsOf(&r.cart.plain)))))
	steps := r.ownSteps()
	for i, p := range r.chosen {
		p.use.Details = nil
		if r.req.Order != nil { // by which lists find it
			p.use.Details = r.withOrderName(shard.AppendDetail(nil, shard.TagOrderSource, []byte(r.req.Order.SourceID)))
		}
		p.use.Details = p.keepPast(p.withReward(r.withTier(shard.AppendLong(p.use.Details, shard.TagStep, promo.AppendStep(nil, &steps[i])), p)))
	}
	return nil
}
