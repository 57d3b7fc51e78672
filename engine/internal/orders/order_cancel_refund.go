package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

const windowPassedNotice = "Codes stay used and cards stay charged, because the project's rollback window (rollback_window_seconds) has passed. " +
	"To refund a card, add the amount to its balance."

// stateRefundOfCancellation adds the refund to a write that cancels and rolls back a paid order.
func (svc *Service) stateRefundOfCancellation(ctx context.Context, c *core.Call, p *catalog.Project, was *orderstate.ShopOrder, sale *shard.Sale) error {
	if !sale.GivesBack {
		return nil
	}

	if journal.HasField(sale.Details, journal.TagKeepsCodes) {
		if err := svc.orderState.RequireUndoneSales(ctx, c); err != nil {
			return err
		}
	}

	refund, err := svc.orderState.RefundOfCancellation(c, p, was)
	if err != nil {
		return err
	}

	sale.Details = refund.Append(sale.Details, was.Name)

	return svc.orderState.RequireSpent(ctx, c, refund.Spent)
}

// cancellationNotice warns of the rollbacks that a cancellation could not make, or made to a canceled card.
func (svc *Service) cancellationNotice(c *core.Call, o *orderstate.ShopOrder) (string, error) {
	notice, err := svc.orderState.CancellationNotice(o)
	if err != nil {
		return "", err
	}

	project, isPastWindow := domain.ProjectOf(c, svc.core.Catalog.View()), false

	err = o.EachCode(func(red *journal.Record, _ int64, isActive bool) error {
		isPastWindow = isPastWindow || isActive && svc.orderState.IsPastWindow(project, domain.HappenedAt(red))

		return nil
	})
	if isPastWindow {
		notice = domain.JoinSentences(notice, windowPassedNotice)
	}

	return notice, err
}
