package offers

import (
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Clients send whole orders back, and a stale copy could mark a paid order as unpaid. It is
// rejected like a stale copy of a code. The order's records provide its state at the time of the
// copy.

// orderTerms are the fields that a stale copy must not revert.
type orderTerms struct {
	Status, Currency string
	Amount, Discount int64
	Items            json.RawMessage
}

func (o *ShopOrder) termsOf(rec *shard.Record) (t orderTerms, err error) {
	items, err := storedItems(rec)
	head, _ := orderHead(nil, rec)
	t = orderTerms{Status: head.Status, Currency: head.Currency, Amount: rec.Order, Items: wire.AppendItems(nil, items)}
	if t.Status == "" {
		t.Status = orderCreated
	}
	if len(o.Redemptions) == 0 { // otherwise responses show the codes' discount
		t.Discount = rec.Discount
	}
	return t, err
}

// guardOrder rejects a stale copy that would revert later changes. A request counts as a copy only
// if its created_at is the order's, since shops also send their own.
func (svc *Offers) guardOrder(c *core.Call, p *catalog.Project, was *ShopOrder, req *wire.OrderPut, sale *shard.Sale) error {
	if !req.CreatedAt.Set || was.Sale == nil || was.Sale.ID == was.ID {
		return nil
	}
	var begun shard.Record
	if ok, err := Event(svc.core.ShardOf(was.ID.Slot), was.ID, &begun); !ok {
		return HistoryError(c, err)
	}
	if _, dated := begun.PastSince(); int64(req.CreatedAt.Value) != HappenedAt(&begun) || dated && !req.UpdatedAt.Set {
		return nil // imports send created_at with every write
	}
	now, err := was.termsOf(was.Sale)
	next, err2 := was.termsOf(&shard.Record{Kind: shard.KindSale, Order: sale.Amount, Discount: sale.Discount, Currency: sale.Currency, Details: sale.Details})
	if err = errors.Join(err, err2); err != nil {
		return core.AsWire(c, err)
	}
	s := &Edit{Kind: "order", moves: true, Updated: wire.Time(was.Sale.Stamp), Was: now, since: func(copied wire.Time) ([]byte, bool, error) {
		return svc.orderSince(c, p, was, copied)
	}}
	return svc.CheckStaleCopy(c, s, &req.Copied, next)
}

// orderSince returns the order's terms at the time of a copy, and false if another actor has
// changed it since.
func (svc *Offers) orderSince(c *core.Call, p *catalog.Project, o *ShopOrder, copied wire.Time) (was []byte, own bool, err error) {
	refs, all, err := svc.Views.OrderChanges(p.Ordinal, o.Name)
	if err != nil || !all {
		return nil, false, err
	}
	var rec shard.Record
	found := false
	for i := len(refs) - 1; i >= 0 && !found; i-- {
		if ok, err := Record(svc.core.Shards[refs[i].Shard], refs[i].Seq, &rec); !ok {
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
	terms, err := o.termsOf(&rec)
	if err != nil {
		return nil, false, err
	}
	was, err = json.Marshal(terms)
	return was, true, err
}
