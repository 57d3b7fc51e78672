package plans

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// cellsOf returns the row of a promotion with the given terms.
func (s *shop) cellsOf(p *promotion, t *terms) planfile.Cells {
	zone, discount := s.domain.ZoneOf(s.project, p.campaign), discountOf(t)

	cells := planfile.Cells{
		planfile.ID:         idOf(p.campaign),
		planfile.Name:       cmp.Or(t.DisplayName, t.Name),
		planfile.Type:       planfile.Custom,
		planfile.Start:      planfile.FormatTime(planfile.Start, t.Start, zone),
		planfile.End:        planfile.FormatTime(planfile.End, t.End, zone),
		planfile.Active:     planfile.FormatFlag(t.Active),
		planfile.Priority:   planfile.FormatCount(t.Tier.Hierarchy),
		planfile.Stores:     s.formatStores(t.Stores),
		planfile.InStore:    planfile.FormatFlag(t.InStore),
		planfile.Sale:       planfile.FormatFlag(t.Sale),
		planfile.OtherTerms: planfile.FormatList(s.otherTerms(p, t, discount)),
	}

	if i := slices.IndexFunc(t.Limits, isBudget); i >= 0 {
		cells[planfile.Budget] = s.currency.Decimal(t.Limits[i].Most)
	}

	if discount == nil {
		return cells
	}

	cells[planfile.ExcludeSaleItems] = planfile.FormatFlag(discount.ExcludeSaleItems.Value)
	cells[planfile.Same] = strings.ToLower(discount.Same.Value)

	if benefit, targets := planfile.BenefitOf(discount, s.currency); benefit.Type != planfile.Custom {
		cells.SetBenefit(benefit, s.currency)
		cells[planfile.Products], cells[planfile.Collections] = s.formatTargets(targets)
	}

	return cells
}

// exportedCells returns the row of a stored promotion. Another project could not repeat what a blank row, or one that
// shares its ID with a newer one, means for other lists.
func (s *shop) exportedCells(p *promotion) planfile.Cells {
	cells := s.cellsOf(p, &p.terms)
	cells[planfile.ID] = s.refOf(p.campaign)

	if cells[planfile.ID] != idOf(p.campaign) || isRegularPrice(&p.terms) {
		cells[planfile.OtherTerms] = planfile.FormatList(append(cells.List(planfile.OtherTerms), "price_list"))
	}

	return cells
}

// otherTerms names the restrictions that have no column. The discount may be nil.
func (s *shop) otherTerms(p *promotion, t *terms, discount *wire.Discount) (names []string) {
	add := func(name string, applies bool) {
		if applies {
			names = append(names, name)
		}
	}

	m, tier := p.campaign, &t.Tier
	assignsRule := func(d *catalog.Document) bool { return d.Kind == catalog.DocumentTerms }
	isOtherLimit := func(l catalog.Limit) bool { return !isBudget(l) }

	add("tiers", discount == nil)
	add("rules", len(m.Rules) > 0 || slices.ContainsFunc(s.view.DocumentsOfCampaign(m.Ordinal), assignsRule))
	add("limits", len(tier.Limits) > 0 || slices.ContainsFunc(t.Limits, isOtherLimit))
	add("caps", discount != nil && hasCaps(discount))
	add("hours", len(m.Schedule)+len(tier.Schedule) > 0)
	add("time_zone", m.TimeZone != "" && m.TimeZone != cmp.Or(s.project.TimeZone, "UTC"))
	add("stacking", m.Exclusive || m.Category+tier.Category != "")
	add("tier_dates", tier.Start != 0 || tier.End != 0)
	add("tier_disabled", tier.Off)

	return names
}

func hasCaps(d *wire.Discount) bool {
	return d.AmountLimit.Set || d.AggregatedAmountLimit.Set || d.AggregatedQuantityLimit.Set
}
