package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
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
		var of []*customers.CustomerRef
		for i := range b.items {
			it := &b.items[i]
			if !it.ready || it.r.result == nil || !it.r.Customer.NeedsOwnCommand(it.r.Group, it.r.hasMetadataStrings()) || it.r.Customer.Group != g || seen[it.r.Customer.Source] {
				continue
			}
			seen[it.r.Customer.Source] = true
			if cmd := it.createCommand(); cmd != nil {
				cmds = append(cmds, cmd)
				of = append(of, &it.r.Customer)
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

// createCommand returns the command that creates the item's customer, or nil.
func (it *batchItem) createCommand() []byte {
	r := it.r
	match := r.Service.domain.ResolveIdentity(coupon.ID{}, r.Customer.Names(nil, r.Call, r.Service.customers))
	if match.ID != (coupon.ID{}) || r.Service.core.CheckWritable(r.Call) != nil || r.Customer.NewCustomer(r.Call, match.Names()) != nil {
		return nil
	}
	r.Customer.Create.Fresh = true
	h := r.Service.core.Header(r.Call, journal.KindCustomer, r.Customer.Source.Slot(), core.Identity{}, r.Service.core.Catalog.View().Index())
	return shard.AppendCustomer(core.StartCommand(&h), r.Customer.Create)
}
