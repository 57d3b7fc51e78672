package reports

import (
	"iter"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// matchingCampaigns applies every filter except the state, and yields the oldest campaign first.
func (svc *Service) matchingCampaigns(c *core.Call, v catalog.View, p *catalog.Project, q *OverviewQuery) (iter.Seq[*catalog.Campaign], error) {
	matchesText, err := svc.campaignSearch(c, v, p, strings.TrimSpace(q.Search))
	if err != nil {
		return nil, err
	}

	matches := func(m *catalog.Campaign) bool { return q.matchesTerms(m) && q.matchesDates(m) && matchesText(m) }

	return func(yield func(*catalog.Campaign) bool) {
		if q.CampaignID != "" {
			if m, ok := v.CampaignByID(p.Ordinal, q.CampaignID); ok && m.Deleted == 0 && matches(m) {
				yield(m)
			}

			return
		}

		for m := range v.Campaigns(p.Ordinal) {
			if matches(m) && !yield(m) {
				return
			}
		}
	}, nil
}

// campaignSearch matches campaigns by text. Searching by code requires permission to list codes.
func (svc *Service) campaignSearch(c *core.Call, v catalog.View, p *catalog.Project, text string) (func(*catalog.Campaign) bool, error) {
	if text == "" {
		return func(*catalog.Campaign) bool { return true }, nil
	}

	ids := []string{text}
	if c.Caller.May(staff.Codes, staff.Read) {
		codes, err := svc.vouchers.SearchSpellings(c, v, p, text)
		if err != nil {
			return nil, err
		}
		for i := range codes {
			ids = append(ids, codes[i].CampaignID)
		}
	}

	isIn := lists.FoldAccents(text).IsIn

	return func(m *catalog.Campaign) bool {
		return slices.Contains(ids, m.ID) || isIn(m.Name) || isIn(m.Description) || isIn(m.Category)
	}, nil
}

func (q *OverviewQuery) matchesTerms(m *catalog.Campaign) bool {
	if q.CampaignType != "" && q.CampaignType != m.CampaignType {
		return false
	}

	return q.LimitScope == "" || slices.ContainsFunc(m.Limits, func(l catalog.Limit) bool { return l.Scope == q.LimitScope })
}

func (q *OverviewQuery) matchesDates(m *catalog.Campaign) bool {
	hasDate := m.Start != 0 || m.End != 0
	if dated, ok := q.Dated.Get(); ok && dated != hasDate {
		return false
	}

	endsEarlier := q.ValidAfter != 0 && m.End != 0 && m.End <= int64(q.ValidAfter)
	startsLater := q.ValidBefore != 0 && m.Start >= int64(q.ValidBefore)

	return !endsEarlier && !startsLater
}

// listsState applies the state filter. Archived campaigns are listed only on request or by a search.
func (q *OverviewQuery) listsState(m *catalog.Campaign, state string) bool {
	if m.Archived {
		isSought := q.Search != "" || q.CampaignID != ""

		return q.State == wire.StateArchived || q.State == "" && isSought
	}

	switch q.State {
	case "":
		return true
	case wire.StateOpen:
		return state != wire.StateEnded
	case wire.StateActive:
		return state == wire.StateRunning || state == wire.StateScheduled
	default:
		return state == q.State
	}
}
