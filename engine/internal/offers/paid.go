package offers

import (
	"context"
	"encoding/binary"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// A gift card pays for an order what earlier requests have left of it. A shop whose payment fails, and
// which redeems the card again under a new key without a rollback, means the same payment: it gets the
// first answer. Only while all that a card pays is no more than what the order costs behind its
// discounts does it pay again, as in a payment by steps.
//
// The same look says what codes of earlier requests leave to those of this one (paid_steps.go).
//
// What was redeemed on the order before, the views know, also of years ago. The command says up to
// which record that was looked at (shard/table_paid.go). While the views are built again nothing is
// known of the discounts of earlier requests; what the card itself has paid, the journal and the history
// say.

// paidWaitMax bounds the wait for the views, which are some milliseconds behind.
const paidWaitMax = time.Second

// paidBefore is what earlier requests did to the order of this one.
type paidBefore struct {
	asked    bool  // for the cards of this request
	amount   int64 // the most that the order cost
	discount int64 // that stands, by codes that this request does not name
	others   int64 // that stands, by cards that this request does not name
	taken    int64 // that stands, by whatever code or card
	cards    []paidByCard
	repeated bool // the receipt is of an earlier payment, under another key

	addedBy coupon.ID // the request that was read last
	added   int64     // what the units cost that it has added

	initial int64 // the most that the order cost before any code
	steps   []stepBefore
	meant   *wire.Order // which order the request means; nil for what it says
	isLess  bool        // the order costs less than when something was redeemed on it

	orderRead bool
	order     *ShopOrder // nil if it has no redemptions
	stack     orderStack
}

// paidByCard is what a card has paid for the order and not got back.
type paidByCard struct {
	part  *redeemable
	sum   int64
	first shard.Record
}

// readPaid reads what was redeemed on the order, where that changes what the request takes.
func (ld *loader) readPaid(ctx context.Context) error {
	ld.paid = paidBefore{}
	if ld.req.Order == nil || wire.Unnamed(ld.req.Order.SourceID) {
		return nil
	}
	follows := ld.followsOthers()
	if !follows && (ld.quote || !ld.namesCard() || ld.paysPerRequest()) {
		return nil
	}
	if known, err := ld.E.sparesOrders(ctx); !known {
		return OrNil(ld.C, err)
	}
	ld.paid.asked = !ld.quote
	o, err := ld.redeemedBefore(ctx)
	ld.paid.order, ld.paid.orderRead = o, true
	if o == nil || err != nil {
		return err
	}
	if !ld.sees(o) { // all the same a card pays once
		return OrNil(ld.C, o.EachCode(func(red *shard.Record, back int64, stands bool) error {
			return ld.notePaid(red, back, stands && ld.named(red) != nil)
		}))
	}
	err = o.EachCode(ld.notePaid)
	if err == nil && follows {
		err = ld.readSteps(o)
	}
	if err != nil {
		return OrNil(ld.C, err)
	}
	bought, err := o.bought()
	if err == nil {
		err = ld.paid.leaveReturned(o)
	}
	if err == nil {
		ld.followBought(o, &bought)
	}
	return OrNil(ld.C, err)
}

// leaveReturned takes the goods that came back out of what the order costs.
func (p *paidBefore) leaveReturned(o *ShopOrder) error {
	cost, err := returnedGoods(o)
	p.amount, p.initial = max(p.amount-cost, 0), max(p.initial-cost, 0)
	return err
}

func (in *input) namesCard() bool {
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.Found && v.IsGift && !v.InPoints() {
			return true
		}
	}
	return false
}

// sparesOrders reports whether all nodes know the rule. From then on it holds.
func (e *Offers) sparesOrders(ctx context.Context) (bool, error) {
	if e.sparing.Load() {
		return true, nil
	}
	switch err := e.core.VersionFor(ctx, catalog.OrdersVersion); {
	case errors.Is(err, core.ErrOlderNodes):
		return false, nil
	case err != nil:
		return false, core.Replication((&core.Call{}), err)
	}
	e.sparing.Store(true)
	return true, nil
}

// redeemedBefore finds the redemptions on the order; nil where there can be none.
func (ld *loader) redeemedBefore(ctx context.Context) (*ShopOrder, error) {
	o, err := ld.E.redeemedOnNumber(ctx, ld.C, ld.project, ld.orderNumber())
	if errors.Is(err, errViewsBehind) {
		if ld.quote {
			return nil, nil
		}
		if err := ld.checkUnindexedStack(); err != nil {
			return nil, err
		}
		return nil, ld.paidUnseen()
	}
	return o, OrNil(ld.C, err)
}

// orderNumber is the shop's, in memory of the redemption.
func (ld *loader) orderNumber() []byte {
	ld.buf.number = append(ld.buf.number[:0], ld.req.Order.SourceID...)
	return ld.buf.number
}

// errViewsBehind: the views do not know all redemptions on an order yet, and did not within paidWaitMax.
var errViewsBehind = errors.New("the order's redemption index is being built")

// redeemedOnNumber finds what was redeemed on an order of the shop; nil where there can be nothing.
func (e *Offers) redeemedOnNumber(ctx context.Context, c *core.Call, p *catalog.Project, number []byte) (*ShopOrder, error) {
	some := false
	var err error
	for i, g := range e.core.Shards {
		seq := g.State.Paid(p.Ordinal, number)
		archived, _ := g.State.Archived()
		some = some || seq != 0 || archived != 0
		if known, _ := e.Views.Watermark(i); known < seq && err == nil {
			err = e.awaitPaid(ctx, i, seq)
		}
	}
	if !some {
		return nil, nil
	}
	if err == nil {
		some, err = e.Views.HasRedemptions(p.Ordinal, number)
	}
	if !some && err == nil {
		return nil, nil
	}
	o := &ShopOrder{Name: number}
	if err == nil {
		err = e.ReadRecords(c, p, o, &RedeemedOn{})
	}
	if errors.Is(err, views.ErrNotReady) || errors.Is(err, context.DeadlineExceeded) || core.IsKey(err, wire.KeyUnavailable) {
		return nil, errViewsBehind
	}
	if err != nil {
		return nil, ViewError(c, err)
	}
	return o, nil
}

func (e *Offers) awaitPaid(ctx context.Context, shard int, seq uint64) error {
	ctx, cancel := context.WithTimeout(ctx, paidWaitMax)
	defer cancel()
	return e.Views.WaitFor(ctx, shard, seq)
}

// paidUnseen lets a card pay that has paid nothing for the order, though the views are not there.
func (ld *loader) paidUnseen() error {
	number := []byte(ld.req.Order.SourceID)
	for i := range ld.Codes {
		v := &ld.Codes[i].Look.View
		if !v.Found || !v.IsGift || v.InPoints() && !ld.spendsOnce() {
			continue
		}
		var l shard.Look
		ld.group.State.Look(&shard.Query{Project: v.Project, ByPlace: true, Slot: v.Slot, Ordinal: v.Ordinal, Order: number}, &l)
		found, err := l.HasReceipt, error(nil)
		if !found {
			found, err = redeemedFor(ld.group, v, ld.E.core.OrderKey(v.Project, ld.req.Order.SourceID), number, false, &l.Receipt)
		}
		if err != nil {
			return HistoryError(ld.C, err)
		}
		if found {
			return core.Fail(ld.C, wire.KeyUnavailable, "The card has already paid for this order, and the index needed to find the amount is being built")
		}
	}
	return nil
}

// notePaid adds one redemption on the order. back is what of it was given back.
func (ld *loader) notePaid(red *shard.Record, back int64, stands bool) error {
	own := ld.named(red)
	if !stands || ld.quote && own != nil { // a validation asks for it anew
		return nil
	}
	amount, err := ld.orderWithAdded(red)
	if err != nil {
		return err
	}
	ld.paid.amount = max(ld.paid.amount, amount)
	if ld.isInOrderCurrency(red) {
		ld.paid.taken += max(red.Applied+red.Money()-back, 0)
	}
	switch {
	case red.IsDiscount():
		if own == nil && ld.isInOrderCurrency(red) {
			ld.paid.discount += max(red.Applied-back, 0)
		}
	case own == nil && red.Currency == ld.orderCurrency():
		ld.paid.others += max(red.Money()-back, 0)
	case own != nil && red.Money() > back:
		for i := range ld.paid.cards {
			if c := &ld.paid.cards[i]; c.part == own {
				c.sum += red.Money() - back
				return nil
			}
		}
		ld.paid.cards = append(ld.paid.cards, paidByCard{part: own, sum: red.Money() - back, first: *red})
	}
	return nil
}

// orderWithAdded is what the order of a redemption cost with the free units that codes of its request have added so far: they
// are among what these codes took off. The record of a code alone says so, that of one among several does not.
func (ld *loader) orderWithAdded(red *shard.Record) (int64, error) {
	if red.Flags&shard.RecordChild == 0 {
		return red.Order, nil
	}
	s, err := SaleOf(ld.E.core.ShardOf(red.ID.Slot), red.ID, red.Project)
	if err != nil || s == nil {
		return red.Order, err
	}
	if ld.paid.addedBy != red.Ref {
		ld.paid.addedBy, ld.paid.added = red.Ref, 0
	}
	ld.paid.added += s.costOfAdded(s.indexOf(red.ID), nil, false)
	return red.Order + ld.paid.added, nil
}

// named is the code of the request that a redemption is of; nil for none.
func (in *input) named(red *shard.Record) *redeemable {
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.Found && v.Slot == red.ID.Slot && v.Ordinal == red.Ordinal {
			return &in.Codes[i]
		}
	}
	return nil
}

// orderCurrency is that of the cards, which is the order's or refuses them. Without a card the order says it.
func (in *input) orderCurrency() uint16 {
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.IsGift && !v.InPoints() {
			return v.Currency
		}
	}
	if own, err := coupon.ParseCurrency(in.orderCurrencyNamed()); err == nil {
		return own.Numeric()
	}
	return homeCurrency(in.project).Numeric()
}

// isNews reports that the answer rests on what was read of earlier requests.
func (p *paidBefore) isNews() bool { return p.discount+p.others > 0 || len(p.cards)+len(p.steps) > 0 }

// withTaken adds to the details of an order what earlier requests have taken off the amount that this one
// says: a shop may say what they left.
func (ev *Evaluation) withTaken(details []byte) []byte {
	taken := ev.takenBefore()
	if taken == 0 {
		return details
	}
	return shard.AppendDetail(details, shard.TagTakenBefore, binary.AppendUvarint(nil, uint64(taken)))
}

func (ev *Evaluation) takenBefore() int64 {
	return max(ev.paid.taken-max(ev.paid.amount-ev.stack.Result().Amount, 0), 0)
}

// takenBefore is what earlier requests had taken off the order of a record.
func takenBefore(rec *shard.Record) int64 {
	taken, n := binary.Uvarint(shard.DetailOf(rec.Details, shard.TagTakenBefore))
	if n <= 0 {
		return 0
	}
	return int64(taken)
}

// takeOff shows an order with what earlier requests had taken off it. What was applied stays what this one did.
func takeOff(out *wire.OrderCalculated, taken int64) {
	if taken = min(taken, out.TotalAmount); taken > 0 {
		out.DiscountAmount = wire.Some(out.DiscountAmount.Or(0) + taken)
		out.TotalDiscountAmount += taken
		out.TotalAmount -= taken
	}
}

// leftToPay is the most that a card may pay of what the codes before it have left.
func (ev *Evaluation) leftToPay() int64 {
	if !ev.paid.isNews() || ev.listed() != nil { // what a card has paid is no question any more
		return coupon.AmountMax
	}
	now := ev.stack.Result()
	own := now.Amount - now.TotalAmount - ev.takenByOthers()
	return max(max(now.Amount, ev.paid.amount)-ev.paid.discount-ev.paid.others-own, 0)
}

// repeats finds the payment that the request would make twice; nil where it pays for the first time, or
// what is left.
func (ev *Evaluation) repeats() *shard.Record {
	if len(ev.paid.cards) == 0 || ev.paysPerRequest() {
		return nil
	}
	if ev.listed() != nil {
		return nil // whoever wrote the list tells payments apart
	}
	for i := range ev.paid.cards {
		c := &ev.paid.cards[i]
		p := &ev.Parts[c.part.index]
		wants, left := p.use.Gift, p.left
		if p.check.Refuses && p.check.Outcome != coupon.NoEffect || p.skip != "" {
			wants, left = p.asked.Gift.Credits.Or(ev.costs(&c.first)), ev.leftToPay()
		}
		empty := wants == 0 || p.Look.View.Balance == p.Look.View.ReservedBalance
		if empty && ev.costs(&c.first) == c.first.Order || !empty && c.sum+wants > left {
			return &c.first
		}
	}
	return nil
}

// costs is the amount of the order of the request, as a record of it would have it.
func (ev *Evaluation) costs(as *shard.Record) int64 {
	if as.Flags&shard.RecordChild != 0 {
		return ev.stack.Result().InitialAmount
	}
	return ev.stack.Result().Amount
}
