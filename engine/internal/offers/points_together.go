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

// A customer who was merged of several may have several cards of one program. Their points count together: a card that
// lacks some takes them from the others, just before they are needed. A merge itself moves none. So each card goes on
// working, and refunds and pending points come to the card that they belong to.

// lentPoints are the other cards whose points a code of a request counts on.
type lentPoints struct {
	from []shard.CodePlace
	free int64 // what the card has to have, as shard.Transfer says it
}

// lendPoints has the loyalty cards of the request evaluated with the points that they can get. None move yet.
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

// bringPoints moves what the codes that are going to be used have counted on. If somebody spends it meanwhile, the shard
// refuses the redemption.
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

// PointsTogether is how many points can be spent with a card.
func (e *Offers) PointsTogether(ctx context.Context, c *core.Call, card *shard.CodeView) (int64, error) {
	_, spare, err := e.otherCards(ctx, c, card, nil)
	return card.Balance - card.ReservedBalance + spare, err
}

// GatherPoints brings points to a card from the others of its holder, until it has as many free, or they have none.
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

// otherCards finds the cards of a merged customer in the program of one of them, and how many points they can give.
// Cards that a request has named spend their points themselves.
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

// canTransfer is false while a cluster has older nodes. Until then each card has its own points.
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
		case reply.Outcome == coupon.NotFound, reply.Outcome == coupon.NotTheHolder: // a card has gone since the look
		case reply.Outcome != coupon.OK:
			return core.Refused(c, reply.Outcome, "")
		}
	}
	return nil
}
