package plans

import (
	"cmp"
	"errors"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// standing is the result of a campaign for one item in one period.
type standing struct {
	// The smallest quantity at which it wins in each channel, or 0.
	online, inStores int64

	isExhausted bool
}

// winsAt returns the smallest quantity at which it wins anywhere, or 0.
func (s standing) winsAt() int64 {
	return min(cmp.Or(s.online, s.inStores), cmp.Or(s.inStores, s.online))
}

// channel returns the only channel in which it wins, if there is one.
func (s standing) channel() string {
	switch {
	case s.online > 0 && s.inStores == 0:
		return wire.PlanOnline
	case s.online == 0 && s.inStores > 0:
		return wire.PlanInStores
	}

	return ""
}

// standings returns the result of each campaign, by ordinal. Promotions compete only in the channels that
// offer them, and only while their limits cover the item.
func (s *overlapSearch) standings(item *catalog.Document, running []*qualification.Contender) map[uint32]standing {
	available := without(running, func(c *qualification.Contender) bool { return s.isExhausted(c, item) })
	online := without(available, func(c *qualification.Contender) bool { return !channel{}.offers(c.Campaign) })
	inStores := without(available, func(c *qualification.Contender) bool { return !c.Campaign.InStore })

	winsOnline := s.compete(item, online)

	winsInStores := winsOnline
	if !slices.Equal(online, inStores) {
		winsInStores = s.compete(item, inStores)
	}

	all := make(map[uint32]standing, len(running))
	for _, c := range running {
		all[c.Campaign.Ordinal] = standing{isExhausted: true}
	}

	// A campaign is exhausted only if all of its tiers are.
	for _, c := range available {
		campaign := c.Campaign.Ordinal
		all[campaign] = standing{online: winsOnline[campaign], inStores: winsInStores[campaign]}
	}

	return all
}

// isExhausted reports whether a limit that never resets has no room for the item. Checkout declines a
// discount in full, so 1.00 left of a budget does not cover a saving of 4.00.
func (s *overlapSearch) isExhausted(c *qualification.Contender, item *catalog.Document) bool {
	for i := range c.Limits {
		limit := &c.Limits[i]
		if limit.Scope != wire.ScopePerCampaign || limit.Period != "" {
			continue
		}

		needed := int64(1)

		_, hasPrice := s.contest.PriceOf(item)
		if hasPrice && limit.Measure == wire.MeasureDiscountAmount {
			needed = max(needed, s.savingAlone(c, item))
		}

		if limit.Most-s.usageOf(c.Campaign, limit) < needed {
			return true
		}
	}

	return false
}

func (s *overlapSearch) usageOf(m *catalog.Campaign, limit *catalog.Limit) int64 {
	if isNew := s.view.Campaign(m.Ordinal) == nil; isNew {
		return 0
	}

	used, isKnown := s.usage[limit]
	if !isKnown {
		bound := offerterms.LimitAt(limit, s.view.Time(), s.domain.ZoneOf(s.project, m))
		used = s.redemption.RenderLimitUsage(m, bound, "").Used
		s.usage[limit] = used
	}

	return used
}

// savingAlone returns what a promotion takes off an item if it has no rivals.
func (s *overlapSearch) savingAlone(c *qualification.Contender, item *catalog.Document) int64 {
	s.work++

	return s.contest.Select(item, c.Quantity, []*qualification.Contender{c}).Saving
}

// storedStandings holds the results whose fields v1.6.0 would reject in a stored preview.
type storedStandings struct {
	Overlaps []wire.PlanOverlap   `json:"overlaps"`
	NoEffect []wire.PlanPromotion `json:"no_effect,omitempty"`
}

func (d *draft) standingPages() ([]catalog.DocumentEntry, error) {
	isEmpty := len(d.preview.Overlaps)+len(d.preview.NoEffect) == 0
	if isEmpty {
		return nil, nil
	}

	return catalog.PlanPages(partStandings, storedStandings{d.preview.Overlaps, d.preview.NoEffect})
}

// removeStandings clears those fields in a shallow copy of a preview.
func removeStandings(preview *wire.PromotionPlan) {
	preview.NoEffect, preview.Overlaps = nil, slices.Clone(preview.Overlaps)

	for i := range preview.Overlaps {
		promotions := slices.Clone(preview.Overlaps[i].Promotions)
		for j := range promotions {
			promotions[j].Channel, promotions[j].Exhausted = "", false
		}

		preview.Overlaps[i].Promotions = promotions
	}
}

// readStandings restores them, if the plan has them.
func readStandings(v catalog.View, plan *catalog.Document, preview *wire.PromotionPlan) error {
	var stored storedStandings

	err := v.ReadPlan(plan, partStandings, &stored)
	if isAbsent := errors.Is(err, io.EOF); isAbsent {
		return nil
	}

	preview.Overlaps, preview.NoEffect = stored.Overlaps, stored.NoEffect

	return err
}
