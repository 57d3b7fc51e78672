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
	part  *part
	sum   int64
	first shard.Record
}

// readPaid reads what was redeemed on the order, where that changes what the request takes.
func (r *Redemption) readPaid(ctx context.Context) error {
	r.paid = paidBefore{}
	if r.replaces != nil || r.isPast || r.req.Order == nil || wire.Unnamed(r.req.Order.SourceID) {
		return nil
	}
	follows := r.followsOthers()
	if !follows && (r.validates || !r.namesCard() || r.paysPerRequest()) {
		return nil
	}
	if known, err := r.E.sparesOrders(ctx); !known {
		return OrNil(r.C, err)
	}
	r.paid.asked = !r.validates
	o, err := r.redeemedBefore(ctx)
	r.paid.order, r.paid.orderRead = o, true
	if o == nil || err != nil {
		return err
	}
	if !r.sees(o) { // all the same a card pays once
		return OrNil(r.C, o.EachCode(func(red *shard.Record, back int64, stands bool) error {
			return r.notePaid(red, back, stands && r.named(red) != nil)
		}))
	}
	err = o.EachCode(r.notePaid)
	if err == nil && follows {
		err = r.readSteps(o)
	}
	if err != nil {
		return OrNil(r.C, err)
	}
	bought, err := o.bought()
	if err == nil {
		err = r.paid.leaveReturned(o)
	}
	if err == nil {
		r.followBought(o, &bought)
	}
	return OrNil(r.C, err)
}

// leaveReturned takes the goods that came back out of what the order costs.
func (p *paidBefore) leaveReturned(o *ShopOrder) error {
	cost, err := returnedGoods(o)
	p.amount, p.initial = max(p.amount-cost, 0), max(p.initial-cost, 0)
	return err
}

func (r *Redemption) namesCard() bool {
	for i := range r.Parts {
		if v := &r.Parts[i].Look.View; v.Found && v.IsGift && !v.InPoints() {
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
func (r *Redemption) redeemedBefore(ctx context.Context) (*ShopOrder, error) {
	o, err := r.E.redeemedOnNumber(ctx, r.C, r.project, r.orderNumber())
	if errors.Is(err, errViewsBehind) {
		if r.validates {
			return nil, nil
		}
		if err := r.checkUnindexedStack(); err != nil {
			return nil, err
		}
		return nil, r.paidUnseen()
	}
	return o, OrNil(r.C, err)
}

// orderNumber is the shop's, in memory of the redemption.
func (r *Redemption) orderNumber() []byte {
	r.buffers.number = append(r.buffers.number[:0], r.req.Order.SourceID...)
	return r.buffers.number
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
func (r *Redemption) paidUnseen() error {
	number := []byte(r.req.Order.SourceID)
	for i := range r.Parts {
		v := &r.Parts[i].Look.View
		if !v.Found || !v.IsGift || v.InPoints() && !r.spendsOnce() {
			continue
		}
		var l shard.Look
		r.group.State.Look(&shard.Query{Project: v.Project, ByPlace: true, Slot: v.Slot, Ordinal: v.Ordinal, Order: number}, &l)
		found, err := l.HasReceipt, error(nil)
		if !found {
			found, err = redeemedFor(r.group, v, r.E.core.OrderKey(v.Project, r.req.Order.SourceID), number, false, &l.Receipt)
		}
		if err != nil {
			return HistoryError(r.C, err)
		}
		if found {
			return core.Fail(r.C, wire.KeyUnavailable, "The card has already paid for this order, and the index needed to find the amount is being built")
		}
	}
	return nil
}

// notePaid adds one redemption on the order. back is what of it was given back.
func (r *Redemption) notePaid(red *shard.Record, back int64, stands bool) error {
	own := r.named(red)
	if !stands || r.validates && own != nil { // a validation asks for it anew
		return nil
	}
	amount, err := r.orderWithAdded(red)
	if err != nil {
		return err
	}
	r.paid.amount = max(r.paid.amount, amount)
	if r.isInOrderCurrency(red) {
		r.paid.taken += max(red.Applied+red.Money()-back, 0)
	}
	switch {
	case red.IsDiscount():
		if own == nil && r.isInOrderCurrency(red) {
			r.paid.discount += max(red.Applied-back, 0)
		}
	case own == nil && red.Currency == r.orderCurrency():
		r.paid.others += max(red.Money()-back, 0)
	case own != nil && red.Money() > back:
		for i := range r.paid.cards {
			if c := &r.paid.cards[i]; c.part == own {
				c.sum += red.Money() - back
				return nil
			}
		}
		r.paid.cards = append(r.paid.cards, paidByCard{part: own, sum: red.Money() - back, first: *red})
	}
	return nil
}

// orderWithAdded is what the order of a redemption cost with the free units that codes of its request have added so far: they
// are among what these codes took off. The record of a code alone says so, that of one among several does not.
func (r *Redemption) orderWithAdded(red *shard.Record) (int64, error) {
	if red.Flags&shard.RecordChild == 0 {
		return red.Order, nil
	}
	s, err := SaleOf(r.E.core.ShardOf(red.ID.Slot), red.ID, red.Project)
	if err != nil || s == nil {
		return red.Order, err
	}
	if r.paid.addedBy != red.Ref {
		r.paid.addedBy, r.paid.added = red.Ref, 0
	}
	r.paid.added += s.costOfAdded(s.indexOf(red.ID), nil, false)
	return red.Order + r.paid.added, nil
}

// named is the code of the request that a redemption is of; nil for none.
func (r *Redemption) named(red *shard.Record) *part {
	for i := range r.Parts {
		if v := &r.Parts[i].Look.View; v.Found && v.Slot == red.ID.Slot && v.Ordinal == red.Ordinal {
			return &r.Parts[i]
		}
	}
	return nil
}

// orderCurrency is that of the cards, which is the order's or refuses them. Without a card the order says it.
func (r *Redemption) orderCurrency() uint16 {
	for i := range r.Parts {
		if v := &r.Parts[i].Look.View; v.IsGift && !v.InPoints() {
			return v.Currency
		}
	}
	if own, err := coupon.ParseCurrency(r.orderCurrencyNamed()); err == nil {
		return own.Numeric()
	}
	return r.cart.projectCurrency(r.project).Numeric()
}

// isNews reports that the answer rests on what was read of earlier requests.
func (p *paidBefore) isNews() bool { return p.discount+p.others > 0 || len(p.cards)+len(p.steps) > 0 }

// withTaken adds to the details of an order what earlier requests have taken off the amount that this one
// says: a shop may say what they left.
func (r *Redemption) withTaken(details []byte) []byte {
	taken := r.takenBefore()
	if taken == 0 {
		return details
	}
	return shard.AppendDetail(details, shard.TagTakenBefore, binary.AppendUvarint(nil, uint64(taken)))
}

func (r *Redemption) takenBefore() int64 {
	return max(r.paid.taken-max(r.paid.amount-r.stack.Result().Amount, 0), 0)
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
func (r *Redemption) leftToPay() int64 {
	if !r.paid.isNews() || r.listed() != nil { // what a card has paid is no question any more
		return coupon.AmountMax
	}
	now := r.stack.Result()
	own := now.Amount - now.TotalAmount - r.takenByOthers()
	return max(max(now.Amount, r.paid.amount)-r.paid.discount-r.paid.others-own, 0)
}

// repeats finds the payment that the request would make twice; nil where it pays for the first time, or
// what is left.
func (r *Redemption) repeats() *shard.Record {
	if len(r.paid.cards) == 0 || r.paysPerRequest() {
		return nil
	}
	if r.listed() != nil {
		return nil // whoever wrote the list tells payments apart
	}
	for i := range r.paid.cards {
		c := &r.paid.cards[i]
		p, wants, left := c.part, c.part.use.Gift, c.part.left
		if p.check.Refuses && p.check.Outcome != coupon.NoEffect || p.skip != "" {
			wants, left = p.asked.Gift.Credits.Or(r.costs(&c.first)), r.leftToPay()
		}
		empty := wants == 0 || p.Look.View.Balance == p.Look.View.ReservedBalance
		if empty && r.costs(&c.first) == c.first.Order || !empty && c.sum+wants > left {
			return &c.first
		}
	}
	return nil
}

// costs is the amount of the order of the request, as a record of it would have it.
func (r *Redemption) costs(as *shard.Record) int64 {
	if as.Flags&shard.RecordChild != 0 {
		return r.stack.Result().InitialAmount
	}
	return r.stack.Result().Amount
}
