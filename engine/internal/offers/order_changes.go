package offers

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// OrderChanges lists when a redeemed order was changed, and what was due for that, from the first change to the newest.
func (e *Offers) OrderChanges(ctx context.Context, c core.Call, ref string) (*wire.List[wire.OrderChanged], error) {
	_, p, err := e.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	o, err := e.FindOrder(ctx, &c, p, ref)
	if err != nil {
		return nil, err
	}
	if o.ID == (coupon.ID{}) {
		return nil, core.Missing(&c, "order", ref)
	}
	changes, err := e.changesOf(o)
	if err != nil {
		return nil, HistoryError(&c, err)
	}
	out := EmptyList[wire.OrderChanged](wire.ListData)
	out.Data, out.Total = append(out.Data, changes...), int64(len(changes))
	return out, nil
}

// changesOf also goes from each redemption to what has replaced it: an order does not list a change after which no code is left.
func (e *Offers) changesOf(o *ShopOrder) (out []wire.OrderChanged, err error) {
	var records []*shard.Record
	before := map[coupon.ID][]wire.OrderItem{}
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		was, err := SaleOf(on.G, on.Rec.ID, on.Rec.Project)
		if err != nil {
			return nil, err
		}
		next, err := replacementOf(on.G, was)
		if err != nil {
			return nil, err
		}
		if records = append(records, &on.Rec); next != nil {
			records, before[next.ID] = append(records, next), was.bought()
		}
	}
	slices.SortStableFunc(records, func(a, b *shard.Record) int { return MomentOf(a).Compare(MomentOf(b)) })
	for _, rec := range slices.CompactFunc(records, func(a, b *shard.Record) bool { return a.ID == b.ID }) {
		due, ok := duesOf(rec)
		if !ok {
			continue
		}
		items, err := storedItems(rec)
		if err != nil {
			return nil, err
		}
		out = append(out, wire.OrderChanged{Date: wire.Time(rec.Stamp), RedemptionID: e.knownID(rec), DifferenceDue: due.difference, CreditsDue: due.credits,
			Reason: string(shard.DetailOf(rec.Details, shard.TagReason)), ItemsBefore: before[rec.ID], Items: withoutDiscounts(items), Object: "order_change"})
	}
	return out, nil
}

// replacementOf is the record of the change that has replaced a redemption; nil if none has.
func replacementOf(g *core.ShardGroup, was *storedOrder) (*shard.Record, error) {
	if was == nil {
		return nil, nil
	}
	for i := range was.children {
		var back, change shard.Record
		if _, err := NewestRollback(g, &was.children[i], &back); err != nil {
			return nil, err
		}
		if replaced, ok := back.Replaced(); ok {
			if ok, err := Event(g, replaced.By, &change); !ok {
				return nil, errors.Join(node.ErrHistory, err)
			}
			return &change, nil
		}
	}
	return nil, nil
}
