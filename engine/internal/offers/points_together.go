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

// lentPoints lists the cards that a code draws points from.
type lentPoints struct {
	from []shard.CodePlace
	free int64 // required available balance; see shard.Transfer
}

// lendPoints adds pooled points to the loaded balances without moving them.
func (ld *loader) lendPoints(ctx context.Context) error {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		v := &p.Look.View
		if p.lent = nil; !v.InPoints() || !p.there || p.was != nil {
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
		p.lent = &lentPoints{from, p.points() - v.OwnReservedBalance}
		v.Balance += missing
	}
	return nil
}

// bringPoints moves the points that the chosen codes need. If they are spent concurrently, the
// shard declines the redemption.
func (co *checkout) bringPoints(ctx context.Context) error {
	for _, p := range co.ev.chosen {
		if p.lent != nil {
			if err := co.E.transfer(ctx, co.C, &p.Look.View, p.lent); err != nil {
				return err
			}
		}
	}
	return nil
}

// PointsTogether returns the points available through a card.
func (e *Offers) PointsTogether(ctx context.Context, c *core.Call, card *shard.CodeView) (int64, error) {
	_, spare, err := e.otherCards(ctx, c, card, nil)
	return card.Balance - card.ReservedBalance + spare, err
}

// GatherPoints transfers points from the owner's other cards until card has free available or they
// are empty.
func (e *Offers) GatherPoints(ctx context.Context, c *core.Call, card *shard.CodeView, free int64) error {
	from, spare, err := e.otherCards(ctx, c, card, nil)
	if err != nil || spare == 0 {
		return err
	}
	if can, err := e.canTransfer(ctx, c); !can {
		return err
	}
	return e.transfer(ctx, c, card, &lentPoints{from, free})
}

// otherCards returns the owner's other cards in the program and their spare points, excluding cards
// in the request.
func (e *Offers) otherCards(ctx context.Context, c *core.Call, card *shard.CodeView, named []redeemable) (from []shard.CodePlace, spare int64, err error) {
	if card.Campaign == 0 || card.Holder == (coupon.ID{}) || card.Holder == nobody {
		return nil, 0, nil
	}
	persons := e.core.ShardOf(card.Holder.Slot).State.Persons(e.LeadingID(card.Holder))
	if len(persons) < 2 {
		return nil, 0, nil
	}
	if err := e.AwaitViews(ctx); err != nil {
		return nil, 0, ViewError(c, err)
	}
	project, g := e.core.Catalog.View().Project(card.Project), e.core.ShardOf(card.Slot)
	for _, person := range persons {
		page, err := e.Views.Codes(views.CodeQuery{Project: card.Project, Campaign: card.Campaign, Holder: person, Limit: LedgerLookMax})
		if err != nil {
			return nil, 0, ViewError(c, err)
		}
		for _, ref := range page.Codes {
			var l shard.Look
			e.LookAt(project, ref, &l)
			place := shard.CodePlace{Slot: ref.Slot, Ordinal: ref.Ordinal}
			some := l.View.Spare(max(l.Now, e.core.Clock.UnixMilli()))
			isOther := l.View.ID != card.ID && !slices.ContainsFunc(named, func(p redeemable) bool { return p.Look.View.ID == l.View.ID })
			if some > 0 && isOther && e.core.ShardOf(ref.Slot) == g && !slices.Contains(from, place) {
				from, spare = append(from, place), min(spare+some, coupon.AmountMax)
			}
		}
	}
	return from, spare, nil
}

// canTransfer is false, and points are not pooled, while the cluster has older nodes.
func (e *Offers) canTransfer(ctx context.Context, c *core.Call) (bool, error) {
	switch err := e.core.VersionFor(ctx, shard.TransferVersion); {
	case errors.Is(err, core.ErrOlderNodes):
		return false, nil
	case err != nil:
		return false, core.Replication(c, err)
	}
	return true, nil
}

func (e *Offers) transfer(ctx context.Context, c *core.Call, card *shard.CodeView, lent *lentPoints) error {
	q := shard.Transfer{Project: card.Project, Ordinal: card.Ordinal, Free: lent.free}
	for _, from := range lent.from {
		q.FromSlot, q.FromOrdinal = from.Slot, from.Ordinal
		reply, err := e.ProposeChange(ctx, c, e.core.ShardOf(card.Slot), nil, func(index uint64) []byte {
			return shard.AppendTransfer(e.core.Command(c, shard.KindTransfer, card.Slot, core.Identity{}, index), &q)
		})
		switch {
		case err != nil:
			return err
		case reply.Outcome == coupon.NotFound, reply.Outcome == coupon.NotTheHolder: // a card changed concurrently
		case reply.Outcome != coupon.OK:
			return core.Refused(c, reply.Outcome, "")
		}
	}
	return nil
}
