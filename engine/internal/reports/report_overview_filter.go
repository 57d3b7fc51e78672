package reports

import (
	"context"
	"iter"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// matchingCampaigns applies every filter except the state, and yields the newest campaign first.
func (svc *Service) matchingCampaigns(ctx context.Context, c *core.Call, v catalog.View, p *catalog.Project, q *queries.OverviewQuery) (iter.Seq[*lists.Outline], error) {
	matchesText, err := svc.campaignSearch(ctx, c, v, p, strings.TrimSpace(q.Search))
	if err != nil {
		return nil, err
	}

	named, exists := v.CampaignByID(p.Ordinal, q.CampaignID)

	return func(yield func(*lists.Outline) bool) {
		for m := range svc.lists.CampaignOutlines(v, p.Ordinal).NewestFirst() {
			matchesID := q.CampaignID == "" || exists && m.Ordinal == named.Ordinal
			matches := matchesID && matchesOverviewTerms(q, m) && matchesOverviewDates(q, m) && matchesText(m.Ordinal)

			if matches && !yield(m) {
				return
			}
		}
	}, nil
}

// campaignSearch matches campaigns by text. Searching by code requires permission to list codes.
func (svc *Service) campaignSearch(ctx context.Context, c *core.Call, v catalog.View, p *catalog.Project, text string) (func(ordinal uint32) bool, error) {
	if text == "" {
		return func(uint32) bool { return true }, nil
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

	found, err := svc.lists.CampaignsLabelled(ctx, v, p.Ordinal, text)
	if err != nil {
		return nil, domain.ViewError(c, err)
	}

	for _, id := range ids {
		if m, ok := v.CampaignByID(p.Ordinal, id); ok {
			found.Add(m.Ordinal)
		}
	}

	return found.Has, nil
}

func matchesOverviewTerms(q *queries.OverviewQuery, m *lists.Outline) bool {
	if q.CampaignType != "" && q.CampaignType != m.CampaignType() {
		return false
	}

	return q.LimitScope == "" || m.HasLimit(q.LimitScope)
}

func matchesOverviewDates(q *queries.OverviewQuery, m *lists.Outline) bool {
	hasDate := m.Start != 0 || m.End != 0
	if dated, ok := q.Dated.Get(); ok && dated != hasDate {
		return false
	}

	endsEarlier := q.ValidAfter != 0 && m.End != 0 && m.End <= int64(q.ValidAfter)
	startsLater := q.ValidBefore != 0 && m.Start >= int64(q.ValidBefore)

	return !endsEarlier && !startsLater
}

// overviewListsState applies the state filter. Archived campaigns are listed only on request or by a search.
func overviewListsState(q *queries.OverviewQuery, m *lists.Outline, state string) bool {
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
