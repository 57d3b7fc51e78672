package due

import (
	"context"
	"errors"
	"math"

	"github.com/scrip-engine/scrip/catalog"
)

// An order with a card whose hour has not come has a timer: a document that is named after the order and says a time. When
// that has come, the order is looked at again, which sets the timer anew or deletes it.

// timer is what such a document says.
type timer struct {
	At int64 `json:"at"`
}

// timersSeen saves a look at all timers while none can be due.
type timersSeen struct {
	index uint64 // of the catalog
	next  int64
}

// ringsMax bounds the orders of a round, so that those which are paid meanwhile have their turn.
const ringsMax = 200

// setTimer has an order looked at again at a time; 0 is never.
func (p *project) setTimer(ctx context.Context, order string, at int64) error {
	d, isSet := p.core.Catalog.View().DocumentByRef(p.ordinal, catalog.DocumentTimer, order)
	switch was, ok := p.Due.timers.Of(d); {
	case at == 0 && isSet:
		_, err := p.core.Change(ctx, catalog.Header{NotAfter: p.core.NotAfter(), Actor: p.core.Actor(&p.call)},
			&catalog.DeleteDocument{Project: p.ordinal, Kind: d.Kind, Document: d.Ordinal})
		return err
	case at == 0, ok && was.At == at:
		return nil
	}
	return p.core.PutOwn(ctx, p.ordinal, catalog.DocumentTimer, order, d, &timer{at})
}

// ringTimers looks at the orders whose time has come.
func (p *project) ringTimers(ctx context.Context) (err error) {
	v, now := p.core.Catalog.View(), p.now()
	if v.Index() == p.timers.index && now < p.timers.next {
		return nil
	}
	p.timers = timersSeen{v.Index(), math.MaxInt64}
	var orders []string
	v.EachDocument(p.ordinal, catalog.DocumentTimer, func(d *catalog.Document) {
		t, ok := p.Due.timers.Of(d)
		if !ok {
			return
		}
		if p.timers.next = min(p.timers.next, t.At); t.At <= now && len(orders) < ringsMax {
			orders = append(orders, d.Key)
		}
	})
	for _, order := range orders {
		if err = errors.Join(p.settleOrder(ctx, order), err); ctx.Err() != nil {
			break
		}
	}
	return err
}
