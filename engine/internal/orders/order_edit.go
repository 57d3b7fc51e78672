package orders

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderchange"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A write that edits a sale takes two steps: the change, and then the write of its status and metadata. After a
// crash in between, a retry describes the changed order and needs only the second.

// readWrite returns what remains to be done for a write, and sets write.Due if its change is recorded.
func (svc *Service) readWrite(c *core.Call, p *catalog.Project, g *core.ShardGroup, write *orderstate.OrderWrite, order *orderstate.ShopOrder) (meaning orderstate.WriteMeaning, err error) {
	named := *write.Req
	named.Items = svc.domain.WithIDs(p, named.Items)

	if meaning, err = svc.orderState.MeaningOf(c, p, order, &named); err != nil {
		return meaning, err
	}

	if outdated := order.CheckRevision(c, write.Req.OrderVersion); outdated != nil {
		meaning.Change, meaning.Rejection = nil, outdated
	}

	if write.Due == nil {
		if write.Due, err = svc.changes.DueOfWrite(c, p, order, write.ID); err != nil {
			return meaning, err
		}
	}

	if meaning.Change == nil && meaning.Rejection == nil {
		return meaning, nil
	}

	key := shard.KeyRef{Kind: journal.KindSale, Slot: svc.orderState.SlotOfOrder(p, write, order), Key: write.ID.Key}

	isRetry, err := g.Receipt(key, new(journal.Record))
	if err != nil {
		return meaning, domain.HistoryError(c, err)
	}

	if isRetry || write.Due != nil {
		return orderstate.WriteMeaning{Stored: meaning.Stored}, nil
	}

	if core.CallerState(&c.Caller).DryRun {
		meaning.Change = nil
	}

	return meaning, meaning.Rejection
}

// recordEdit records a write's change. Unless that fails, it returns the error that starts the next attempt.
func (svc *Service) recordEdit(ctx context.Context, c *core.Call, write *orderstate.OrderWrite, order *orderstate.ShopOrder, change *orderstate.WrittenChange) error {
	due, err := svc.changes.RecordWrite(ctx, c, order.ID, write.ID, change)

	switch {
	case err == nil:
		write.Due = &due
	case !errors.Is(err, orderchange.ErrOutdated):
		return err
	}

	return core.ConcurrentModification(c)
}

// describeWrite adds what became of a write's goods to its response. due is nil unless it made a change.
func describeWrite(out *wire.OrderCalculated, due *orderstate.AmountsDue, isSuperseded bool) {
	switch {
	case due != nil:
		out.DifferenceDue, out.RefundAmount = &due.Difference, due.Refund
		out.SpentCardAmount = orderstate.SpentAmount(due.Spent)
	case isSuperseded:
		out.Notice = domain.JoinSentences(out.Notice, orderstate.SupersededNotice)
	}
}
