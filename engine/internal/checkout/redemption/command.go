package redemption

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/slab"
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
		h.Kind = journal.KindPast
	}
	if q.Paid != nil {
		if cmd := shard.AppendUse(co.buf.command[:0], &h, q); len(cmd) <= domain.CommandBytesMax {
			return co.setCommand(cmd)
		}

		q.Paid, co.payment = nil, payment{isRequested: true} // the write gets its own log entry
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
	h := co.Service.core.Header(co.Call, journal.KindOrder, co.anchor.slot, id, co.View.Index())
	h.Seen, h.At = co.journalPos, co.location
	h.Flags |= co.historyFlag() | co.customerFlag()
	h.HistoryMayGrow = co.historyMayGrow()
	h.AfterBarrier = co.Confirmed && !co.Service.core.IsStandalone()
	co.markReconciled(&h)
	if co.result.Cart.IsForeign() {
		h.Flags |= shard.FlagForeign
	}
	if q.MultiCapture && co.session.reserves() { // a renewal excludes what was captured
		h.Flags |= shard.FlagPaid
	}
	if co.paid.stackChecked || co.payment.isRequested {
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
	for _, p := range co.result.Applied {
		if p.Use.Keeps {
			continue
		}
		if p.Use.GiftAsked > p.Use.GiftMax {
			h.Flags |= shard.FlagNeeds
		}
		h.ValidFrom, h.ValidUntil = max(h.ValidFrom, p.From), min(h.ValidUntil, p.Until)
		for _, l := range p.Limits {
			if isReserved(p, l) {
				q.Kept = true
				continue
			}
			h.ValidFrom, h.ValidUntil = max(h.ValidFrom, l.Within.From), min(h.ValidUntil, l.Within.Until)
		}
	}
}

// commandBody returns the body of the command, which is valid as long as the result.
func (co *checkout) commandBody() (*shard.Order, error) {
	if co.builder == nil {
		co.builder = fromPool[commandBuilder](&co.Service.builders)
	}

	b := co.builder

	b.checkout, b.cart = co, &co.result.Cart

	q, err := b.proposal()

	if err != nil {
		return nil, err
	}
	q.Anchor, q.Name, q.Shared = co.anchor.ordinal(), co.anchor.name, co.sharesOrder()
	co.storedSteps = co.stepsForResponse()
	if err := co.attachPayment(q); err != nil {
		return nil, err
	}
	b.encryptMetadata(q)
	return q, nil
}

// proposal builds the command body. A single code yields one record with the request details.
// Stacked codes yield one record each, and the parent holds the details.
func (b *commandBuilder) proposal() (*shard.Order, error) {
	b.storedLines = nil

	q := &b.body
	*q = shard.Order{Project: b.Project.Ordinal, Customer: b.Customer.ID, NewCustomer: b.Customer.Create, Session: b.session.name, Parts: q.Parts[:0]}
	q.MultiCapture = b.session.multiCapture
	if b.session.reserves() {
		q.ReserveUntil, q.SessionsMax, q.Paying = b.Now+b.sessionTTL(), uint32(b.session.maxOpen), b.session.paying
	}
	b.attachQuote(q)
	result, outcome := b.cart.OwnResult()
	if outcome != coupon.OK {
		return nil, core.Declined(b.Call, outcome, "")
	}

	if result.HasOrder {
		q.Amount, q.Currency = result.InitialAmount, b.cart.Currency.Numeric()
	}
	if !b.isStacked() {
		p := b.result.Applied[0]
		q.Amount = result.Amount
		if !p.Look.View.IsGift || p.PaysWithPoints() {
			p.Use.Lines = b.lineShares(result)
		}
		p.Use.Details = b.withImportMark(domain.WithFormer(b.Call, b.withPriorDeduction(withReward(p, b.withTier(b.withDiscount(b.encodeDetails(result), p, result), p)))))
		p.Use.Details = withAdded(p.Use.Details, result)
		if len(b.cart.OwnSteps()) > 0 { // an imported payment has none
			p.MarkReportedPromotion(b.cart.LastStep())
			b.scratch.details = b.withAllocation(p.Use.Details, b.cart.LastStep())
			p.Use.Details = b.scratch.details
		}
		p.Use.Details = b.withTerms(p.Use.Details)
	} else if err := b.recordSteps(q); err != nil {
		return nil, err
	}
	for _, p := range b.result.Applied {
		if p.NeedsCommit() {
			q.Parts = append(q.Parts, proposed(p))
		}
	}
	return q, nil
}

// typicalChildDetailsBytes fits the details of a stacked code, apart from its step.
const typicalChildDetailsBytes = 128

func (b *commandBuilder) recordSteps(q *shard.Order) error {
	// Store the undiscounted lines; the steps hold the discounts.
	if b.sendsLines() {
		if decline := discount.Replay(b.cart.OrNil(), nil, &b.cart.Undiscounted); decline != coupon.OK {
			return core.Declined(b.Call, decline, "")
		}
	}
	q.Details = b.withChange(b.withResponseOrder(b.withPriorDeduction(b.appendOmitted(b.encodeDetails(&b.cart.Undiscounted)))))
	q.Details = b.withTerms(b.withSelection(q.Details))
	steps, ordered := b.cart.OwnSteps(), b.linesForCoverage()
	sendsSteps := len(q.Quote) == 0 || b.sendsLines() // a reservation stores only the steps in its quote
	for i, p := range b.result.Applied {
		if p.IsUnreserved() {
			continue
		}
		p.MarkReportedPromotion(&steps[i])
		b.scratch.step = b.scratch.step[:0]
		if sendsSteps {
			b.scratch.step = discount.AppendStep(b.scratch.step, &steps[i])
		}
		p.Use.Details = b.scratch.children.Empty(len(b.scratch.step) + typicalChildDetailsBytes)
		if b.req.Order != nil { // for lookup by order
			p.Use.Details = b.withOrderName(journal.AppendDetail(p.Use.Details, journal.TagOrderSource, []byte(b.req.Order.SourceID)))
		}
		p.Use.Details = withHeldImportMark(p, withReward(p, b.withTier(journal.AppendLong(p.Use.Details, journal.TagStep, b.scratch.step), p)))
		p.Use.Details = b.withAllocation(p.Use.Details, &steps[i])

		if ordered != nil && journal.HasField(p.Use.Details, journal.TagTier) {
			p.Use.Details = orderstate.AppendCoverage(p.Use.Details, steps[i].Coverage(ordered))
		}
	}
	return nil
}

// linesForCoverage returns the ordered lines, or nil unless the redemptions store what they cover of them.
func (b *commandBuilder) linesForCoverage() []discount.Volume {
	hasTier := slices.ContainsFunc(b.result.Applied, func(p *pricing.Verdict) bool { return p.Tier != nil })
	if !hasTier || b.session.reserves() {
		return nil
	}

	return b.cart.OrNil().Volumes()
}

// commandBuilder encodes a checkout's result. Instances are pooled apart from the checkout, so that the
// next request reuses the memory while this one waits for its commit.
type commandBuilder struct {
	*checkout
	cart *pricing.Cart

	body    shard.Order
	scratch struct {
		details, items, allocation, step, quote []byte
		lines                                   []int64
		children                                slab.Slab[byte] // the details of stacked codes
	}
}

func (b *commandBuilder) release() {
	pool := &b.Service.builders
	b.checkout, b.cart = nil, nil
	b.scratch.children.Reset()

	if cap(b.scratch.items)+cap(b.scratch.details)+cap(b.scratch.quote) <= pricing.PooledBytesMax {
		pool.Put(b)
	}
}
