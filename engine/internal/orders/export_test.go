package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// FinishWrite responds to the guarded write seq, which was composed from was.
func (svc *Service) FinishWrite(ctx context.Context, c *core.Call, was *orderstate.ShopOrder, seq uint64) (*wire.OrderCalculated, error) {
	p := domain.ProjectOf(c, svc.core.Catalog.View())

	return svc.finishOrderWrite(ctx, c, p, svc.core.Shards[0], &shard.Reply{Seq: seq}, was, true)
}
