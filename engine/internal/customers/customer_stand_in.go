package customers

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// A restored server records the resent order of an erased customer for a stand-in: a customer without
// a profile, who is erased before the response. Unlike an anonymous order, it then passes per-customer
// limits and loses its metadata strings, as the original did (docs/adr/0096).

// erasedOrdersMax bounds the orders of one customer ID on the erasure list. The newest are kept.
const erasedOrdersMax = 1000

// OrderKeysOf returns the keys of a customer's orders since a time, for the erasure list.
func (svc *Service) OrderKeysOf(ctx context.Context, customer coupon.ID, since int64) ([]coupon.Hash, error) {
	if err := svc.AwaitViews(ctx); err != nil {
		return nil, err
	}

	var keys []coupon.Hash

	// An erasure does not name its project.
	for _, p := range svc.core.Catalog.View().Projects() {
		query := views.ListQuery{Kind: views.Orders, Project: p.Ordinal, Customer: customer, From: since, Descending: true, Limit: erasedOrdersMax}

		page, err := svc.domain.Views.List(query)
		if err != nil {
			return nil, err
		}

		for _, ref := range page.Refs {
			var first shard.Record
			if found, err := domain.Record(svc.core.Shards[ref.Shard], ref.Seq, &first); !found {
				return nil, domain.HistoryError(new(core.Call), err)
			}

			if number := shard.DetailOf(first.Details, shard.TagOrderSource); len(number) > 0 {
				keys = append(keys, svc.core.OrderKey(p.Ordinal, string(number)))
			}
		}
	}

	return keys, nil
}

// NeedsStandIn reports whether an order is that of a customer who was erased before a restore.
func (svc *Service) NeedsStandIn(c *core.Call, order string) bool {
	return svc.node.IsOrderOfErased(c.Caller.Project, order)
}

// IdentifyBuyer is IdentifyCustomer for a request that writes an order. If NeedsStandIn is true, the
// request must end with EraseStandIn.
func (svc *Service) IdentifyBuyer(c *core.Call, p *catalog.Project, requested *wire.Customer, order string) (CustomerRef, error) {
	named, err := svc.IdentifyCustomer(c, p, requested)
	if err != nil || named.Mark().IsZero() || !svc.NeedsStandIn(c, order) {
		return named, err
	}

	standIn := svc.standIn(p, order)
	standIn.Profile = named.Mark() // the request keeps its fingerprint

	return standIn, nil
}

// IdentifyOwner is IdentifyBuyer for an order write. One that names no customer also gets a stand-in if it
// may have strings to erase.
func (svc *Service) IdentifyOwner(c *core.Call, p *catalog.Project, req *wire.OrderPut, order string) (CustomerRef, error) {
	if mayHaveStrings := len(req.Metadata) > 0 || len(req.Items) > 0; mayHaveStrings && svc.NeedsStandIn(c, order) {
		return svc.standIn(p, order), nil
	}

	return svc.IdentifyBuyer(c, p, req.Customer, order)
}

// standIn is the same for all requests on an order, so that a retry erases one that a crash has left.
func (svc *Service) standIn(p *catalog.Project, order string) CustomerRef {
	return svc.CustomerBySource(p, &wire.Customer{SourceID: fmt.Sprintf("erased-%016x", svc.core.OrderKey(p.Ordinal, order).Lo)})
}

// EraseStandIn erases the stand-in of an order, if there is one. It returns the request's result, which
// it replaces if the erasure fails.
func (svc *Service) EraseStandIn(c *core.Call, order string, result error) error {
	if !svc.NeedsStandIn(c, order) {
		return result
	}

	standIn := svc.standIn(domain.ProjectOf(c, svc.core.Catalog.View()), order)
	if standIn.ID == (coupon.ID{}) {
		return result
	}

	defer svc.node.EraseSoon()

	// The erasure must outlast a client that has gone.
	if err := svc.node.EraseAll(svc.core.Running, standIn.Shard(svc), []shard.Forget{{Project: c.Caller.Project, ID: standIn.ID}}); err != nil {
		return core.AfterCommit(c, core.Replication(c, err))
	}

	return result
}
