package plans

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// shop is one version of a project's catalog.
type shop struct {
	*Service
	view     catalog.View
	project  *catalog.Project
	currency money.Currency

	takenIDs map[string]bool // the source IDs that new rows will take from earlier ones
}

func (svc *Service) shopOf(c *core.Call, v catalog.View) (shop, error) {
	project := domain.ProjectOf(c, v)
	currency, err := money.ParseCurrency(project.Currency)

	return shop{Service: svc, view: v, project: project, currency: currency, takenIDs: map[string]bool{}}, domain.WireError(c, err)
}

// terms holds everything that a plan can change in a promotion. It is stored for undo.
type terms struct {
	Name        string          `json:"name"`
	DisplayName string          `json:"display_name,omitempty"`
	Start       int64           `json:"start,omitempty"`
	End         int64           `json:"end,omitempty"`
	Active      bool            `json:"active,omitempty"`
	InStore     bool            `json:"in_store,omitempty"`
	Sale        bool            `json:"sale,omitempty"`
	Stores      []string        `json:"stores,omitempty"`
	Limits      []catalog.Limit `json:"limits,omitempty"`

	Listing *catalog.Listing `json:"listing,omitempty"` // from format 8

	// Tier is empty unless the promotion has exactly one.
	Tier offerterms.TierBody `json:"tier"`
}

func (t *terms) hasEndedBy(now int64) bool { return t.End != 0 && t.End <= now }

// isIdle reports whether the promotion neither runs nor is scheduled.
func (t *terms) isIdle(now int64) bool { return !t.Active || t.hasEndedBy(now) }

// isNarrowedByTier reports whether the tier is off at a future time when its campaign runs.
func (t *terms) isNarrowedByTier(now int64) bool {
	startsLater := t.Tier.Start > max(t.Start, now)
	endsEarlier := t.Tier.End != 0 && !t.hasEndedBy(t.Tier.End)

	return t.Tier.Off || startsLater || endsEarlier
}

// promotion is a promotion before the plan.
type promotion struct {
	campaign *catalog.Campaign // without an ordinal if the plan creates it
	tier     *catalog.Document // nil unless there is exactly one
	terms    terms
}

func (s *shop) promotionOf(m *catalog.Campaign) *promotion {
	p := &promotion{campaign: m, terms: terms{
		Name: m.Name, DisplayName: m.DisplayName, Start: m.Start, End: m.End,
		Active: m.Active, InStore: m.InStore, Sale: m.Sale, Stores: m.Branches, Limits: m.Limits, Listing: m.Listing,
	}}

	if tiers := s.domain.TiersOf(s.view, m.Ordinal); len(tiers) == 1 {
		if tier, isReadable := s.domain.Tiers.Of(tiers[0]); isReadable {
			p.tier, p.terms.Tier = tiers[0], tier.TierBody
		}
	}

	return p
}

func newPromotion(sourceID string) *promotion {
	return &promotion{
		campaign: &catalog.Campaign{SourceID: sourceID},
		terms:    terms{Active: true, Tier: offerterms.TierBody{Hierarchy: 1}},
	}
}

func (p *promotion) isNew() bool { return p.campaign.Ordinal == 0 }

// findCampaign looks up a source ID, or else a campaign ID. The latter also finds a deleted campaign.
func (s *shop) findCampaign(id string) (*catalog.Campaign, bool) {
	if m, found := s.view.CampaignBySourceID(s.project.Ordinal, id); found {
		return m, true
	}

	return s.view.CampaignByID(s.project.Ordinal, id)
}

func idOf(m *catalog.Campaign) string { return cmp.Or(m.SourceID, m.ID) }

// refOf returns the ID by which a file can name a campaign. A source ID that rows share names only the newest.
func (s *shop) refOf(m *catalog.Campaign) string {
	if isStored := s.view.Campaign(m.Ordinal) != nil; !isStored || !offerterms.IsPriceRow(m) {
		return idOf(m)
	}

	if holder, found := s.view.CampaignBySourceID(m.Project, m.SourceID); found && holder.Ordinal == m.Ordinal && !s.takenIDs[m.SourceID] {
		return m.SourceID
	}

	return m.ID
}

// identify describes a campaign, which may exist only in a trial.
func (s *shop) identify(m *catalog.Campaign) wire.PlanPromotion {
	out := wire.PlanPromotion{ID: s.refOf(m), Name: cmp.Or(m.DisplayName, m.Name)}
	if s.view.Campaign(m.Ordinal) != nil {
		out.CampaignID = m.ID
	}

	return out
}

// discountOf returns nil if the terms have no readable tier.
func discountOf(t *terms) *wire.Discount {
	discount, _, err := discount.DecodeDiscount(t.Tier.Discount)
	if err != nil {
		return nil
	}

	return discount.Wire()
}

func budgetLimit(most int64) catalog.Limit {
	return catalog.Limit{Scope: wire.ScopePerCampaign, Measure: wire.MeasureDiscountAmount, Most: most}
}

func isBudget(l catalog.Limit) bool { return l == budgetLimit(l.Most) }
