package orders

import (
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// guardOrder rejects a stale copy that would revert later changes. A request counts as a copy only
// if its created_at is the order's, since shops also send their own.
func (svc *Service) guardOrder(c *core.Call, p *catalog.Project, was *orderstate.ShopOrder, req *wire.OrderPut, sale *shard.Sale) error {
	if !req.CreatedAt.Set || was.Sale == nil || was.Sale.ID == was.ID {
		return nil
	}
	var first journal.Record
	if ok, err := domain.Event(svc.core.ShardOf(was.ID.Slot), was.ID, &first); !ok {
		return domain.HistoryError(c, err)
	}
	if _, dated := first.PastSince(); int64(req.CreatedAt.Value) != domain.HappenedAt(&first) || dated && !req.UpdatedAt.Set {
		return nil // imports send created_at with every write
	}

	written := &journal.Record{
		Kind: journal.KindSale, Project: sale.Project, Customer: sale.Customer,
		Order: sale.Amount, Discount: sale.Discount, Currency: sale.Currency, Details: sale.Details,
	}
	if err := domain.Complete(svc.core.ShardOf(was.ID.Slot), written); err != nil {
		return domain.HistoryError(c, err)
	}

	now, err := was.TermsOf(was.Sale)
	next, err2 := was.TermsOf(written)
	if err = errors.Join(err, err2); err != nil {
		return core.AsWire(c, err)
	}
	s := &domain.Edit{Kind: "order", Moves: true, Updated: wire.Time(was.Sale.Stamp), Was: now, Since: func(copied wire.Time) ([]byte, bool, error) {
		return svc.orderSince(c, p, was, copied)
	}}
	return svc.domain.CheckStaleCopy(c, s, &req.Copied, next)
}

// orderSince returns the order's terms at the time of a copy, and false if another actor has
// changed it since.
func (svc *Service) orderSince(c *core.Call, p *catalog.Project, o *orderstate.ShopOrder, copied wire.Time) (was []byte, own bool, err error) {
	refs, all, err := svc.domain.Views.OrderChanges(p.Ordinal, o.Name)
	if err != nil || !all {
		return nil, false, err
	}
	var rec journal.Record
	found := false
	for i := len(refs) - 1; i >= 0 && !found; i-- {
		if ok, err := domain.Record(svc.core.Shards[refs[i].Shard], refs[i].Seq, &rec); !ok {
			return nil, false, errors.Join(node.ErrHistory, err)
		}
		if found = rec.ID == o.ID || rec.Stamp <= int64(copied); !found && rec.Actor != svc.core.ShardActor(c) {
			return nil, false, nil
		}
	}
	if !found { // the order had only redemptions
		if len(o.Redemptions) == 0 {
			return nil, false, nil
		}
		rec = o.Redemptions[len(o.Redemptions)-1].Rec
	}
	terms, err := o.TermsOf(&rec)
	if err != nil {
		return nil, false, err
	}
	was, err = json.Marshal(terms)
	return was, true, err
}
