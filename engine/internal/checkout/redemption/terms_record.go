package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// recordTerms encodes the terms that the command stores, in its record or its quote.
func (co *checkout) recordTerms() {
	ev := co.result

	storesPrice := !co.readOnly && (!co.quote || co.storesQuote())
	storesNewOrderPrice := storesPrice && ev.Cart.HasOrder && !ev.FollowsQuote

	if storesNewOrderPrice && ev.Applies() {
		ev.RecordTerms(co.loadSiblings, co.Service.core.Features().Has(feature.ConfinedRows))
	}
}

// loadSiblings loads the other tiers of the automatic campaigns whose tier the request names, as an
// offline sale does.
func (co *checkout) loadSiblings() (siblings []*pricing.Offer) {
	ev := co.result

	var campaigns, redeemed []uint32

	for _, p := range ev.Applied {
		if p.TierDocument == nil || p.Selection != nil {
			continue
		}

		redeemed = append(redeemed, p.TierDocument.Ordinal)

		if p.Held == nil && p.Campaign.Automatic {
			campaigns = append(campaigns, p.Campaign.Ordinal)
		}
	}

	if len(campaigns) == 0 {
		return nil
	}

	query := offerindex.Query{Kinds: []offerindex.Kind{offerindex.AutomaticTier}}

	for _, entry := range co.matchingEntries(co.effectiveItems(), query) {
		isSibling := slices.Contains(campaigns, entry.Campaign.Ordinal) && !slices.Contains(redeemed, entry.Document.Ordinal)
		if isSibling && entry.Tier != nil && len(siblings) < pricing.AlternativeTiersMax {
			siblings = append(siblings, co.loadSibling(entry))
		}
	}

	return siblings
}

func (ld *loader) loadSibling(entry *offerindex.Entry) *pricing.Offer {
	ld.endSpeculation()

	code := &loadedCode{indexed: entry}
	code.Requested = &wire.Redeemable{Object: wire.ObjectPromotionTier, ID: entry.Document.ID}
	code.Look, code.Ref = new(shard.Look), ld.codeOf(newCandidateTier(entry.Document.ID, entry))

	if code.Ref.Group == ld.Group { // an order's redemptions share one log
		ld.lookUpCode(code, ld.Now)
		ld.loadOffer(code)
	}

	return &code.Offer
}
