package views

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// order redeems up to four codes of one shard and one project in one step.
func (w *world) order() {
	first, ok := w.look()
	if !ok {
		return
	}
	q := &shard.Order{Project: first.view.Project, Anchor: first.place.Ordinal, Currency: 840, Amount: int64(w.c.Intn(3) * 250),
		Customer: w.customerOf(first.view.Project)}
	var tail []byte
	if w.c.Intn(2) == 0 {
		tail = journal.AppendDetail(nil, journal.TagOrderSource, fmt.Appendf(nil, "order-%d", w.c.Intn(5)))
	}
	if w.c.Intn(3) > 0 {
		tail = journal.AppendDetail(tail, journal.TagOrderStatus, []byte("CREATED"))
	}
	for c, more := first, w.c.Intn(4); ; more-- {
		if c.shard == first.shard && c.view.Project == q.Project &&
			!slices.ContainsFunc(q.Parts, func(p shard.Part) bool { return p.Slot == c.place.Slot && p.Ordinal == c.place.Ordinal }) {
			part := shard.Part{Slot: c.place.Slot, Ordinal: c.place.Ordinal, Campaign: c.view.Campaign, Applied: int64(w.c.Intn(50)), Details: tail}
			if c.view.IsGift {
				part.Applied, part.GiftMax, part.Gift = 0, 90, min(90, c.view.Balance)
				q.Currency = c.view.Currency
			}
			if c.view.Holder != (coupon.ID{}) {
				q.Customer = c.view.Holder
			}
			q.Parts = append(q.Parts, part)
		}
		if more == 0 {
			break
		}
		if c, ok = w.look(); !ok {
			return
		}
	}
	r := w.apply(first.shard, shard.AppendOrder(w.header(journal.KindOrder, first.place.Slot), q))
	if r.Outcome != coupon.OK {
		return
	}
	var rec journal.Record
	w.shards[first.shard].Event(r.ID, &rec)
	if rec.Kind == journal.KindRedeem {
		w.reds = append(w.reds, r.ID)
		return
	}
	w.orders = append(w.orders, r.ID)
	w.reds = journal.Children(w.reds, &rec)
}

// takeBack gives back a whole order, or the first redemption that is left of it.
func (w *world) takeBack() {
	id, ok := pick(w, w.orders)
	if !ok {
		return
	}
	var rec journal.Record
	i := w.shardOf(id.Slot)
	w.shards[i].Event(id, &rec)
	q := &shard.Reversal{Parent: id, Project: rec.Project}
	for _, red := range journal.Children(nil, &rec) {
		one := shard.Rollback{Redemption: red, Project: rec.Project, Amount: shard.RollbackAll}
		q.Children = append(q.Children, one)
	}
	if w.c.Intn(2) == 0 {
		w.apply(i, shard.AppendReversal(w.header(journal.KindOrderRollback, id.Slot), q))
		return
	}
	for k := range q.Children {
		if r := w.apply(i, shard.AppendRollback(w.header(journal.KindRollback, q.Children[k].Redemption.Slot), &q.Children[k])); r.Outcome == coupon.OK {
			return
		}
	}
}
