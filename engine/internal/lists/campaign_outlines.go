package lists

import (
	"iter"
	"slices"
	"strings"
	"unique"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Outline holds the fields by which reports count, filter and sort a campaign. Outlines lie next to each
// other in memory, so a report can scan years of campaigns in a few milliseconds.
type Outline struct {
	Ordinal                 uint32
	Active, Draft, Archived bool
	Start, End              int64
	Changed                 int64 // time of the last update, or else of the creation

	kind unique.Handle[campaignKind]
}

// campaignKind is the part of an outline that many campaigns share.
type campaignKind struct {
	campaignType string
	limitScopes  string // separated by spaces
}

// OutlineOf returns the outline of a campaign.
func OutlineOf(m *catalog.Campaign) Outline {
	scopes := make([]string, len(m.Limits))
	for i := range m.Limits {
		scopes[i] = m.Limits[i].Scope
	}

	return Outline{
		Ordinal:  m.Ordinal,
		Active:   m.Active,
		Draft:    m.Draft,
		Archived: m.Archived,
		Start:    m.Start,
		End:      m.End,
		Changed:  max(m.Updated, m.Created),
		kind:     unique.Make(campaignKind{m.CampaignType, strings.Join(scopes, " ")}),
	}
}

// State returns the campaign's state at the given time.
func (o *Outline) State(now int64) string {
	switch {
	case o.Draft:
		return wire.StateDraft
	case o.End != 0 && o.End <= now:
		return wire.StateEnded
	case !o.Active:
		return wire.StatePaused
	case o.Start > now:
		return wire.StateScheduled
	}

	return wire.StateRunning
}

// CampaignType returns the campaign's type.
func (o *Outline) CampaignType() string { return o.kind.Value().campaignType }

// HasLimit reports whether one of the campaign's limits has the scope.
func (o *Outline) HasLimit(scope string) bool {
	for own := range strings.SplitSeq(o.kind.Value().limitScopes, " ") {
		if own == scope {
			return true
		}
	}

	return false
}

// outlinesPerPage is the number of ordinals that an edit copies.
const outlinesPerPage = 256

// Outlines holds the undeleted campaigns of a project in one view. It is immutable.
type Outlines struct {
	project uint32
	view    catalog.View
	pages   [][]Outline // in ascending order of ordinals
}

// CampaignOutlines returns the outlines of a project's campaigns.
func (svc *Service) CampaignOutlines(v catalog.View, project uint32) *Outlines {
	return svc.outlines.At(v, project)
}

// NewestFirst iterates over all outlines.
func (t *Outlines) NewestFirst() iter.Seq[*Outline] {
	return func(yield func(*Outline) bool) {
		for _, page := range slices.Backward(t.pages) {
			for i := len(page) - 1; i >= 0; i-- {
				if !yield(&page[i]) {
					return
				}
			}
		}
	}
}

// Ordinals returns the set of the campaigns.
func (t *Outlines) Ordinals() (all listindex.Set) {
	for o := range t.NewestFirst() {
		all.Add(o.Ordinal)
	}

	return all
}

// View satisfies viewcache.Index.
func (t *Outlines) View() catalog.View { return t.view }

// IsCurrentIn satisfies viewcache.Index.
func (t *Outlines) IsCurrentIn(v catalog.View) bool {
	return len(v.ChangedCampaigns(t.view, t.project)) == 0
}

// UpdatedTo satisfies viewcache.Index.
func (t *Outlines) UpdatedTo(v catalog.View) *Outlines {
	next := &Outlines{project: t.project, view: v, pages: slices.Clone(t.pages)}
	lastRead := -1

	for _, ordinal := range v.ChangedCampaigns(t.view, t.project) {
		number := int(ordinal / outlinesPerPage)
		for len(next.pages) <= number {
			next.pages = append(next.pages, nil)
		}

		if number != lastRead {
			next.pages[number] = next.readPage(number)
			lastRead = number
		}
	}

	return next
}

func (t *Outlines) readPage(number int) []Outline {
	page := make([]Outline, 0, outlinesPerPage)

	for offset := range outlinesPerPage {
		m := listedCampaign(t.view, uint32(number*outlinesPerPage+offset))
		if m != nil && m.Project == t.project {
			page = append(page, OutlineOf(m))
		}
	}

	return slices.Clone(page) // without the unused capacity
}
