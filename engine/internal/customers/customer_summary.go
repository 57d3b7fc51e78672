package customers

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// customerCounts fills in a customer's summary from the views. On error the summary is marked
// unknown, since zeros would be misleading.
func (svc *Service) customerCounts(c *core.Call, id coupon.ID, out *wire.CustomerAnswer) error {
	persons := svc.core.ShardOf(id.Slot).State.Persons(id)
	for _, other := range persons {
		if other != id {
			out.MergedIDs = append(out.MergedIDs, svc.domain.CustomerID(other))
		}
	}
	n, asOf, err := svc.domain.Views.CustomerCounts(c.Caller.Project, persons...)
	if err != nil {
		out.Summary.Unknown = true
		return err
	}
	if err := svc.sumPoints(c, persons, out); err != nil {
		out.Summary.Unknown = true
		return err
	}
	out.Summary.AsOf = wire.Time(asOf)
	r := &out.Summary.Redemptions
	r.TotalRedeemed, r.TotalSucceeded = n.Redemptions, n.Redemptions
	r.TotalRolledBack, r.TotalRollbackSucceeded = n.RolledBack, n.Rollbacks
	home := domain.ProjectOf(c, svc.core.Catalog.View()).Currency
	r.Gift.RedeemedAmount = n.Gift - n.GiftBack
	var others []wire.CurrencyAmount
	for _, currency := range slices.Sorted(maps.Keys(n.Gifts)) {
		switch name, amount := money.Currency(currency).String(), n.Gifts[currency]; {
		case name == home:
			r.Gift.RedeemedAmount += amount
		case amount != 0:
			others = append(others, wire.CurrencyAmount{Currency: name, RedeemedAmount: amount})
		}
	}
	r.Gift.Others = wire.ListOrNil(others)
	if orders := n.Orders - n.OrdersBack; orders > 0 {
		amount, others := n.Order-n.OrderBack, n.Foreign-n.ForeignBack
		out.Summary.Orders = wire.CustomerOrders{TotalAmount: amount, TotalCount: orders, AverageAmount: amount / max(orders-others, 1),
			LastOrderAmount: n.LastOrder, LastOrderDate: wire.Time(n.LastOrderDate), Others: others}
	}
	return nil
}

// HeldCardsMax bounds the codes scanned for a customer's points.
const HeldCardsMax = 1000

// sumPoints totals a customer's current loyalty cards.
func (svc *Service) sumPoints(c *core.Call, persons []coupon.ID, out *wire.CustomerAnswer) error {
	v := svc.core.Catalog.View()
	p, all, programs := domain.ProjectOf(c, v), &out.Summary.Redemptions.LoyaltyCard, map[string]wire.ProgramPoints{}
	for _, person := range persons {
		page, err := svc.domain.Views.Codes(views.CodeQuery{Project: p.Ordinal, Holder: person, Limit: HeldCardsMax})
		if err != nil {
			return err
		}
		for _, ref := range page.Codes {
			var l shard.Look
			if err := svc.domain.LookupRef(p, ref, &l); err != nil {
				return err
			}
			if l.View.Found && l.View.InPoints() && !svc.domain.IsDeleted(&l.View) {
				all.PointsToGo += l.View.Balance
				all.RedeemedPoints += l.View.Issued - l.View.Balance
				if err := svc.addProgram(c, v, &l.View, programs); err != nil {
					return err
				}
			}
		}
	}
	out.Loyalty.Points, out.Loyalty.Programs = all.PointsToGo, &programs
	return nil
}

// addProgram adds a card to its program's totals. The first card with a tier sets the tier.
func (svc *Service) addProgram(c *core.Call, v catalog.View, card *tables.CodeView, programs map[string]wire.ProgramPoints) error {
	program := v.Campaign(card.Campaign)
	if program == nil {
		return nil
	}
	tier, err := svc.domain.TierOfCard(c, v, card, nil)
	entry := programs[program.Name]
	if entry.Points += card.Balance; tier != nil && entry.LoyaltyTier == "" {
		entry.LoyaltyTier = tier.ID
	}
	programs[program.Name] = entry
	return err
}

// AwaitViews waits until the views have caught up with the journals.
func (svc *Service) AwaitViews(ctx context.Context) error {
	for _, g := range svc.core.Shards {
		if err := svc.domain.Views.WaitFor(ctx, g.Index, g.State.LastSeq()); err != nil {
			return err
		}
	}
	return nil
}

// customerWithSummary is readCustomer with a mandatory summary. It waits if the views are being built.
func (svc *Service) customerWithSummary(ctx context.Context, c *core.Call, id coupon.ID) (*wire.CustomerAnswer, error) {
	out, uncounted, err := svc.readCustomer(c, id)
	if errors.Is(uncounted, views.ErrNotReady) {
		if err := svc.AwaitViews(ctx); err != nil {
			return nil, domain.ViewError(c, err)
		}
		out, uncounted, err = svc.readCustomer(c, id)
	}
	if err == nil && uncounted != nil {
		return nil, domain.ViewError(c, uncounted)
	}
	return out, err
}
