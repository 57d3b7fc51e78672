package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// createCustomers creates the batch's new customers, one proposal per shard, before any item is
// proposed. Creating a customer inline would force a retry of their next item and so reorder the
// batch.
//
// Failures are left for the items to report.
func (b *batch) createCustomers(ctx context.Context) {
	seen := map[coupon.Hash]bool{}
	for _, g := range b.e.core.Shards {
		var cmds [][]byte
		var of []*CustomerRef
		for i := range b.items {
			it := &b.items[i]
			if !it.ready || it.r.ev == nil || !it.r.customer.needsOwnCommand(it.r.group, it.r.ev.hasMetadataStrings()) || it.r.customer.group != g || seen[it.r.customer.Source] {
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
				r.ID, r.Requested, r.Create = replies[i].Customer, nil, nil
			}
		}
	}
}

// needsOwnCommand reports whether the customer must be created separately: they belong to another
// shard, have a profile that another item may also carry, or their key is needed to encrypt the
// item.
func (r *CustomerRef) needsOwnCommand(code *core.ShardGroup, hasTexts bool) bool {
	if r.anonymous && r.group == code {
		return false // no other item can name this customer
	}
	if r.Requested == nil || r.ID != (coupon.ID{}) || r.name.ID != (coupon.ID{}) {
		return false
	}
	_, known := r.group.State.CustomerBySource(r.Source)
	return !known && (r.group != code || r.Requested.HasProfile() || hasTexts)
}

// createCommand returns the command that creates the item's customer, or nil.
func (it *batchItem) createCommand() []byte {
	r := it.r
	who := r.E.resolveIdentity(coupon.ID{}, r.customer.Names(nil, r.C, r.E))
	if who.id != (coupon.ID{}) || r.E.core.CheckWritable(r.C) != nil || r.customer.NewCustomer(r.C, who.names()) != nil {
		return nil
	}
	r.customer.Create.Fresh = true
	h := r.E.core.Header(r.C, shard.KindCustomer, r.customer.Source.Slot(), core.Identity{}, r.E.core.Catalog.View().Index())
	return shard.AppendCustomer(core.StartCommand(&h), r.customer.Create)
}
