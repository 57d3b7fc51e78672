package lists

import (
	"context"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// CampaignTable returns the table of a project's campaigns.
func (svc *Service) CampaignTable(v catalog.View, project uint32) *Table[catalog.Campaign] {
	s := scope{svc, v, project}

	byID := func(id string) []uint32 {
		if m, ok := v.CampaignByID(project, id); ok && m.Deleted == 0 {
			return []uint32{m.Ordinal}
		}

		return nil
	}

	byName := func(name string) []uint32 {
		if m, ok := v.CampaignByRef(project, name); ok {
			return []uint32{m.Ordinal}
		}

		return nil
	}

	return &Table[catalog.Campaign]{
		scope:          s,
		get:            v.Campaign,
		keys:           map[string]func(string) []uint32{"id": byID, "name": byName},
		match:          s.matcher(svc.campaignTerms(), svc.tierTerms()),
		searchVolatile: s.searchCodeStatus,
		direct:         s.campaignFields(),
		column:         fieldColumns(campaignSource(), svc.storedCampaignWithTiers),
	}
}

// CampaignsNamed returns the campaigns whose name contains text, ignoring case and accents.
func (svc *Service) CampaignsNamed(ctx context.Context, v catalog.View, project uint32, text string) (listindex.Set, error) {
	terms, err := svc.indexes.At(ctx, v, project, svc.campaignTerms())
	if err != nil {
		return nil, err
	}

	var found listindex.Set
	newSearch(text).containing(&found, terms, termBareName|termExpandedName)

	return found, nil
}

// CampaignsLabelled is CampaignsNamed for the name, description and category.
func (svc *Service) CampaignsLabelled(ctx context.Context, v catalog.View, project uint32, text string) (listindex.Set, error) {
	found, err := svc.CampaignsNamed(ctx, v, project, text)
	if err != nil {
		return nil, err
	}

	labels, err := svc.indexes.At(ctx, v, project, campaignLabels())
	if err != nil {
		return nil, err
	}

	newSearch(text).containing(&found, labels, termBareName|termExpandedName)

	return found, nil
}

// campaignLabels indexes descriptions and categories without their accents.
func campaignLabels() listindex.Definition {
	return campaignSource().define("labels", func(_ catalog.View, m *catalog.Campaign, row listindex.Row) error {
		addNameTerms(row, m.Description)
		addNameTerms(row, m.Category)

		return nil
	})
}

func listedCampaign(v catalog.View, ordinal uint32) *catalog.Campaign {
	if m := v.Campaign(ordinal); m != nil && m.Deleted == 0 {
		return m
	}

	return nil
}

func campaignSource() source[catalog.Campaign] {
	return source[catalog.Campaign]{name: "campaign", get: listedCampaign, changed: changedCampaigns}
}

// changedCampaigns includes the campaigns whose tiers or category have changed.
func changedCampaigns(from, to catalog.View, project uint32) []uint32 {
	changed := to.ChangedCampaigns(from, project)

	eachChanged(from, to, project, catalog.DocumentTier, func(d *catalog.Document) {
		changed = append(changed, d.Campaign)
	})

	if categories := changedCategories(from, to, project); len(categories) > 0 {
		for m := range to.Campaigns(project) {
			if categories[m.Category] {
				changed = append(changed, m.Ordinal)
			}
		}
	}

	return changed
}

// changedCategories returns the names and IDs of changed categories.
func changedCategories(from, to catalog.View, project uint32) map[string]bool {
	refs := map[string]bool{}

	eachChanged(from, to, project, catalog.DocumentCategory, func(d *catalog.Document) {
		refs[d.ID], refs[d.Key] = true, true
	})

	return refs
}

func (svc *Service) campaignTerms() listindex.Definition {
	return campaignSource().terms(func(v catalog.View, m *catalog.Campaign, row listindex.Row) error {
		addTerm(row, termIdentifier, m.ID)
		addNameTerms(row, m.Name)

		return addTerms(row, svc.render.StoredCampaign(v, m))
	})
}

// storedCampaignWithTiers leaves the tiers themselves empty, since no path leads into a list.
func (svc *Service) storedCampaignWithTiers(v catalog.View, m *catalog.Campaign) *wire.Campaign {
	out := svc.render.StoredCampaign(v, m)

	if offerterms.IsPromotion(m) {
		count := len(appendTiers(nil, v, m.Ordinal))
		out.Promotion = &wire.CampaignTiers{Object: "list", DataRef: wire.ListTiers, Tiers: []wire.PromotionTier{}, Total: int64(count)}
	}

	return out
}

func (s scope) searchCodeStatus(found *listindex.Set, wanted search) {
	for m := range s.view.CodeCampaigns(s.project) {
		if found.Has(m.Ordinal) {
			continue
		}

		status := s.svc.render.CodeStatus(s.view, m)
		isInJobID := wanted.coversIDs() && wanted.isIn(status.JobID)

		if isInJobID || wanted.isIn(status.Warning) || wanted.isIn(status.Generation) {
			found.Add(m.Ordinal)
		}
	}
}

func (s scope) campaignFields() map[string]appendField[catalog.Campaign] {
	type campaign = catalog.Campaign

	now := s.svc.core.Clock.UnixMilli()
	codes := func(m *campaign) render.CodeStatus { return s.svc.render.CodeStatus(s.view, m) }

	return map[string]appendField[campaign]{
		"id":              textField(func(m *campaign) string { return m.ID }),
		"name":            textField(func(m *campaign) string { return m.Name }),
		"category":        textField(func(m *campaign) string { return m.Category }),
		"campaign_type":   textField(func(m *campaign) string { return m.CampaignType }),
		"type":            textField(func(m *campaign) string { return m.Type }),
		"creation_status": textField(render.CreationStatus),
		"voucher.type":    textField(voucherType),

		"archived":  flagField(func(m *campaign) bool { return m.Archived }),
		"automatic": flagField(func(m *campaign) bool { return m.Automatic }),
		"exclusive": flagField(func(m *campaign) bool { return m.Exclusive }),
		"in_store":  flagField(func(m *campaign) bool { return m.InStore }),

		"start_date":      timeField(func(m *campaign) int64 { return m.Start }),
		"expiration_date": timeField(func(m *campaign) int64 { return m.End }),
		"created_at":      timeField(func(m *campaign) int64 { return m.Created }),
		"updated_at":      timeField(render.CampaignChangedAt),

		// The rest can change without a catalog write, so they cannot have columns.
		"async_action_id":            textField(func(m *campaign) string { return codes(m).JobID }),
		"codes_warning":              textField(func(m *campaign) string { return codes(m).Warning }),
		"vouchers_generation_status": textField(func(m *campaign) string { return codes(m).Generation }),
		"vouchers_count": func(dst []byte, m *campaign) []byte {
			return strconv.AppendInt(dst, codes(m).Count, 10)
		},
		StateMember: func(dst []byte, m *campaign) []byte {
			return AppendStates(dst, m.Active, wire.Time(m.Start), wire.Time(m.End), now)
		},
	}
}

func voucherType(m *catalog.Campaign) string {
	if offerterms.IsPromotion(m) {
		return ""
	}

	return m.Voucher.Type
}
