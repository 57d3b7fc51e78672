package orderstate

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// FindRecentOrder is FindOrderBy without a commit of the views if the order is recent or absent.
// Afterwards the views cover the order's writes and rollbacks, from which its payment is derived, but
// possibly nothing else.
func (svc *Service) FindRecentOrder(ctx context.Context, c *core.Call, p *catalog.Project, kind RefKind, ref string) (*ShopOrder, error) {
	o, first, err := svc.resolveRef(ctx, c, p, kind, ref)
	if first == nil {
		return o, err
	}

	found, ok := svc.domain.Views.RecentOrder(ctx, p.Ordinal, o.Name, svc.newestRecord(p, o.Name))
	if !ok && !svc.isAbsent(ctx, p, o, first) {
		return svc.FindOrderBy(ctx, c, p, kind, ref)
	}

	if err := svc.loadRecords(c, p, o, first, found); err != nil {
		return nil, err
	}

	reversed, err := o.HasMember(ledger.Redemption.HasRollback)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	// The shard does not track the changes of an order without a source ID.
	if reversed || !o.HasSourceID() {
		return svc.FindOrderBy(ctx, c, p, kind, ref)
	}

	if found.Sale != (views.Ref{}) {
		if err := svc.domain.Views.WaitFor(ctx, found.Sale.Shard, found.Sale.Seq); err != nil {
			return nil, domain.ViewError(c, err)
		}
	}

	return o, nil
}

// isAbsent reports whether no order has a number. It needs the views only up to that number's bound, so new
// orders can be written while they are stalled. After an error, the full lookup reports it.
func (svc *Service) isAbsent(ctx context.Context, p *catalog.Project, o *ShopOrder, first *RedeemedOn) bool {
	if isNamedByID := first.Rec.Seq != 0; isNamedByID {
		return false
	}

	exists, err := svc.hasNumber(ctx, p, o.Name)

	return !exists && err == nil
}

// newestRecord returns an upper bound on the sequence of the newest write or redemption with a source
// ID.
func (svc *Service) newestRecord(p *catalog.Project, sourceID []byte) uint64 {
	g := svc.core.Shards[0]

	return max(g.State.Written(p.Ordinal, sourceID), g.State.Paid(p.Ordinal, sourceID), g.Untracked)
}
