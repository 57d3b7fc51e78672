package reports

import (
	"context"
	"iter"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func overviewPageSize(q *queries.OverviewQuery) int {
	return lists.SizeOf(queries.Page{Limit: q.Limit})
}

// CampaignOverview reports campaign progress, listing running campaigns that need attention first.
// It reads counters for all running campaigns, but per-minute totals only for those on the page or
// near a limit.
func (svc *Service) CampaignOverview(ctx context.Context, c core.Call, q queries.OverviewQuery) (*wire.CampaignOverview, error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	svc.redemption.ExpireReservations(ctx, &c)

	matching, err := svc.matchingCampaigns(ctx, &c, v, p, &q)
	if err != nil {
		return nil, err
	}

	s := &overviewBuilder{e: svc, c: &c, p: p, now: svc.core.Clock.UnixMilli(), running: map[uint32]*progress{}}
	s.live = liveCampaigns(v.At(s.now), p)

	out := &wire.CampaignOverview{Object: "campaign_overview", Data: []wire.CampaignProgress{}}
	if out.RefusalsIncomplete, err = s.countDeclines(ctx); err != nil {
		return nil, err
	}

	entries, err := s.survey(ctx, v, matching, &q, &out.Counts)
	if err != nil {
		return nil, err
	}

	from, until := pageBounds(q.Number, overviewPageSize(&q), entries.total)
	out.Total, out.HasMore = int64(entries.total), until < entries.total

	for _, entry := range entries.sorted()[from:] {
		row := s.progressOf(v.Campaign(entry.ordinal))
		if err := s.complete(ctx, row); err != nil {
			return nil, err
		}

		if row.State != wire.StateEnded {
			if missing := svc.campaigns.MissingTargets(v, row.campaign); len(missing) > 0 {
				row.MissingTargets = &missing
			}
		}

		row.Campaign = svc.render.Campaign(v, row.campaign)
		out.Data = append(out.Data, row.CampaignProgress)
	}
	svc.findPauses(&c, v, out.Data)

	return out, nil
}

// survey counts the campaigns by state, and returns those that q lists.
func (s *overviewBuilder) survey(
	ctx context.Context, v catalog.View, matching iter.Seq[*lists.Outline], q *queries.OverviewQuery, counts *wire.CampaignStates,
) (*leadingRows[overviewEntry], error) {
	keyOf := overviewOrder(q.Order)
	leading := &leadingRows[overviewEntry]{limit: max(q.Number, 1) * overviewPageSize(q), compare: compareEntries}

	var awaitingUses []overviewEntry

	for m := range matching {
		state, attention := s.stateOf(m), ""
		if state == wire.StateRunning {
			row := s.progressOf(v.Campaign(m.Ordinal))
			if err := s.setAttention(ctx, row); err != nil {
				return nil, err
			}

			if row.Attention != wire.AttentionUsedUp && len(s.e.campaigns.MissingTargets(v, row.campaign)) > 0 {
				row.Attention = wire.AttentionTargetMissing
			}

			s.running[m.Ordinal] = row
			attention = row.Attention
		}

		countCampaign(counts, m, state, attention)

		if !overviewListsState(q, m, state) {
			continue
		}

		if entry := newOverviewEntry(m, state, attention, keyOf(m)); q.Order == orderThisWeek {
			awaitingUses = append(awaitingUses, entry)
		} else {
			leading.add(entry)
		}
	}

	if q.Order == orderThisWeek {
		return leading, s.addByUses(leading, awaitingUses)
	}

	return leading, nil
}

func (s *overviewBuilder) progressOf(m *catalog.Campaign) *progress {
	if row := s.running[m.Ordinal]; row != nil {
		return row
	}

	outline := lists.OutlineOf(m)

	return &progress{campaign: m, CampaignProgress: wire.CampaignProgress{State: s.stateOf(&outline)}}
}

func liveCampaigns(v catalog.View, p *catalog.Project) (live listindex.Set) {
	for m := range v.LiveCampaigns(p.Ordinal) {
		live.Add(m.Ordinal)
	}

	return live
}

// stateOf is Outline.State, except that an enabled promotion also ends with its last tier.
func (s *overviewBuilder) stateOf(m *lists.Outline) string {
	if m.Active && !m.Draft && !s.live.Has(m.Ordinal) {
		return wire.StateEnded
	}

	return m.State(s.now)
}

func countCampaign(n *wire.CampaignStates, m *lists.Outline, state, attention string) {
	switch {
	case m.Archived:
		n.Archived++
	case state == wire.StateEnded:
		n.Ended++
	case state == wire.StateScheduled:
		n.Scheduled++
	case state == wire.StatePaused:
		n.Paused++
	case state == wire.StateDraft:
		n.Draft++
	case attention != "":
		n.Running++
		n.Attention++
	default:
		n.Running++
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
