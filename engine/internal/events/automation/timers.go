package automation

import (
	"context"
	"errors"
	"math"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// An order with a scheduled card has a timer document, keyed by order ID. When it fires, the order
// is reconciled, which resets or deletes the timer.

type timer struct {
	At int64 `json:"at"`
}

// timerCache avoids scanning timers while none can be due.
type timerCache struct {
	index uint64 // of the catalog
	next  int64
}

// timersPerRoundMax bounds the timers per round, so that new orders are not starved.
const timersPerRoundMax = 200

// setTimer schedules an order's reconciliation; 0 cancels it.
func (p *project) setTimer(ctx context.Context, order string, at int64) error {
	d, isSet := p.core.Catalog.View().DocumentByRef(p.ordinal, catalog.DocumentTimer, order)
	switch previous, ok := p.Service.timers.Of(d); {
	case at == 0 && isSet:
		_, err := p.core.Change(ctx, catalog.Header{NotAfter: p.core.NotAfter(), Actor: p.core.Actor(&p.call)},
			&catalog.DeleteDocument{Project: p.ordinal, Kind: d.Kind, Document: d.Ordinal})
		return err
	case at == 0, ok && previous.At == at:
		return nil
	}
	return p.core.PutSystemDocument(ctx, p.ordinal, catalog.DocumentTimer, order, d, &timer{at})
}

// fireTimers reconciles the orders whose timers are due.
func (p *project) fireTimers(ctx context.Context) (err error) {
	v, now := p.core.Catalog.View(), p.now()
	if v.Index() == p.timers.index && now < p.timers.next {
		return nil
	}
	p.timers = timerCache{v.Index(), math.MaxInt64}
	var orders []string
	v.EachDocument(p.ordinal, catalog.DocumentTimer, func(d *catalog.Document) {
		t, ok := p.Service.timers.Of(d)
		if !ok {
			return
		}
		if p.timers.next = min(p.timers.next, t.At); t.At <= now && len(orders) < timersPerRoundMax {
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
