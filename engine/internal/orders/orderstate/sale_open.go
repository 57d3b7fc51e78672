package orderstate

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const opOpenSale core.Operation = 27

// OpenSale stores the sale that SaleToOpen returns for an order, if there still is one. It moves no money
// and emits no event.
func (svc *Service) OpenSale(ctx context.Context, c *core.Call, order coupon.ID) error {
	if err := svc.core.CheckWritable(c); err != nil {
		return err
	}

	for range domain.AttemptsMax {
		outcome, err := svc.tryOpenSale(ctx, c, order)
		if err != nil || outcome == coupon.OK {
			return err
		}

		if isConflict := outcome == coupon.Stale || outcome == coupon.Reevaluate || outcome == coupon.LookAgain; !isConflict {
			return core.Declined(c, outcome, "")
		}
	}

	return core.Fail(c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

func (svc *Service) tryOpenSale(ctx context.Context, c *core.Call, order coupon.ID) (coupon.Outcome, error) {
	seen := svc.JournalPositions()
	view := svc.core.Catalog.View()
	p := domain.ProjectOf(c, view)

	o, err := svc.FindOrder(ctx, c, p, svc.core.Secret.FormatID(coupon.PrefixOrder, order))
	if err != nil {
		return coupon.OK, err
	}

	pending, err := svc.SaleToOpen(c, p, o)
	if pending == nil || err != nil {
		return coupon.OK, err
	}

	body := pending.body
	if body.Details, err = svc.encryptFor(journal.KindRedeem, p.Ordinal, body.Customer, body.Details, pending.lines, o); err != nil {
		return coupon.OK, domain.HistoryError(c, err)
	}

	// Concurrent requests derive the same key, and so open one sale.
	var previous coupon.ID
	if n := len(o.Redemptions); n > 0 {
		previous = o.Redemptions[n-1].Rec.ID
	}

	id := core.Identity{Key: svc.core.KeyHash(p.Ordinal, opOpenSale, fmt.Sprint(order, previous)), Flags: shard.FlagPaid}
	if body.Customer != (coupon.ID{}) {
		id.Flags |= shard.FlagCustomerGuard
	}

	if body.Currency != orderlines.HomeCurrency(p).Numeric() {
		id.Flags |= shard.FlagForeign
	}

	server := core.SystemCall(p.Ordinal)
	header := svc.core.Header(&server, journal.KindOrder, pending.slot, id, view.Index())
	header.Seen = seen[pending.group.Index]

	reply, err := svc.domain.ProposeOnce(ctx, c, pending.group, shard.AppendOrder(core.StartCommand(&header), &body))

	return reply.Outcome, err
}

// JournalPositions returns the last sequence of each shard, to be taken before an order is read.
func (svc *Service) JournalPositions() []uint64 {
	seen := make([]uint64, len(svc.core.Shards))
	for i, g := range svc.core.Shards {
		seen[i] = g.State.LastSeq()
	}

	return seen
}

// SaleAfterRollback returns the empty selection that has taken over a rolled-back request, or nil. It may
// be pending.
func (o *ShopOrder) SaleAfterRollback(request coupon.ID) (*RedeemedOn, error) {
	requests, err := o.ReadRequests()
	if err != nil {
		return nil, err
	}

	isContinued := false

	for i, one := range requests {
		if isContinued && continuedBy(one.Parent) != (coupon.ID{}) {
			return &o.Redemptions[i], nil
		}

		isContinued = isContinued || one.Parent.ID == request && one.Continues(requests)
	}

	return nil, nil
}
