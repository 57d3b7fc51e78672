package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// amendment reads the request's order and returns its next write, or nil if it needs none.
type amendment func(context.Context) (*shard.Sale, error)

// amendOrder writes the order after the request has taken effect.
func (co *checkout) amendOrder(ctx context.Context, compose amendment) error {
	for range domain.AttemptsMax {
		switch outcome, err := co.tryAmendOrder(ctx, compose); {
		case err != nil || outcome == coupon.OK:
			return core.AfterCommit(co.Call, err)
		case outcome != coupon.Stale && outcome != coupon.Reevaluate:
			return core.AfterCommit(co.Call, core.Declined(co.Call, outcome, ""))
		}
	}

	return core.AfterCommit(co.Call, co.errContended())
}

func (co *checkout) tryAmendOrder(ctx context.Context, compose amendment) (coupon.Outcome, error) {
	svc, c := co.Service, co.Call

	slot := svc.core.Secret.Hash(co.Project.ID, coupon.DomainOrder, co.orderSourceID()).Slot()
	group := svc.core.ShardOf(slot)
	seen := group.State.LastSeq()

	sale, err := compose(ctx)
	if sale == nil || err != nil {
		return coupon.OK, err
	}

	orderstate.MarkCreatedPaid(c, sale)

	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted | shard.FlagOrderGuard}
	header := svc.core.Header(c, journal.KindSale, slot, id, svc.core.Catalog.View().Index())
	header.Seen = seen

	if sale.Currency != orderlines.HomeCurrency(co.Project).Numeric() {
		header.Flags |= shard.FlagForeign
	}

	reply, err := svc.domain.ProposeOnce(ctx, c, group, shard.AppendSale(core.StartCommand(&header), sale))

	return reply.Outcome, err
}
