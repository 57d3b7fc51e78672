package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// loadPooledPoints adds pooled points to the loaded balances without moving them.
func (ld *loader) loadPooledPoints(ctx context.Context) error {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		v := &p.Look.View
		if p.pooled = nil; !v.InPoints() || !p.Exists || p.Held != nil {
			continue
		}
		if err := ld.requireBarrier(); err != nil {
			return err
		}
		if err := ld.priceByTier(ctx, p); err != nil {
			return err
		}
		if ld.buysInPortal(p) && !isSoldInPortal(p) {
			p.Reward = nil
			continue
		}
		missing := p.Points() - (v.Balance - v.ReservedBalance)
		if missing <= 0 {
			continue
		}
		from, spare, err := ld.Service.otherCards(ctx, ld.Call, v, ld.Codes)
		if err != nil {
			return err
		}
		if spare < missing+v.Debt {
			continue
		}
		p.pooled = &domain.PooledPoints{From: from, Free: p.Points() - v.OwnReservedBalance}
		v.Balance += missing

		if p.Reward != nil {
			p.Reward.ByBalance = false // the transfer will change the card's version
		}
	}

	return nil
}

// transferPooledPoints moves the points that the chosen codes need. If they are spent concurrently, the
// shard declines the redemption.
func (co *checkout) transferPooledPoints(ctx context.Context) error {
	for _, p := range co.result.Applied {
		if pooled := co.Codes[p.Index].pooled; pooled != nil {
			if err := co.requireBarrier(); err != nil {
				return err
			}
			if err := co.Service.domain.Transfer(ctx, co.Call, &p.Look.View, pooled); err != nil {
				return err
			}
		}
	}
	return nil
}

// PooledPoints returns the points available through a card.
func (svc *Service) PooledPoints(ctx context.Context, c *core.Call, card *tables.CodeView) (int64, error) {
	_, spare, err := svc.otherCards(ctx, c, card, nil)
	return card.Balance - card.ReservedBalance + spare, err
}

// GatherPoints transfers points from the owner's other cards until card has free available or they
// are empty.
func (svc *Service) GatherPoints(ctx context.Context, c *core.Call, card *tables.CodeView, free int64) error {
	from, spare, err := svc.otherCards(ctx, c, card, nil)
	if err != nil || spare == 0 {
		return err
	}
	return svc.domain.Transfer(ctx, c, card, &domain.PooledPoints{From: from, Free: free})
}

// otherCards returns the owner's other cards in the program and their spare points, excluding cards
// in the request.
func (svc *Service) otherCards(ctx context.Context, c *core.Call, card *tables.CodeView, named []loadedCode) (from []journal.CodePlace, spare int64, err error) {
	if card.Campaign == 0 || card.Holder == (coupon.ID{}) || card.Holder == unassignedOwner {
		return nil, 0, nil
	}
	persons := svc.core.ShardOf(card.Holder.Slot).State.Persons(svc.domain.CanonicalCustomerID(card.Holder))
	if len(persons) < 2 {
		return nil, 0, nil
	}
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, 0, domain.ViewError(c, err)
	}
	project, g := svc.core.Catalog.View().Project(card.Project), svc.core.ShardOf(card.Slot)
	for _, person := range persons {
		page, err := svc.domain.Views.Codes(views.CodeQuery{Project: card.Project, Campaign: card.Campaign, Holder: person, Limit: domain.LedgerScanMax})
		if err != nil {
			return nil, 0, domain.ViewError(c, err)
		}
		for _, ref := range page.Codes {
			var l shard.Look
			if err := svc.domain.LookupRef(project, ref, &l); err != nil {
				return nil, 0, core.AsWire(c, err)
			}
			place := journal.CodePlace{Slot: ref.Slot, Ordinal: ref.Ordinal}
			some := l.View.Spare(max(l.Now, svc.core.Clock.UnixMilli()))
			isOther := l.View.ID != card.ID && !slices.ContainsFunc(named, func(p loadedCode) bool { return p.Look.View.ID == l.View.ID })
			if some > 0 && isOther && svc.core.ShardOf(ref.Slot) == g && !slices.Contains(from, place) {
				from, spare = append(from, place), min(spare+some, money.AmountMax)
			}
		}
	}
	return from, spare, nil
}
