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
func (e *Offers) Orders(ctx context.Context, c core.Call, q OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	_, p, err := e.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	s := OrderShape()
	w, err := e.ReadFilters(&c, p, s, q.Filters)
	if err != nil {
		return nil, err
	}
	lq := views.ListQuery{Kind: views.Orders, Project: p.Ordinal, OrderStatus: q.Status}
	lq.From, lq.Until = w.Between(int64(q.After), int64(q.Before))
	if q.Customer != "" {
		var cv shard.CustomerView
		if !e.FindCustomer(p, q.Customer, &cv) {
			return EmptyList[wire.OrderCalculated](wire.ListOrders), nil
		}
		lq.Customer = cv.ID
	}
	return ListRecords(e, &c, &lq, q.Page, s, w, func(g *core.ShardGroup, rec *shard.Record) (*wire.OrderCalculated, error) {
		return e.listedOrder(&c, p, g, rec)
	})
}

// listedOrder renders an order from its list record.
func (e *Offers) listedOrder(c *core.Call, p *catalog.Project, g *core.ShardGroup, rec *shard.Record) (*wire.OrderCalculated, error) {
	o := &ShopOrder{Name: rec.OrderName()}
	begun := RedeemedOn{G: g}
	if ok, err := Event(g, rec.OrderID(), &begun.Rec); !ok {
		return nil, HistoryError(c, err)
	}
	if err := e.ReadRecords(c, p, o, &begun); err != nil {
		return nil, err
	}
	shown, err := e.ShowOrder(o)
	return shown, OrNil(c, err)
}
