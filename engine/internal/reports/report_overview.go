package reports

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// OverviewQuery selects a page of the campaign overview. Empty fields match everything.
type OverviewQuery struct {
	State        string // one of wire's, wire.StateOpen or wire.StateArchived
	CampaignType string
	Search       string // an ID, a full code, or part of the name, description or category
	Limit        int    // 1–100; 0 is coupon.ListLimitDefault
	Number       int    // of the page, from 1
}

// Sort orders of the overview.
var (
	statesInOrder    = []string{wire.StateRunning, wire.StateScheduled, wire.StatePaused, wire.StateDraft, wire.StateEnded}
	attentionInOrder = []string{wire.AttentionUsedUp, wire.AttentionLimitRefuses, wire.AttentionNoCodes, wire.AttentionCodesOff, wire.AttentionRunsOut,
		wire.AttentionRefused, wire.AttentionFewCodes, wire.AttentionEndsSoon, ""}
)

// CampaignOverview reports campaign progress, listing running campaigns that need attention first.
// It reads counters for all running campaigns, but per-minute totals only for those on the page or
// near a limit.
func (svc *Service) CampaignOverview(ctx context.Context, c core.Call, q OverviewQuery) (*wire.CampaignOverview, error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	svc.redemption.ExpireReservations(ctx, &c)
	wants, err := svc.overviewFilter(&c, v, p, &q)
	if err != nil {
		return nil, err
	}
	s := &overviewBuilder{e: svc, c: &c, p: p, now: svc.core.Clock.UnixMilli()}
	out := &wire.CampaignOverview{Object: "campaign_overview", Data: []wire.CampaignProgress{}}
	if out.RefusalsIncomplete, err = s.countDeclines(ctx); err != nil {
		return nil, err
	}
	var rows []*progress
	for m := range v.Campaigns(p.Ordinal) {
		if !wants(m) {
			continue
		}
		row := &progress{campaign: m, CampaignProgress: wire.CampaignProgress{State: campaigns.StateOf(m, s.now)}}
		if row.State == wire.StateRunning {
			if err := s.setAttention(ctx, row); err != nil {
				return nil, err
			}
		}
		row.countIn(&out.Counts)
		if row.isListed(&q) {
			row.sortKey = row.computeSortKey()
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, func(a, b *progress) int { return slices.Compare(a.sortKey[:], b.sortKey[:]) })
	size := lists.SizeOf(lists.Page{Limit: q.Limit})
	from := min(max(q.Number-1, 0)*size, len(rows))
	until := min(from+size, len(rows))
	out.Total, out.HasMore = int64(len(rows)), until < len(rows)
	for _, row := range rows[from:until] {
		if err := s.complete(ctx, row); err != nil {
			return nil, err
		}
		row.Campaign = svc.render.Campaign(v, row.campaign)
		out.Data = append(out.Data, row.CampaignProgress)
	}
	svc.findPauses(&c, v, out.Data)
	return out, nil
}

// overviewFilter matches campaigns by type and text. Searching by code requires permission to list
// codes.
func (svc *Service) overviewFilter(c *core.Call, v catalog.View, p *catalog.Project, q *OverviewQuery) (func(*catalog.Campaign) bool, error) {
	text := strings.TrimSpace(q.Search)
	var codes []wire.Voucher
	if text != "" && c.Caller.May(staff.Codes, staff.Read) {
		var err error
		if codes, err = svc.vouchers.SearchSpellings(c, v, p, text); err != nil {
			return nil, err
		}
	}
	has := lists.FoldAccents(text).IsIn
	return func(m *catalog.Campaign) bool {
		return (q.CampaignType == "" || q.CampaignType == m.CampaignType) && (text == "" || text == m.ID || has(m.Name) || has(m.Description) || has(m.Category) ||
			slices.ContainsFunc(codes, func(o wire.Voucher) bool { return o.CampaignID == m.ID }))
	}, nil
}

// computeSortKey sorts by state, urgency, the state's relevant date, and then newest first.
func (r *progress) computeSortKey() [4]int64 {
	var date int64
	switch r.State {
	case wire.StateRunning:
		date = cmp.Or(r.campaign.End, math.MaxInt64)
	case wire.StateScheduled:
		date = r.campaign.Start
	case wire.StateEnded:
		date = -r.campaign.End
	}
	return [...]int64{int64(slices.Index(statesInOrder, r.State)), int64(slices.Index(attentionInOrder, r.Attention)), date, -int64(r.campaign.Ordinal)}
}

// isListed applies the state filter. Archived campaigns are listed only on request or by a search.
func (r *progress) isListed(q *OverviewQuery) bool {
	if r.campaign.Archived {
		return q.State == wire.StateArchived || q.State == "" && q.Search != ""
	}
	return q.State == "" || q.State == r.State || q.State == wire.StateOpen && r.State != wire.StateEnded
}

func (r *progress) countIn(n *wire.CampaignStates) {
	if r.campaign.Archived {
		n.Archived++
		return
	}
	*[...]*int64{&n.Running, &n.Scheduled, &n.Paused, &n.Draft, &n.Ended}[slices.Index(statesInOrder, r.State)]++
	if r.Attention != "" {
		n.Attention++
	}
}

// findPauses fills in the actor and time of each pause, in one backward scan of the audit log.
func (svc *Service) findPauses(c *core.Call, v catalog.View, rows []wire.CampaignProgress) {
	open := map[string]*wire.CampaignProgress{}
	for i := range rows {
		if rows[i].State == wire.StatePaused {
			open[rows[i].Campaign.ID] = &rows[i]
		}
	}
	v.JournalBefore(0, func(r *catalog.Record) bool {
		if row := open[r.Object]; row != nil && r.Kind == wire.EventCampaignDisabled {
			row.PausedAt, row.PausedBy = wire.Time(r.Stamp), svc.domain.RenderActor(c, v, r.Actor)
			delete(open, r.Object)
		}
		return len(open) > 0
	})
}
