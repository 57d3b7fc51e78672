package redemption

import (
	"context"
	"encoding/binary"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A gift card pays at most the balance that earlier requests left on the order. A shop that redeems
// the card again under a new key, after a failed payment and without a rollback, gets the first
// response. The card pays again only while its total fits the discounted order, as with
// installments.
//
// Earlier redemptions are read from the views, which include archived records. The command carries
// the journal position of that read, for the shard to verify.

// priorPayments summarizes the active redemptions of earlier requests on the order.
type priorPayments struct {
	checked    bool  // the shard must verify that this is current
	amount     int64 // largest order amount, plus the free items that codes added
	discount   int64 // by codes not in this request
	otherCards int64 // paid by cards not in this request
	taken      int64 // by all codes and cards
	cards      []paidByCard
	repeated   bool // the receipt is an earlier payment under another key

	freeItems []ledger.Gift // added by codes; nil once the order has returns
	repriced  int64         // cost of the free items that this request's codes added before

	initial  int64 // largest order amount before any code
	steps    []priorStep
	intended *wire.Order // overrides the request's order unless nil
	isLess   bool        // the order amount has dropped since a redemption

	orderRead bool
	order     *orderstate.ShopOrder // nil if it has no redemptions
	stack     orderStack
	overLimit priorOverLimit
}

type paidByCard struct {
	part  *loadedCode
	sum   int64
	first shard.Record
}

// loadPriorPayments loads the order's earlier redemptions if they can affect the request.
func (ld *loader) loadPriorPayments(ctx context.Context) error {
	ld.paid = priorPayments{}
	if ld.req.Order == nil || wire.Unnamed(ld.req.Order.SourceID) {
		return nil
	}
	follows := ld.dependsOnPriorSteps()
	if !follows && (ld.quote || !ld.hasGiftCard() || ld.paysPerRequest()) {
		return nil
	}
	if known, err := ld.Service.OrdersEnabled(ctx); !known {
		return domain.WireError(ld.Call, err)
	}
	ld.paid.checked = !ld.quote
	o, err := ld.loadOrderRedemptions(ctx)
	ld.paid.order, ld.paid.orderRead = o, true
	if o == nil || err != nil {
		return err
	}
	ld.endSpeculation()

	return domain.WireError(ld.Call, ld.addPriorRequests(o, follows))
}

// addPriorRequests summarizes the order's requests and, if withSteps is set, loads their steps.
func (ld *loader) addPriorRequests(o *orderstate.ShopOrder, withSteps bool) error {
	bought, err := o.Purchase()
	if err != nil {
		return err
	}

	isVisible := ld.canSeeOrder(o)
	if isVisible && bought.IsFromRolledBack() {
		ld.paid.amount, ld.paid.initial = bought.GrossAmount, bought.GrossAmount
	}

	err = o.EachCode(func(red *shard.Record, back int64, active bool) error {
		if active && (isVisible || ld.codeFor(red) != nil) { // a card pays a hidden order only once, too
			ld.addPriorRedemption(bought.Ledger, red, back)
		}
		return nil
	})
	if err != nil || !isVisible {
		return err
	}

	if withSteps {
		ld.loadPriorSteps(o, bought.Ledger)
	}

	ld.paid.subtractReturned(bought.Ledger.ReturnedCost())
	ld.resolveIntendedOrder(o, &bought)

	return nil
}

func (p *priorPayments) subtractReturned(cost int64) {
	p.amount, p.initial = max(p.amount-cost, 0), max(p.initial-cost, 0)
	if cost > 0 {
		p.freeItems = nil
	}
}

func (in *Input) hasGiftCard() bool {
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.Found && v.IsGift && !v.InPoints() {
			return true
		}
	}
	return false
}

// OrdersEnabled reports whether every node supports OrdersVersion. A true result is cached.
func (svc *Service) OrdersEnabled(ctx context.Context) (bool, error) {
	if svc.ordersSupported.Load() {
		return true, nil
	}
	switch err := svc.core.VersionFor(ctx, catalog.OrdersVersion); {
	case errors.Is(err, core.ErrOlderNodes):
		return false, nil
	case err != nil:
		return false, core.Replication((&core.Call{}), err)
	}
	svc.ordersSupported.Store(true)
	return true, nil
}

// orderSourceID returns the source ID in a reused buffer.
func (ld *loader) orderSourceID() []byte {
	ld.buf.sourceID = append(ld.buf.sourceID[:0], ld.req.Order.SourceID...)
	return ld.buf.sourceID
}

// addPriorRedemption adds an active redemption, of which back was rolled back.
func (ld *loader) addPriorRedemption(l *ledger.Ledger, red *shard.Record, back int64) {
	own := ld.codeFor(red)
	if ld.quote && own != nil { // a quote prices its own codes again
		return
	}
	ld.addPriorAmount(l, red)
	if ld.isInOrderCurrency(red) {
		ld.paid.taken += max(red.Applied+red.Money()-back, 0)
	}
	switch {
	case red.IsDiscount():
		if own == nil && ld.isInOrderCurrency(red) {
			ld.paid.discount += max(red.Applied-back, 0)
		}
	case own == nil && red.Currency == ld.orderCurrency():
		ld.paid.otherCards += max(red.Money()-back, 0)
	case own != nil && red.Money() > back:
		for i := range ld.paid.cards {
			if c := &ld.paid.cards[i]; c.part == own {
				c.sum += red.Money() - back
				return
			}
		}
		ld.paid.cards = append(ld.paid.cards, paidByCard{part: own, sum: red.Money() - back, first: *red})
	}
}

// addPriorAmount adds red's order amount, and the free items that its code added.
func (ld *loader) addPriorAmount(l *ledger.Ledger, red *shard.Record) {
	if discountsItems := red.Applied > red.Discount; !discountsItems {
		ld.paid.amount = max(ld.paid.amount, red.Order)
		return
	}

	request, step := l.RequestOf(red.ID)
	ld.paid.amount = max(ld.paid.amount, request.Amount())

	for _, gift := range request.GiftsOf(step, red.ID) {
		ld.paid.amount += gift.Cost
		ld.paid.freeItems = append(ld.paid.freeItems, gift)

		if ld.codeFor(red) != nil {
			ld.paid.repriced += gift.Cost
		}
	}
}

// omittedAmount returns the part of the order that the request's amount leaves out: free items of
// earlier requests, or all their deductions if it is the balance due.
func (ev *Evaluation) omittedAmount() int64 {
	omitted := max(ev.paid.amount-ev.Stack.Result().InitialAmount, 0)
	if len(ev.paid.freeItems) == 0 || len(ev.Order.Items) == 0 {
		return omitted
	}

	// The amounts alone cannot tell a free item from one that the customer has since added.
	_, unlisted := ledger.SplitCost(ev.paid.freeItems, ev.Order.Items)

	return max(omitted, unlisted)
}

// codeFor returns the request's code that red redeemed, or nil.
func (in *Input) codeFor(red *shard.Record) *loadedCode {
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.Found && v.Slot == red.ID.Slot && v.Ordinal == red.Ordinal {
			return &in.Codes[i]
		}
	}
	return nil
}

// orderCurrency returns the order's currency. If it names none, that is the first gift card's or else
// the project's.
func (in *Input) orderCurrency() uint16 {
	if own, err := coupon.ParseCurrency(in.orderCurrencyCode()); err == nil {
		return own.Numeric()
	}
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.IsGift && !v.InPoints() {
			return v.Currency
		}
	}
	return orderlines.HomeCurrency(in.Project).Numeric()
}

// affectsResult reports whether the result depends on earlier requests.
func (p *priorPayments) affectsResult() bool {
	return p.discount+p.otherCards > 0 || len(p.cards)+len(p.steps) > 0
}

// withPriorDeduction stores the earlier deductions that the request's amount does not already reflect,
// and its over-limit amounts. Both lower the total without being a step of the request.
func (ev *Evaluation) withPriorDeduction(details []byte) []byte {
	taken := ev.priorDeduction()
	if overLimit := ev.overLimit(); len(overLimit) > 0 {
		details = orderstate.AppendOverLimit(details, overLimit)
		taken += overLimit.Total()
	}
	if taken == 0 {
		return details
	}
	return shard.AppendDetail(details, shard.TagTakenBefore, binary.AppendUvarint(nil, uint64(taken)))
}

func (ev *Evaluation) priorDeduction() int64 {
	return max(ev.paid.taken-ev.omittedAmount(), 0) + ev.saleSaving
}

// balanceDue returns the most that the next card may pay.
func (ev *Evaluation) balanceDue() int64 {
	if !ev.paid.affectsResult() || ev.reconciled() != nil { // reconciled payments have already happened
		return coupon.AmountMax
	}
	now := ev.Stack.Result()
	own := now.Amount - now.TotalAmount - ev.priorStepsTotal()
	whole := now.Amount + max(ev.omittedAmount()-ev.paid.repriced, 0)
	return max(whole-ev.paid.discount-ev.paid.otherCards-own, 0)
}

// balanceDueFrom is balanceDue less what the request's other cards have paid earlier.
func (ev *Evaluation) balanceDueFrom(card *Part) int64 {
	due := min(ev.balanceDue(), ev.dueBesideOverLimit())
	if len(ev.paid.cards) == 0 || ev.paysPerRequest() || ev.reconciled() != nil {
		return due
	}

	for i := range ev.paid.cards {
		if other := &ev.paid.cards[i]; other.part.index != card.index {
			due -= other.sum
		}
	}

	return max(due, 0)
}

// duplicatePayment returns the earlier payment that the request would duplicate, or nil.
func (ev *Evaluation) duplicatePayment() *shard.Record {
	if len(ev.paid.cards) == 0 || ev.paysPerRequest() {
		return nil
	}
	if ev.reconciled() != nil {
		return nil // reconciliation entries are distinct payments
	}
	for i := range ev.paid.cards {
		c := &ev.paid.cards[i]
		p := &ev.Parts[c.part.index]
		wants, left := p.use.Gift, p.maxPayment
		if p.check.Refuses && p.check.Outcome != coupon.NoEffect || p.skip != "" {
			wants, left = p.requested.Gift.Credits.Or(ev.comparableAmount(&c.first)), ev.balanceDueFrom(p)
		}
		empty := wants == 0 || p.Look.View.Balance == p.Look.View.ReservedBalance
		if empty && ev.comparableAmount(&c.first) == c.first.Order || !empty && c.sum+wants > left {
			return &c.first
		}
	}
	return nil
}

// comparableAmount returns the order amount as a record of the given kind would store it.
func (ev *Evaluation) comparableAmount(as *shard.Record) int64 {
	if as.Flags&shard.RecordChild != 0 {
		return ev.Stack.Result().InitialAmount
	}
	return ev.Stack.Result().Amount
}

// PaysPerRequest reports whether gift card payments for one order are independent of each other.
// The idempotency source "order" did not exist in v1.1.0 and asks for the opposite.
func (svc *Service) PaysPerRequest(p *catalog.Project) bool {
	return p.IdempotencySource != core.SourceOrder && svc.core.IsLegacy(p)
}

func (in *Input) paysPerRequest() bool { return in.Service.PaysPerRequest(in.Project) }
