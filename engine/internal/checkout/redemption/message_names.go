package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// NameOfCode returns the canonical name of a code: its ID, if it exists.
func (svc *Service) NameOfCode(c *core.Call, ref string) (string, error) {
	var l shard.Look
	r := svc.domain.ResolveText(domain.ProjectOf(c, svc.core.Catalog.View()), ref, nil)
	if err := r.Lookup(&l); err != nil || !l.View.Found {
		return ref, domain.WireError(c, err)
	}
	return svc.domain.VoucherID(l.View.Slot, l.View.Ordinal), nil
}

// OrderAndCodes returns an order's name and its codes' IDs. ref is its ID, source ID or a redemption ID.
func (svc *Service) OrderAndCodes(ctx context.Context, c *core.Call, ref string) (order string, codes []string, err error) {
	o := new(orderstate.ShopOrder)
	if id, ok := svc.core.Secret.ParseID(coupon.PrefixRedemption, ref); ok {
		if id, err = svc.CurrentID(ctx, c, id); err != nil {
			return "", nil, err
		}
		g := svc.core.ShardOf(id.Slot)
		s, err := orderstate.SaleOf(g, id, c.Caller.Project)
		if s == nil || err != nil {
			return "", nil, domain.WireError(c, err)
		}
		o.Name, o.Redemptions = s.Parent.OrderName(), []orderstate.RedeemedOn{{Group: g, Rec: *s.Parent}}
		if ref = ""; s.HasOrder {
			ref = svc.core.Secret.FormatID(coupon.PrefixOrder, s.Parent.OrderID())
		}
	}
	if ref != "" {
		if o, err = svc.orderState.FindOrder(ctx, c, domain.ProjectOf(c, svc.core.Catalog.View()), ref); err != nil {
			return "", nil, err
		}
	}
	err = o.EachCode(func(red *journal.Record, _ int64, _ bool) error {
		codes = append(codes, svc.domain.VoucherID(red.ID.Slot, red.Ordinal))
		return nil
	})
	return string(o.Name), codes, domain.WireError(c, err)
}
