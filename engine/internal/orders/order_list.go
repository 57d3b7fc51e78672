package orders

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Orders lists orders, whether written by the shop or created by a redemption.
func (svc *Service) Orders(ctx context.Context, c core.Call, q queries.OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	_, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	s := lists.OrderShape()
	w, err := svc.lists.ReadFilters(&c, p, s, q.Filters)
	if err != nil {
		return nil, err
	}
	lq := views.ListQuery{Kind: views.Orders, Project: p.Ordinal, OrderStatus: q.Status}
	lq.From, lq.Until = w.Between(int64(q.After), int64(q.Before))
	if q.Customer != "" {
		var cv tables.CustomerView
		if !svc.domain.FindCustomer(p, q.Customer, &cv) {
			return lists.EmptyList[wire.OrderCalculated](wire.ListOrders), nil
		}
		lq.Customer = cv.ID
	}
	return lists.ListRecords(svc.lists, &c, &lq, q.Page, s, w, func(g *core.ShardGroup, rec *journal.Record) (*wire.OrderCalculated, error) {
		return svc.listedOrder(&c, p, g, rec)
	})
}

// listedOrder renders an order from its list record.
func (svc *Service) listedOrder(c *core.Call, p *catalog.Project, g *core.ShardGroup, rec *journal.Record) (*wire.OrderCalculated, error) {
	o := &orderstate.ShopOrder{Name: rec.OrderName()}
	first := orderstate.RedeemedOn{Group: g}
	if ok, err := domain.Event(g, rec.OrderID(), &first.Rec); !ok {
		return nil, domain.HistoryError(c, err)
	}
	if err := svc.orderState.ReadRecords(c, p, o, &first); err != nil {
		return nil, err
	}
	shown, err := svc.orderState.RenderOrder(o)
	if err != nil || c.Caller.Staff == 0 { // a program pages through many orders, and their cash takes further reads
		return shown, domain.WireError(c, err)
	}

	return shown, svc.orderState.RenderCash(c, p, o, shown)
}
