package loyalty

import (
	"cmp"
	"context"
	"math/bits"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// An order's earnings are the ledger entries that reference it (journal.Earned). For each order
// record, the worker computes the points due and writes the difference as one entry per rule, keyed
// by the record. Replays therefore change nothing, and a reversal never exceeds the points earned.

// earningOrder is an order with the state that its points depend on.
type earningOrder struct {
	*orderstate.ShopOrder
	state           *ledger.Ledger // nil for the estimate of a cart
	goods           earningGoods
	isOutline       bool // state and goods may lack the lines; see loadLinesFor
	customer        coupon.ID
	requestCustomer *wire.Customer // for estimates; may not exist yet
	counts          bool           // counts toward the customer's orders
	amount          int64          // before discounts
	returned        int64          // value of returned items
	emptied         bool           // all items returned, though shipping or fees may remain
	earned          []*ruleEarnings
	// seen is the per-shard sequence up to which earned was read. wrote holds this settlement's
	// later writes, by card.
	seen  []uint64
	wrote map[journal.CodePlace]uint64
}

// ruleEarnings holds an order's earnings under one rule.
type ruleEarnings struct {
	card   tables.CodeView
	newest journal.Earned
	sum    int64 // of the entries, minus the debt they created
	causes []coupon.ID
	since  int64 // when the first entry was made
	until  int64 // expiry of the points; 0 means never
	from   int64 // activation time of new points; 0 means immediately
	// pending holds the order's part of the entry that is still pending. ruleEarnings.hadPending is set if
	// there ever was one.
	pending    tables.Pending
	hadPending bool
	shares     []pendingShare // of the entries whose end the order's ledger does not show
	// recalculated means that newest.First and newest.Of were recalculated but not yet written.
	recalculated bool

	writtenAt ledger.Moment // of the newest entry

	evaluatedAt coupon.ID // the order's record at which newest.First was evaluated
	canceled    bool      // the newest entry reversed a cancelled order
	credited    bool      // an entry left the order with points
	indebted    bool      // an entry created debt
}

// settleOrder reconciles the ledgers with an order after one of its records. The initial points
// come from its last trigger and the retained share from its current state, so the result is
// independent of which intermediate states were seen.
func (ly *Loyalty) settleOrder(ctx context.Context, c *core.Call, g *core.ShardGroup, stored *journal.Record) error {
	unlock, err := ly.lockOrder(stored)
	if err != nil {
		return err
	}
	defer unlock()

	return ly.retryOnConflict(ctx, c, func() error {
		if settled, err := ly.settlePlain(ctx, c, g, stored); settled || err != nil {
			return err
		}

		rec, err := ly.record(stored.ID)
		if err != nil {
			return err
		}

		return ly.settleOnce(ctx, c, g, rec)
	})
}

func (ly *Loyalty) settleOnce(ctx context.Context, c *core.Call, g *core.ShardGroup, rec *journal.Record) error {
	o, err := ly.readEarning(ctx, c, g, rec)
	if o == nil || err != nil || o.IsPast() {
		return err
	}
	triggers, err := ly.triggersOf(c, o, rec)
	if err != nil {
		return err
	}
	for _, by := range o.earned {
		if by.hasSettled(rec.ID) {
			continue
		}
		cause, err := ly.applyTriggers(ctx, c, o, by, triggers)
		if err != nil {
			return err
		}
		if cause == nil && o.leavesToLaterReturn(by, rec) {
			continue
		}
		err = ly.adjust(ctx, c, o, by, cmp.Or(cause, rec))
		if err := ly.abandonedEarnings.skip(err, "failed to adjust points", rec); err != nil {
			return err
		}
	}
	at := slices.IndexFunc(triggers, func(t earnTrigger) bool { return t.rec.ID == rec.ID })
	if o.counts && at >= 0 {
		then, basis, err := ly.purchaseAsOf(c, o, triggers[:at+1])
		if err != nil {
			return err
		}
		if err := ly.earn(ctx, c, o, then, basis, triggers[at]); err != nil {
			return err
		}
	}

	switch {
	case !o.isActive():
		return ly.settleReferrers(ctx, c, o)
	case at >= 0 || rec.Kind == journal.KindSale:
		return ly.restoreReferrals(ctx, c, o, rec)
	default:
		return nil
	}
}

// hasSettled reports whether an entry was made after a record of the order, or by it.
func (by *ruleEarnings) hasSettled(id coupon.ID) bool {
	return slices.ContainsFunc(by.causes, func(cause coupon.ID) bool { return cause.Slot == id.Slot && cause.Seq >= id.Seq })
}

// readEarning loads a record's order. It returns nil if there is no order or no customer.
func (ly *Loyalty) readEarning(ctx context.Context, c *core.Call, g *core.ShardGroup, rec *journal.Record) (*earningOrder, error) {
	first := orderstate.RedeemedOn{Group: g, Rec: *rec}
	for first.Rec.Kind == journal.KindRollback || first.Rec.Kind == journal.KindOrderRollback || first.Rec.Kind == journal.KindReturn ||
		first.Rec.Kind == journal.KindRedeem && first.Rec.Flags&journal.RecordChild != 0 {
		ref := first.Rec.Ref
		if ok, err := domain.Event(g, ref, &first.Rec); !ok {
			return nil, domain.HistoryError(c, err)
		}
	}
	if first.Rec.Kind != journal.KindSale && !journal.HasField(first.Rec.Details, journal.TagOrderStatus) {
		return nil, nil // redeemed without an order
	}
	o := &earningOrder{ShopOrder: &orderstate.ShopOrder{Name: first.Rec.OrderName()}}
	// Read the earnings first, so that the order is at least as new as they are.
	if err := ly.readEarned(rec.Project, o); err != nil {
		return nil, err
	}
	for _, by := range o.earned {
		if err := ly.resolvePending(ctx, by); err != nil {
			return nil, err
		}
	}
	if err := ly.orderState.ReadRecords(c, ly.core.Catalog.View().Project(rec.Project), o.ShopOrder, &first); err != nil {
		return nil, err
	}
	if err := ly.summarizeOrder(c, o); err != nil || o.customer == (coupon.ID{}) {
		return nil, err
	}

	emptied, err := ly.isEmptied(c, o)
	if err != nil {
		return nil, err
	}
	o.emptied = emptied

	return o, nil
}

// summarizeOrder derives an order's customer, status and returned amount.
func (ly *Loyalty) summarizeOrder(c *core.Call, o *earningOrder) error {
	if err := o.readGoods(o.AsRedeemed()); err != nil {
		return err
	}

	return ly.summarizeState(c, o)
}

// summarizeState is summarizeOrder for an order whose ledger has been read.
func (ly *Loyalty) summarizeState(c *core.Call, o *earningOrder) error {
	for i := range o.state.Requests {
		request := &o.state.Requests[i]

		last := o.state.ReturnOf(request)
		if last == nil {
			continue
		}

		isEarlier, err := ly.isEarlierPlacement(c, o, request.Redemptions.EndedAt())
		if err != nil {
			return err
		}
		if !isEarlier {
			o.returned = max(o.returned, last.Value())
		}
	}

	o.returned = min(o.returned+o.state.KeptGoodwill(), max(o.returned, o.amount))

	// A sale that Scrip continues for a return or a change does not restore the points of an undone order.
	isActivePurchase := func(request ledger.Request) bool { return request.IsActive() && !request.ContinuesSale }

	o.counts = slices.ContainsFunc(o.state.Requests, isActivePurchase)
	if o.Sale != nil && o.Sale.Counted().Settled {
		isUndone, err := ly.orderState.IsUndone(c, o.ShopOrder, o.state)
		if err != nil {
			return err
		}

		o.counts = o.IsPaid() && !isUndone
	}

	if customer := o.Customer(); customer != (coupon.ID{}) {
		o.customer = ly.domain.CanonicalCustomerID(customer)
	}

	return nil
}

// shareOf returns n × part ÷ whole, rounded down, with part capped at whole.
func shareOf(n, part, whole int64) int64 {
	if part <= 0 || whole <= 0 {
		return 0
	}
	high, low := bits.Mul64(uint64(n), uint64(min(part, whole)))
	share, _ := bits.Div64(high, low, uint64(whole))
	return int64(share)
}

// readEarned loads the order's ledger entries.
func (ly *Loyalty) readEarned(project uint32, o *earningOrder) error {
	for i := range ly.core.Shards { // capture the watermarks before reading
		seq, _ := ly.domain.Views.Watermark(i)
		o.seen = append(o.seen, seq)
	}
	found, err := ly.domain.Views.Order(project, o.Name)
	if err != nil {
		return err
	}
	for _, ref := range found.Earned {
		var rec journal.Record
		if ok, err := domain.Record(ly.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
			return domain.HistoryError((&core.Call{}), err)
		}
		entry, ok := rec.Earned()
		if !ok {
			continue
		}
		i := slices.IndexFunc(o.earned, func(by *ruleEarnings) bool { return by.newest.Rule == entry.Rule })
		if i < 0 {
			i, o.earned = len(o.earned), append(o.earned, &ruleEarnings{since: rec.Stamp})
		}
		by := o.earned[i]
		by.card.Slot, by.card.Ordinal, by.card.Project = rec.ID.Slot, rec.Ordinal, rec.Project
		if !by.credited {
			by.until = domain.ExpiryOf(&rec)
		}
		by.trackPending(&rec)
		if entry.First != by.newest.First || entry.Of != by.newest.Of {
			by.evaluatedAt = entry.Cause
		}
		by.canceled = string(journal.DetailOf(rec.Details, journal.TagReason)) == reasonCanceled
		by.credited = by.credited || entry.Stands > 0
		by.indebted = by.indebted || domain.NetCredit(&rec) != rec.Gift
		by.writtenAt = ledger.MomentOf(&rec)
		by.newest, by.sum, by.causes = entry, by.sum+domain.NetCredit(&rec), append(by.causes, entry.Cause)
	}
	return nil
}

// due returns the share of its initial points that an order retains, rounded in the customer's
// favor.
func (o *earningOrder) due(first *journal.Earned) int64 {
	if !o.counts {
		return 0
	}
	gone := max(first.Of-o.amount, o.returned)
	return first.First - shareOf(first.First, gone, first.Of)
}

// adjust deducts or restores points to match the order.
func (ly *Loyalty) adjust(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, cause *journal.Record) error {
	points, entry, err := ly.adjustment(ctx, c, o, by, cause)
	if entry == nil || err != nil {
		return err
	}

	// Refunds come first, so that the reversal draws on them whether or not the request has finished.
	if err := ly.orders.FinishCancellation(ctx, o.Sale); err != nil {
		return err
	}

	restartsPending := by.hadPending && by.pending.Amount == 0 && by.sum == 0
	if entry.Stands > by.newest.Stands && (restartsPending || !by.credited) {
		if err := ly.restartValidity(c, o, by, cause); err != nil {
			return err
		}
	}
	return ly.changeEarned(ctx, c, o, by, points, entry)
}

// adjustment returns the ledger entry that brings an order's points up to date, or nil if they are.
func (ly *Loyalty) adjustment(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, cause *journal.Record) (points int64, entry *journal.Earned, err error) {
	isNewReturn, err := ly.isNewReturn(by, cause)
	if err != nil {
		return 0, nil, err
	}

	due, err := ly.pointsDue(ctx, c, o, by, isNewReturn)
	last := &by.newest
	entry = &journal.Earned{Rule: last.Rule, Cause: cause.ID, First: last.First, Of: last.Of, Stands: due}
	switch {
	case err != nil:
		return 0, nil, err
	case due == last.Stands && due > o.due(last) && isNewReturn && by.pending.Amount == 0:
		return 0, entry, nil // marks the return as settled, in case it is replayed without the rule's version
	case due == last.Stands && (!by.recalculated || by.pending.Amount > 0):
		return 0, nil, nil
	case by.pending.Amount > 0:
		return max(due-last.Stands, -by.pending.Amount), entry, nil
	case due > last.Stands:
		return max(due-by.sum, 0), entry, nil
	}
	deduction := min(last.Stands-due, by.sum)
	byHand, err := ly.deductedManually(by, deduction)
	if byHand {
		deduction, entry.ByHand = 0, deduction
	}
	return -deduction, entry, err
}

// deductedManually reports whether the shop has manually deducted exactly these points since they were
// earned, to avoid deducting twice. Each manual entry matches one order.
func (ly *Loyalty) deductedManually(by *ruleEarnings, points int64) (bool, error) {
	page, err := ly.domain.Views.List(views.ListQuery{Kind: views.Transactions, Project: by.card.Project, From: by.since, Limit: domain.LedgerScanMax,
		Code: &views.Place{Slot: by.card.Slot, Ordinal: by.card.Ordinal}})
	if err != nil {
		return false, err
	}
	free := 0
	for _, ref := range page.Refs {
		var rec journal.Record
		if ok, err := domain.Record(ly.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
			return false, domain.HistoryError((&core.Call{}), err)
		}
		entry, earned := rec.Earned()
		switch {
		case rec.Kind != journal.KindBalance || rec.IsTransfer() || domain.IsRepayment(&rec):
		case earned && entry.ByHand == points:
			free--
		case !earned && rec.Gift == -points:
			free++
		}
	}
	return points > 0 && free > 0, nil
}

// joinGraceMillis is how many milliseconds after an order a customer may join and still earn for it.
// Shops do both in one step.
const joinGraceMillis = 1000

// memberOf returns the customer's card in a program at the given time, preferring an enabled one.
func (ly *Loyalty) memberOf(project uint32, customer coupon.ID, program *catalog.Campaign, at int64) (card *tables.CodeView, err error) {
	for _, person := range ly.core.ShardOf(customer.Slot).State.Persons(customer) {
		page, err := ly.domain.Views.Codes(views.CodeQuery{Project: project, Campaign: program.Ordinal, Holder: person, Limit: domain.LedgerScanMax})
		if err != nil {
			return nil, err
		}
		for _, ref := range page.Codes {
			var l shard.Look
			if err := ly.domain.LookupRef(ly.core.Catalog.View().Project(project), ref, &l); err != nil {
				return nil, err
			}
			v := &l.View
			if !v.Found || v.Deleted || !v.InPoints() || l.Now >= v.Until || v.Created > at+joinGraceMillis {
				continue
			}
			switch isLater, err := ly.isAssignedAfter(v, at+joinGraceMillis); {
			case err != nil:
				return nil, err
			case isLater:
			case !v.Disabled:
				return v, nil
			case card == nil:
				card = v
			}
		}
	}
	return card, nil
}

// isAssignedAfter reports whether a card that existed at a time was first published later.
func (ly *Loyalty) isAssignedAfter(card *tables.CodeView, at int64) (isLater bool, err error) {
	if card.Updated <= at {
		return false, nil
	}

	page, err := ly.domain.Views.List(views.ListQuery{Kind: views.Publications, Project: card.Project, Limit: 1,
		Code: &views.Place{Slot: card.Slot, Ordinal: card.Ordinal}})
	if len(page.Refs) == 0 || err != nil {
		return false, err
	}

	first, err := follower.Stored(ly.core, page.Refs[0])

	return err == nil && first.Stamp > at, err
}
