package redemption

import (
	"bytes"
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The views list the records of an order, but they lag. The shard is current, but has only an upper
// bound on the sequence of an order's newest record. A checkout reads an order once the views have
// reached that bound. If they do not reach it in time, checkUnindexedOrder decides whether the
// request can be priced without them (docs/adr/0039).

// orderIndexWaitMax bounds a request's wait for the views, which normally lag by milliseconds.
const orderIndexWaitMax = time.Second

// errViewsBehind reports that the views may lack a record of the order. It never reaches a client.
var errViewsBehind = errors.New("the views have not indexed the order")

// orderIndex locates one kind of record of an order.
type orderIndex struct {
	// newest returns the shard's upper bound on the sequence of the newest record.
	newest func(s *shard.Shard, project uint32, name []byte) uint64
	// listed reports whether the views have a record.
	listed func(v *domain.Views, project uint32, name []byte) (bool, error)
}

func redemptionIndex() orderIndex {
	return orderIndex{newest: (*shard.Shard).Paid, listed: (*domain.Views).HasRedemptions}
}

// writeIndex locates order writes. Its list also includes orders that have only redemptions.
func writeIndex() orderIndex {
	return orderIndex{newest: (*shard.Shard).Written, listed: (*domain.Views).HasOrder}
}

// readOrder returns an order with all of its records, or nil if index has none for it. first is the
// order's first record if the request names the order by ID, and otherwise nil.
func (ld *loader) readOrder(ctx context.Context, index orderIndex, name []byte, first *orderstate.RedeemedOn) (*orderstate.ShopOrder, error) {
	mayExist := first != nil

	for _, g := range ld.Service.core.Shards {
		bound := max(g.State.Written(ld.Project.Ordinal, name), g.State.Paid(ld.Project.Ordinal, name), g.Untracked)
		if bound == 0 {
			continue
		}

		mayExist = true
		if !ld.awaitViews(ctx, g, bound) {
			return nil, errViewsBehind
		}
	}

	if !mayExist {
		return nil, nil
	}

	order, err := ld.readListedOrder(index, name, first)
	if err != nil && (errors.Is(err, views.ErrNotReady) || core.IsKey(err, wire.KeyUnavailable)) {
		return nil, errViewsBehind // a rebuild began after the wait
	}

	return order, err
}

// readListedOrder is readOrder for views that have reached the order's bound.
func (ld *loader) readListedOrder(index orderIndex, name []byte, first *orderstate.RedeemedOn) (*orderstate.ShopOrder, error) {
	if first == nil {
		listed, err := index.listed(ld.Service.domain.Views, ld.Project.Ordinal, name)
		if !listed || err != nil {
			return nil, err
		}

		first = new(orderstate.RedeemedOn)
	}

	if err := ld.requireBarrier(); err != nil {
		return nil, err
	}

	order := &orderstate.ShopOrder{Name: name}

	return order, ld.Service.orderState.ReadRecords(ld.Call, ld.Project, order, first)
}

// awaitViews reports whether the views cover a record, after at most one timeout per request.
func (ld *loader) awaitViews(ctx context.Context, g *core.ShardGroup, seq uint64) bool {
	svc := ld.Service

	if svc.domain.ViewsCover(g, seq) {
		if svc.slowRebuild.Load() {
			svc.slowRebuild.Store(false)
		}

		return true
	}

	// A rebuild can take minutes, and must not add the timeout to every checkout.
	stillRebuilding := svc.slowRebuild.Load() && !svc.domain.ViewsBuilt()
	if ld.viewsTimedOut || stillRebuilding {
		return false
	}

	wait, cancel := context.WithTimeout(ctx, orderIndexWaitMax)
	defer cancel()

	if err := svc.domain.Views.WaitFor(wait, g.Index, seq); err != nil {
		ld.viewsTimedOut = true
		svc.slowRebuild.Store(ctx.Err() == nil && !svc.domain.ViewsBuilt())

		return false
	}

	return true
}

// loadOrderRedemptions returns the request's order with its redemptions, or nil if the request is
// to be priced as the first on its order.
func (ld *loader) loadOrderRedemptions(ctx context.Context) (*orderstate.ShopOrder, error) {
	order, err := ld.readOrder(ctx, redemptionIndex(), ld.orderSourceID(), nil)
	if errors.Is(err, errViewsBehind) {
		return nil, ld.checkUnindexedOrder()
	}

	if order != nil && len(ld.resend.hidden) > 0 {
		if order.DropRedemptions(ld.resend.hidden); len(order.Redemptions) == 0 {
			order = nil
		}
	}

	return order, domain.WireError(ld.Call, err)
}

// presence is the available evidence for a record that a request could not load. A greater value is
// stronger evidence.
type presence int

const (
	ruledOut presence = iota
	possible
	certain
)

// checkUnindexedOrder returns a retryable error unless the request can be priced without the
// order's records in the views.
func (ld *loader) checkUnindexedOrder() error {
	if ld.quote && IsAnonymous(ld.Call) {
		return nil // the stored order is hidden from this caller
	}

	if err := ld.requireBarrier(); err != nil {
		return err
	}
	missing, err := ld.missingOrderRecords()
	if err != nil {
		return core.AsWire(ld.Call, err)
	}

	if missing == ruledOut || missing == possible && ld.isSelfContainedDiscount() {
		return nil
	}

	if ld.Service.domain.Views.Paused() {
		return core.FailWith(ld.Call, wire.KeyUnavailable, messages.DiskTooFullToIndex)
	}

	return errOrderIndexBehind(ld.Call)
}

func errOrderIndexBehind(c *core.Call) error {
	return core.Fail(c, wire.KeyUnavailable, "The order's redemption index is being built; try again")
}

// isSelfContainedDiscount reports whether the request spends no balance and states its own amounts.
func (ld *loader) isSelfContainedDiscount() bool {
	if ld.automatic.enabled && !ld.quote {
		return false // a resent order must not get its promotions twice
	}

	if ld.isPublic() && !ld.quote {
		return false // it may not join every order
	}

	for i := range ld.Codes {
		if view := &ld.Codes[i].Look.View; view.Found && view.IsGift {
			return false // a gift card or a loyalty card
		}
	}

	order := ld.req.Order
	if orderstate.HasPlaceholders(order.Items) {
		return false
	}

	hasPricedLines := len(order.Items) > 0 && !orderstate.LacksPrice(order.Items)

	return !ld.req.Past && (order.Amount.Set || hasPricedLines)
}

// missingOrderRecords returns the evidence for earlier redemptions on the request's order, and for
// a write of that order if none was loaded.
func (ld *loader) missingOrderRecords() (presence, error) {
	name, err := ld.orderName()
	if err != nil {
		return possible, err
	}

	redeemed, err := ld.presenceIn(redemptionIndex(), name)

	hasLatestWrite := !ld.priorOrder.partial || ld.priorOrder.order != nil && ld.priorOrder.order.Sale != nil
	if err != nil || hasLatestWrite {
		return redeemed, err
	}

	written, err := ld.presenceIn(writeIndex(), name)

	return max(redeemed, written), err
}

// presenceIn combines the evidence of the shards and of the lagging views.
func (ld *loader) presenceIn(index orderIndex, name []byte) (presence, error) {
	mayExist, beyondViews := false, false

	for _, g := range ld.Service.core.Shards {
		seq := index.newest(g.State, ld.Project.Ordinal, name)

		found, err := recordOfOrder(g, seq, ld.Project.Ordinal, name, new(journal.Record))
		if found || err != nil {
			return certain, err
		}

		if bound := max(seq, g.Untracked); bound > 0 {
			mayExist = true
			beyondViews = beyondViews || !ld.Service.domain.ViewsCover(g, bound)
		}
	}

	if !mayExist {
		return ruledOut, nil
	}

	switch listed, err := index.listed(ld.Service.domain.Views, ld.Project.Ordinal, name); {
	case errors.Is(err, views.ErrNotReady):
		return possible, nil
	case listed || err != nil:
		return certain, err
	case beyondViews:
		return possible, nil
	}

	return ruledOut, nil
}

// recordOfOrder reads the record at one of the shard's bounds, and reports whether it belongs to
// the order. After a collision or an eviction it belongs to another.
func recordOfOrder(g *core.ShardGroup, seq uint64, project uint32, name []byte, rec *journal.Record) (bool, error) {
	found, err := domain.Record(g, seq, rec)

	return found && rec.Project == project && bytes.Equal(rec.OrderName(), name), err
}
