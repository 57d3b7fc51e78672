package redemption

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Command encodes the evaluation as a shard command. The log owns the slice until the commit ends.
func (co *checkout) Command() ([]byte, error) {
	q, err := co.commandBody()
	if err != nil {
		return nil, err
	}
	h := co.commandHeader(q)
	if co.req.Past {
		h.Kind = shard.KindPast
	}
	// In the compact form a card pays from its balance at the commit, which could change the total.
	if co.req.Past || co.req.ExpectedTotal.Set {
		return co.setCommand(shard.AppendOrder(shard.AppendHeader(co.buf.command[:0], &h), q))
	}
	return co.setCommand(shard.AppendUse(co.buf.command[:0], &h, q))
}

// setCommand keeps the buffer of cmd for reuse, and checks that cmd fits in a log entry.
func (co *checkout) setCommand(cmd []byte) ([]byte, error) {
	co.buf.command = cmd
	if n := len(cmd); n > domain.CommandBytesMax {
		return nil, core.Fail(co.Call, wire.KeyPayloadTooLarge, fmt.Sprintf("The vouchers and their per-item discounts take %d KiB; the limit is %d. Use fewer vouchers or items", n>>10, domain.CommandBytesMax>>10))
	}
	return cmd, nil
}

// commandHeader lists the preconditions of the evaluation, which the shard verifies.
func (co *checkout) commandHeader(q *shard.Order) shard.Header {
	id := co.id
	if co.session.reserves() {
		id = core.Identity{} // reservations are idempotent by themselves
	}
	h := co.Service.core.Header(co.Call, shard.KindOrder, co.anchor.slot, id, co.View.Index())
	h.Seen, h.At = co.journalPos, co.location
	h.Flags |= co.historyFlag() | co.customerFlag()
	h.AfterBarrier = co.Confirmed && co.Service.core.HasSoftFences()
	co.markReconciled(&h)
	if co.Evaluation.Cart.IsForeign() {
		h.Flags |= shard.FlagForeign
	}
	if q.MultiCapture && co.session.reserves() { // a renewal excludes what was captured
		h.Flags |= shard.FlagPaid
	}
	if co.paid.stack.checked {
		h.Flags |= shard.FlagPaid
	}
	if co.paid.checked || co.priorOrder.checked || co.spendsOnce() {
		h.Flags |= shard.FlagPaid
		paysByCard := !co.quote && co.hasGiftCard()
		if h.Flags&shard.FlagDerived == 0 && paysByCard { // indexes the payment by its order
			h.Flags |= shard.FlagOrder
		}
	}
	co.addCodePreconditions(&h, q)
	return h
}

// addCodePreconditions limits the command to the time in which its codes' schedules and periods hold.
func (co *checkout) addCodePreconditions(h *shard.Header, q *shard.Order) {
	for _, p := range co.Evaluation.chosen {
		if p.use.Keeps {
			continue
		}
		if p.use.GiftAsked > p.use.GiftMax {
			h.Flags |= shard.FlagNeeds
		}
		h.ValidFrom, h.ValidUntil = max(h.ValidFrom, p.from), min(h.ValidUntil, p.until)
		for _, l := range p.limits {
			if p.isReserved(l) {
				q.Kept = true
				continue
			}
			h.ValidFrom, h.ValidUntil = max(h.ValidFrom, l.Within.From), min(h.ValidUntil, l.Within.Until)
		}
	}
}

// commandBody returns the body of the command, in the evaluation's memory.
func (co *checkout) commandBody() (*shard.Order, error) {
	q, err := co.Evaluation.proposal()
	if err != nil {
		return nil, err
	}
	q.Anchor, q.Name, q.Shared = co.anchor.ordinal(), co.anchor.name, co.sharesOrder
	co.Evaluation.encryptMetadata(q)
	co.storedLines, co.storedSteps = co.Evaluation.storedLines, co.Evaluation.stepsForResponse()
	return q, nil
}

// proposal builds the command body. A single code yields one record with the request details.
// Stacked codes yield one record each, and the parent holds the details.
func (ev *Evaluation) proposal() (*shard.Order, error) {
	q := &ev.body
	*q = shard.Order{Project: ev.Project.Ordinal, Customer: ev.Customer.ID, NewCustomer: ev.Customer.Create, Session: ev.session.name, Parts: q.Parts[:0]}
	q.MultiCapture = ev.session.multiCapture
	if ev.session.reserves() {
		q.ReserveUntil, q.SessionsMax, q.Paying = ev.Now+ev.sessionTTL(), uint32(ev.session.maxOpen), ev.session.paying
	}
	ev.attachQuote(q)
	result, err := ev.ownResult()
	if err != nil {
		return nil, err
	}
	if result.HasOrder {
		q.Amount, q.Currency = result.InitialAmount, ev.Cart.Currency.Numeric()
	}
	if !ev.isStacked() {
		p := ev.chosen[0]
		q.Amount = result.Amount
		if !p.Look.View.IsGift || p.paysWithPoints() {
			p.use.Lines = ev.lineShares(result)
		}
		p.use.Details = ev.withImportMark(domain.WithFormer(ev.Call, ev.withPriorDeduction(p.withReward(ev.withTier(ev.withDiscount(ev.encodeDetails(result), p, result), p)))))
		p.use.Details = ev.withAdded(p, result)
		if ev.Cart.Order.ByUnit {
			p.markReportedPromotion(ev.lastStep())
			ev.buf.details = ev.withAllocation(p.use.Details, ev.lastStep())
			p.use.Details = ev.buf.details
		}
		p.use.Details = ev.withTerms(p.use.Details)
	} else if err := ev.recordSteps(q); err != nil {
		return nil, err
	}
	for _, p := range ev.chosen {
		if p.needsCommit() {
			q.Parts = append(q.Parts, p.proposed())
		}
	}
	return q, nil
}

// typicalChildDetailsBytes fits the details of a stacked code, apart from its step.
const typicalChildDetailsBytes = 96

func (ev *Evaluation) recordSteps(q *shard.Order) error {
	// Store the undiscounted lines; the steps hold the discounts.
	if decline := promo.Replay(ev.Cart.OrNil(), nil, &ev.Cart.Undiscounted); decline != coupon.OK {
		return core.Declined(ev.Call, decline, "")
	}
	q.Details = ev.withChange(ev.withResponseOrder(ev.withPriorDeduction(ev.appendOmitted(ev.encodeDetails(&ev.Cart.Undiscounted)))))
	q.Details = ev.withTerms(ev.withSelection(q.Details))
	steps := ev.ownSteps()
	for i, p := range ev.chosen {
		if p.isUnreserved() {
			continue
		}
		p.markReportedPromotion(&steps[i])
		ev.buf.step = promo.AppendStep(ev.buf.step[:0], &steps[i])
		p.use.Details = make([]byte, 0, len(ev.buf.step)+typicalChildDetailsBytes)
		if ev.req.Order != nil { // for lookup by order
			p.use.Details = ev.withOrderName(shard.AppendDetail(p.use.Details, shard.TagOrderSource, []byte(ev.req.Order.SourceID)))
		}
		p.use.Details = p.withImportMark(p.withReward(ev.withTier(shard.AppendLong(p.use.Details, shard.TagStep, ev.buf.step), p)))
		p.use.Details = ev.withAllocation(p.use.Details, &steps[i])
	}
	return nil
}
