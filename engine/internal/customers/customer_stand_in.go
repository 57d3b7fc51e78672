package customers

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A restored server records the resent order of an erased customer for a stand-in: a customer without
// a profile, who is erased before the response. Unlike an anonymous order, it then passes per-customer
// limits and loses its metadata strings, as the original did (docs/adr/0096).

// OrderKeys returns the orderKey of the sales on one page of a customer's timeline, for the erasure list.
func (svc *Service) OrderKeys(ctx context.Context, timeline views.ListQuery) (keys []coupon.Hash, info views.PageInfo, err error) {
	if err := svc.AwaitViews(ctx); err != nil {
		return nil, info, err
	}

	page, err := svc.domain.Views.List(timeline)
	if err != nil {
		return nil, info, err
	}

	for _, ref := range page.Refs {
		var rec journal.Record
		if found, err := readRequest(svc.core.Shards[ref.Shard], ref.Seq, &rec); !found {
			return nil, info, domain.HistoryError(new(core.Call), err)
		}

		if number := string(journal.DetailOf(rec.Details, journal.TagOrderSource)); !wire.Unnamed(number) {
			keys = append(keys, svc.core.OrderKey(rec.Project, number))
		} else if isRedemption := rec.Kind == journal.KindRedeem || rec.Kind == journal.KindOrder; isRedemption && !rec.Key.IsZero() {
			keys = append(keys, rec.Key)
		}
	}

	return keys, page.PageInfo, nil
}

// readRequest reads a record, or the parent of a child redemption, which has the key of their request.
func readRequest(g *core.ShardGroup, seq uint64, rec *journal.Record) (bool, error) {
	found, err := domain.Record(g, seq, rec)
	if isChild := found && rec.Kind == journal.KindRedeem && rec.Flags&journal.RecordChild != 0; isChild {
		return domain.Event(g, rec.Ref, rec)
	}

	return found, err
}

// orderKey identifies a request's order on the erasure list: by its number, or else by the idempotency key
// of its redemption.
func (svc *Service) orderKey(c *core.Call, number string) coupon.Hash {
	if wire.Unnamed(number) {
		return svc.core.KeyHash(c.Caller.Project, core.OpRedeem, c.Key)
	}

	return svc.core.OrderKey(c.Caller.Project, number)
}

// NeedsStandIn reports whether an order is that of a customer who was erased before a restore, or since its quote.
func (svc *Service) NeedsStandIn(c *core.Call, order string) bool {
	return c.BuyerIsErased || svc.node.HasErasedOrders() && svc.node.IsOrderOfErased(svc.orderKey(c, order))
}

// IdentifyBuyer is IdentifyCustomer for a request that writes an order. If NeedsStandIn is true, the
// request must end with EraseStandIn.
func (svc *Service) IdentifyBuyer(c *core.Call, p *catalog.Project, requested *wire.Customer, order string) (CustomerRef, error) {
	named, err := svc.IdentifyCustomer(c, p, requested)
	if err != nil || named.Mark().IsZero() || !svc.NeedsStandIn(c, order) {
		return named, err
	}

	standIn := svc.standIn(c, p, order)
	standIn.Profile = named.Mark() // the request keeps its fingerprint

	return standIn, nil
}

// IdentifyOwner is IdentifyBuyer for an order write. One that names no customer also gets a stand-in if it
// may have strings to erase.
func (svc *Service) IdentifyOwner(c *core.Call, p *catalog.Project, req *wire.OrderPut, order string) (CustomerRef, error) {
	if mayHaveStrings := len(req.Metadata) > 0 || len(req.Items) > 0; mayHaveStrings && svc.NeedsStandIn(c, order) {
		return svc.standIn(c, p, order), nil
	}

	return svc.IdentifyBuyer(c, p, req.Customer, order)
}

// standIn is the same for all requests on an order, so that a retry erases one that a crash has left.
func (svc *Service) standIn(c *core.Call, p *catalog.Project, order string) CustomerRef {
	return svc.CustomerBySource(p, &wire.Customer{SourceID: fmt.Sprintf("erased-%016x", svc.orderKey(c, order).Lo)})
}

// EraseStandIn erases the stand-in of an order, if there is one. It returns the request's result, which
// it replaces if the erasure fails.
func (svc *Service) EraseStandIn(c *core.Call, order string, result error) error {
	if !svc.NeedsStandIn(c, order) {
		return result
	}

	standIn := svc.standIn(c, domain.ProjectOf(c, svc.core.Catalog.View()), order)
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
