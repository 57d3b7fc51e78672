package offers

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Orders lists orders, whether written by the shop or created by a redemption.
func (svc *Offers) Orders(ctx context.Context, c core.Call, q OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	_, p, err := svc.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	s := OrderShape()
	w, err := svc.ReadFilters(&c, p, s, q.Filters)
	if err != nil {
		return nil, err
	}
	lq := views.ListQuery{Kind: views.Orders, Project: p.Ordinal, OrderStatus: q.Status}
	lq.From, lq.Until = w.Between(int64(q.After), int64(q.Before))
	if q.Customer != "" {
		var cv shard.CustomerView
		if !svc.FindCustomer(p, q.Customer, &cv) {
			return EmptyList[wire.OrderCalculated](wire.ListOrders), nil
		}
		lq.Customer = cv.ID
	}
	return ListRecords(svc, &c, &lq, q.Page, s, w, func(g *core.ShardGroup, rec *shard.Record) (*wire.OrderCalculated, error) {
		return svc.listedOrder(&c, p, g, rec)
	})
}

// listedOrder renders an order from its list record.
func (svc *Offers) listedOrder(c *core.Call, p *catalog.Project, g *core.ShardGroup, rec *shard.Record) (*wire.OrderCalculated, error) {
	o := &ShopOrder{Name: rec.OrderName()}
	begun := RedeemedOn{Group: g}
	if ok, err := Event(g, rec.OrderID(), &begun.Rec); !ok {
		return nil, HistoryError(c, err)
	}
	if err := svc.ReadRecords(c, p, o, &begun); err != nil {
		return nil, err
	}
	shown, err := svc.RenderOrder(o)
	return shown, WireError(c, err)
}
