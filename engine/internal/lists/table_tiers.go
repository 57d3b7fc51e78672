package lists

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (s scope) tierTable() *Table[catalog.Document] {
	byCampaign := func(id string) []uint32 {
		if m, ok := s.view.CampaignByID(s.project, id); ok {
			return appendTiers(nil, s.view, m.Ordinal)
		}

		return nil
	}

	return &Table[catalog.Document]{
		scope:    s,
		get:      s.view.Document,
		keys:     map[string]func(string) []uint32{"id": s.byRef(catalog.DocumentTier), "campaign_id": byCampaign},
		match:    s.matcher(s.svc.tierTerms()),
		direct:   documentFields(),
		column:   fieldColumns(s.svc.tierSource(), s.svc.render.StoredTier),
		volatile: []string{"summary"},
	}
}

func appendTiers(dst []uint32, v catalog.View, campaign uint32) []uint32 {
	for _, d := range v.DocumentsOfCampaign(campaign) {
		if d.Kind == catalog.DocumentTier {
			dst = append(dst, d.Ordinal)
		}
	}

	return dst
}

func (svc *Service) tierSource() source[catalog.Document] {
	return source[catalog.Document]{name: "tier", get: catalog.View.Document, changed: svc.changedTiers}
}

// changedTiers includes the tiers whose campaign, rule assignment or category has changed.
func (svc *Service) changedTiers(from, to catalog.View, project uint32) []uint32 {
	changed := to.ChangedDocuments(from, project, catalog.DocumentTier)
	if from == (catalog.View{}) {
		return changed
	}

	for _, campaign := range to.ChangedCampaigns(from, project) {
		changed = appendTiers(changed, to, campaign)
	}

	byID := scope{svc, to, project}.byRef(catalog.DocumentTier)
	eachChanged(from, to, project, catalog.DocumentTerms, func(d *catalog.Document) {
		changed = append(changed, byID(storedText(d, "code"))...)
	})

	if categories := changedCategories(from, to, project); len(categories) > 0 {
		to.EachDocument(project, catalog.DocumentTier, func(d *catalog.Document) {
			if categories[storedText(d, "category")] {
				changed = append(changed, d.Ordinal)
			}
		})
	}

	return changed
}

// storedText returns a string member of a document's body, or "" if there is none.
func storedText(d *catalog.Document, name string) string {
	if !bytes.Contains(d.Body, []byte(name)) {
		return ""
	}

	var text string
	if value, ok := wire.Raw(d.Body).Field(name); !ok || json.Unmarshal(value, &text) != nil {
		return ""
	}

	return text
}

func (svc *Service) tierTerms() listindex.Definition {
	return svc.tierSource().terms(func(v catalog.View, d *catalog.Document, row listindex.Row) error {
		tier := svc.render.StoredTier(v, d)

		row.SetOwner(d.Campaign)
		addNameTerms(row, tier.Name)

		return addTerms(row, tier)
	})
}
