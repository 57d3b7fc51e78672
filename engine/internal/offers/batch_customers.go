package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// createCustomers makes the customers known whom the items bring along, in one step
// for each shard and before any item is proposed. A creation inside an item's own
// command would have the shard ask for another look at the next item of the same
// customer, and that item would come after those behind it.
//
// What cannot be done here is left to the items, which say what is wrong.
func (b *batch) createCustomers(ctx context.Context) {
	seen := map[coupon.Hash]bool{}
	for _, g := range b.e.core.Shards {
		var cmds [][]byte
		var of []*CustomerRef
		for i := range b.items {
			it := &b.items[i]
			if !it.ready || it.r.ev == nil || !it.r.customer.createdApart(it.r.group, it.r.ev.hasTexts()) || it.r.customer.group != g || seen[it.r.customer.Source] {
				continue
			}
			seen[it.r.customer.Source] = true
			if cmd := it.createCommand(); cmd != nil {
				cmds = append(cmds, cmd)
				of = append(of, &it.r.customer)
			}
		}
		if len(cmds) == 0 {
			continue
		}
		replies := make([]shard.Reply, len(cmds))
		if _, err := b.e.core.ProposeAll(ctx, g, cmds, replies); err != nil {
			continue
		}
		for i, r := range of {
			if replies[i].Outcome == coupon.OK {
				r.ID, r.Said, r.Create = replies[i].Customer, nil, nil
			}
		}
	}
}

// createdApart reports that a customer is to be created in a command of its own: one of
// another shard than the code's, or one with a profile whom another item may bring
// too, or whose key encrypts what the item says.
func (r *CustomerRef) createdApart(code *core.ShardGroup, hasTexts bool) bool {
	if r.nameless && r.group == code {
		return false // no other item brings the same one
	}
	if r.Said == nil || r.ID != (coupon.ID{}) || r.name.ID != (coupon.ID{}) {
		return false
	}
	_, known := r.group.State.CustomerBySource(r.Source)
	return !known && (r.group != code || r.Said.HasProfile() || hasTexts)
}

// createCommand is the command by which the item's customer is created, or nil.
func (it *batchItem) createCommand() []byte {
	r := it.r
	who := r.E.recognise(coupon.ID{}, r.customer.Names(nil, r.C, r.E))
	if who.id != (coupon.ID{}) || r.E.core.MayChange(r.C) != nil || r.customer.NewCustomer(r.C, who.names()) != nil {
		return nil
	}
	r.customer.Create.Fresh = true
	h := r.E.core.Header(r.C, shard.KindCustomer, r.customer.Source.Slot(), core.Identity{}, r.E.core.Catalog.View().Index())
	return shard.AppendCustomer(core.StartCommand(&h), r.customer.Create)
}
