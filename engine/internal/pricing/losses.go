package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/wire"
)

// explainLosses records why the promotions that do not apply were left out.
func (r *Result) explainLosses(tiers []*Verdict) {
	declineFollowers(r.Rules(), tiers)

	if r.Input.isQuote() && r.Input.NearMisses {
		measureNearMisses(r, tiers)
	}
}

// MatchedLines returns the lines that an item promotion could discount or require.
func (c *Cart) MatchedLines(p *Verdict) (lines []int) {
	if p.stage() != discount.StageItems {
		return nil
	}

	bid := c.Stack.Bid(p.Discount)

	for line := range c.Order.Items {
		if bid.Involves(line) {
			lines = append(lines, line)
		}
	}

	return lines
}

// WinnersOver returns the IDs of the promotions that applied in place of loser, which matches lines.
func (r *Result) WinnersOver(loser *Verdict, lines []int) (ids []string) {
	sharesLine := func(span units.Span) bool {
		_, found := slices.BinarySearch(lines, span.Line)
		return found
	}

	for i, p := range r.Applied {
		won := false

		switch loser.Selection.Lost {
		case wire.LostBetterTier:
			won = p.Campaign == loser.Campaign
		case wire.LostExcluded:
			won = p.IsAutomatic()
		case wire.LostOutbid:
			won = p.IsAutomatic() && p.isSale() == loser.isSale() && slices.ContainsFunc(r.Cart.OwnSteps()[i].Involved(), sharesLine)
		}

		if won {
			ids = append(ids, p.Requested.ID)
		}
	}

	return ids
}
