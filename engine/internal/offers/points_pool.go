package offers

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
)

// A merged customer may own several cards of one program, whose points are pooled. A card draws on
// the others just before it needs them. The merge itself moves nothing, so each card keeps working
// and receives its own refunds and pending points.

// pooledPoints lists the cards that a code draws points from.
type pooledPoints struct {
	from []shard.CodePlace
	free int64 // required available balance; see shard.Transfer
}

// loadPooledPoints adds pooled points to the loaded balances without moving them.
func (ld *loader) loadPooledPoints(ctx context.Context) error {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		v := &p.Look.View
		if p.pooled = nil; !v.InPoints() || !p.exists || p.previous != nil {
			continue
		}
		if err := ld.priceByTier(p); err != nil {
			return err
		}
		missing := p.points() - (v.Balance - v.ReservedBalance)
		if missing <= 0 {
			continue
		}
		from, spare, err := ld.E.otherCards(ctx, ld.C, v, ld.Codes)
		if err != nil {
			return err
		}
		if spare < missing+v.Debt {
			continue
		}
		if !ld.readOnly {
			if can, err := ld.E.canTransfer(ctx, ld.C); !can {
				return err
			}
		}
		p.pooled = &pooledPoints{from, p.points() - v.OwnReservedBalance}
		v.Balance += missing
	}
	return nil
}

// transferPooledPoints moves the points that the chosen codes need. If they are spent concurrently, the
// shard declines the redemption.
func (co *checkout) transferPooledPoints(ctx context.Context) error {
	for _, p := range co.ev.chosen {
		if p.pooled != nil {
			if err := co.E.transfer(ctx, co.C, &p.Look.View, p.pooled); err != nil {
				return err
			}
		}
	}
	return nil
}

// PooledPoints returns the points available through a card.
func (svc *Offers) PooledPoints(ctx context.Context, c *core.Call, card *shard.CodeView) (int64, error) {
	_, spare, err := svc.otherCards(ctx, c, card, nil)
	return card.Balance - card.ReservedBalance + spare, err
}

// GatherPoints transfers points from the owner's other cards until card has free available or they
// are empty.
func (svc *Offers) GatherPoints(ctx context.Context, c *core.Call, card *shard.CodeView, free int64) error {
	from, spare, err := svc.otherCards(ctx, c, card, nil)
	if err != nil || spare == 0 {
		return err
	}
	if can, err := svc.canTransfer(ctx, c); !can {
		return err
	}
	return svc.transfer(ctx, c, card, &pooledPoints{from, free})
}

// otherCards returns the owner's other cards in the program and their spare points, excluding cards
// in the request.
func (svc *Offers) otherCards(ctx context.Context, c *core.Call, card *shard.CodeView, named []redeemable) (from []shard.CodePlace, spare int64, err error) {
	if card.Campaign == 0 || card.Holder == (coupon.ID{}) || card.Holder == unassignedOwner {
		return nil, 0, nil
	}
	persons := svc.core.ShardOf(card.Holder.Slot).State.Persons(svc.CanonicalCustomerID(card.Holder))
	if len(persons) < 2 {
		return nil, 0, nil
	}
	if err := svc.AwaitViews(ctx); err != nil {
		return nil, 0, ViewError(c, err)
	}
	project, g := svc.core.Catalog.View().Project(card.Project), svc.core.ShardOf(card.Slot)
	for _, person := range persons {
		page, err := svc.Views.Codes(views.CodeQuery{Project: card.Project, Campaign: card.Campaign, Holder: person, Limit: LedgerScanMax})
		if err != nil {
			return nil, 0, ViewError(c, err)
		}
		for _, ref := range page.Codes {
			var l shard.Look
			svc.LookupRef(project, ref, &l)
			place := shard.CodePlace{Slot: ref.Slot, Ordinal: ref.Ordinal}
			some := l.View.Spare(max(l.Now, svc.core.Clock.UnixMilli()))
			isOther := l.View.ID != card.ID && !slices.ContainsFunc(named, func(p redeemable) bool { return p.Look.View.ID == l.View.ID })
			if some > 0 && isOther && svc.core.ShardOf(ref.Slot) == g && !slices.Contains(from, place) {
				from, spare = append(from, place), min(spare+some, coupon.AmountMax)
			}
		}
	}
	return from, spare, nil
}

// canTransfer is false, and points are not pooled, while the cluster has older nodes.
func (svc *Offers) canTransfer(ctx context.Context, c *core.Call) (bool, error) {
	switch err := svc.core.VersionFor(ctx, shard.TransferVersion); {
	case errors.Is(err, core.ErrOlderNodes):
		return false, nil
	case err != nil:
		return false, core.Replication(c, err)
	}
	return true, nil
}

func (svc *Offers) transfer(ctx context.Context, c *core.Call, card *shard.CodeView, lent *pooledPoints) error {
	q := shard.Transfer{Project: card.Project, Ordinal: card.Ordinal, Free: lent.free}
	for _, from := range lent.from {
		q.FromSlot, q.FromOrdinal = from.Slot, from.Ordinal
		reply, err := svc.ProposeChange(ctx, c, svc.core.ShardOf(card.Slot), nil, func(index uint64) []byte {
			return shard.AppendTransfer(svc.core.Command(c, shard.KindTransfer, card.Slot, core.Identity{}, index), &q)
		})
		switch {
		case err != nil:
			return err
		case reply.Outcome == coupon.NotFound, reply.Outcome == coupon.NotTheHolder: // a card changed concurrently
		case reply.Outcome != coupon.OK:
			return core.Declined(c, reply.Outcome, "")
		}
	}
	return nil
}
