package qualification

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// nearMisses lists the offers that a larger order would get.
func (q *Qualification) nearMisses() (out []wire.NearRedeemable) {
	var nearest []qualified
	for _, candidate := range q.found {
		if candidate.missingAmount > 0 {
			nearest = append(nearest, candidate)
		}
	}
	slices.SortStableFunc(nearest, func(a, b qualified) int { return cmp.Compare(a.missingAmount, b.missingAmount) })
	for _, candidate := range nearest[:min(len(nearest), nearMax)] {
		shown := q.describe(candidate.Offer)
		near := wire.NearRedeemable{ID: shown.ID, Object: shown.Object, Name: shown.Name, Banner: shown.Banner, CampaignID: shown.CampaignID,
			MissingAmount: candidate.missingAmount, Message: q.Last.Cart.Currency.Decimal(candidate.missingAmount) + " more"}
		if candidate.tier != nil {
			if t, ok := q.svc.domain.Tiers.Of(candidate.tier); ok {
				near.Discount = t.CompiledDiscount.Shown()
			}
		} else if d, ok := q.svc.domain.Discounts.Of(q.View.Campaign(candidate.Campaign), new(tables.CodeView)); ok {
			near.Discount = d.Shown()
		}
		out = append(out, near)
	}
	return out
}

// findUnmatchedNearMisses adds the nearest misses among the offers that are not candidates, because
// their discount matches no line.
func (q *Qualification) findUnmatchedNearMisses(ctx context.Context, candidates []Offer) error {
	index := q.Index()
	if !q.SelectsByLines() || len(index.Ladders()) == 0 {
		return nil
	}

	isCandidate := make(map[string]bool, len(candidates))
	for i := range candidates {
		isCandidate[candidates[i].ID()] = true
	}

	for _, ladder := range index.Ladders() {
		if !slices.Contains(q.kinds(), ladder.Kind) {
			continue
		}

		if err := (ladderSearch{q, index, ladder, isCandidate}).run(ctx); err != nil {
			return err
		}
	}

	return nil
}

// ladderSearch finds up to nearMax near misses on one ladder.
type ladderSearch struct {
	q           *Qualification
	index       *offerindex.Index
	ladder      offerindex.Ladder
	isCandidate map[string]bool // by ID; these are evaluated anyway
}

func (s ladderSearch) run(ctx context.Context) error {
	amount, known, err := s.orderAmount(ctx)
	if err != nil || !known {
		return err
	}

	enough := len(s.q.found) + nearMax

	for entry := range s.index.Above(s.ladder, amount) {
		offer := s.offerOf(entry)
		if offer == nil {
			continue
		}

		ev, err := s.q.Try(ctx, offer)
		if err != nil {
			return err
		}

		if missing := ev.MissingAmount(); missing > 0 {
			s.q.found = append(s.q.found, qualified{Offer: offer, missingAmount: missing})
		}

		if len(s.q.found) == enough {
			break
		}
	}

	return nil
}

// orderAmount evaluates one offer to learn the amount that all of them test.
func (s ladderSearch) orderAmount(ctx context.Context) (amount int64, known bool, err error) {
	var offer *Offer
	for entry := range s.index.Above(s.ladder, 0) {
		if offer = s.offerOf(entry); offer != nil {
			break
		}
	}

	if offer == nil {
		return 0, false, nil
	}

	ev, err := s.q.Try(ctx, offer)
	if err != nil {
		return 0, false, err
	}

	amount, known = ev.testedAmount(s.ladder.Basis)

	return amount, known, nil
}

// offerOf returns nil for an entry that the search skips.
func (s ladderSearch) offerOf(entry *offerindex.Entry) *Offer {
	offer := s.q.offerOfEntry(entry)
	if s.isCandidate[offer.ID()] || !s.q.considers(&offer) {
		return nil
	}

	return &offer
}
