package reports

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/wire"
)

// A node polls each watched campaign once for all live dashboards, and retains recent data for
// viewers that reconnect.

const (
	// liveInterval keeps a dashboard that polls at the same rate within a second of the data.
	liveInterval = 500 * time.Millisecond
	// liveSeconds is the span of the chart.
	liveSeconds = 120
	// liveIdleTimeout is how long polling continues after the last request.
	liveIdleTimeout = 5 * time.Minute
	// liveMax bounds the watched campaigns per node.
	liveMax = 50
)

// liveViews holds the watched campaigns by ordinal.
type liveViews struct {
	mu      sync.Mutex
	entries map[uint32]*liveView // guarded by mu
}

type liveView struct {
	campaign    uint32
	lastRequest atomic.Int64  // Unix milliseconds
	ready       chan struct{} // closed after the first snapshot
	snapshot    atomic.Pointer[wire.CampaignLive]
	stats       atomic.Pointer[clusterStats]
}

// clusterStats aggregates the declines and latency of all nodes.
type clusterStats struct {
	declined *declinelog.Counts
	missing  []string
	p99      time.Duration
}

// CampaignLive returns live campaign statistics, per second for the last few minutes.
func (svc *Service) CampaignLive(ctx context.Context, c core.Call, ref string) (*wire.CampaignLive, error) {
	c.Stale = true // serve stale data while there is no leader
	campaign, err := svc.domain.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	l := svc.watch(campaign)
	if l == nil {
		return nil, core.Fail(&c, wire.KeyUnavailable, "Too many live campaign views are open on this node")
	}
	select {
	case <-l.ready:
		return l.snapshot.Load(), nil
	case <-svc.core.Running.Done():
		return nil, core.Fail(&c, wire.KeyUnavailable, "This node is shutting down")
	case <-ctx.Done():
		return nil, core.AsWire(&c, ctx.Err())
	}
}

// watch returns a campaign's live view, starting it if necessary. It returns nil if there are too
// many.
func (svc *Service) watch(campaign *catalog.Campaign) *liveView {
	svc.liveViews.mu.Lock()
	defer svc.liveViews.mu.Unlock()
	l := svc.liveViews.entries[campaign.Ordinal]
	if l == nil {
		if len(svc.liveViews.entries) >= liveMax {
			return nil
		}
		l = &liveView{campaign: campaign.Ordinal, ready: make(chan struct{})}
		l.stats.Store(new(clusterStats))
		if svc.liveViews.entries == nil {
			svc.liveViews.entries = map[uint32]*liveView{}
		}
		svc.liveViews.entries[campaign.Ordinal] = l
		c := svc.campaigns.Default()
		c.Caller.Project, c.Stale = campaign.Project, true
		svc.core.GoWork(func(ctx context.Context) { svc.runLiveView(ctx, c, l) })
	}
	l.lastRequest.Store(svc.core.Clock.UnixMilli())
	return l
}

// unwatchIfIdle removes the view if it is idle or its campaign is gone.
func (svc *Service) unwatchIfIdle(l *liveView, gone bool) bool {
	svc.liveViews.mu.Lock()
	defer svc.liveViews.mu.Unlock()
	if !gone && svc.core.Clock.UnixMilli()-l.lastRequest.Load() < liveIdleTimeout.Milliseconds() {
		return false
	}
	delete(svc.liveViews.entries, l.campaign)
	return true
}

// runLiveView refreshes a view until it is idle. Other nodes are polled concurrently, so a slow one
// causes no delay.
func (svc *Service) runLiveView(ctx context.Context, c core.Call, l *liveView) {
	ctx, end := context.WithCancel(ctx)
	var polling sync.WaitGroup
	defer polling.Wait()
	defer end()
	first := make(chan struct{})
	polling.Go(func() { svc.pollNodes(ctx, c.Caller.Project, l, first) })
	select {
	case <-first:
	case <-ctx.Done():
		return
	}
	var seconds rateSeries
	t := time.NewTicker(liveInterval)
	defer t.Stop()
	for {
		campaign := svc.core.Catalog.View().Campaign(l.campaign)
		if svc.unwatchIfIdle(l, campaign == nil) {
			return
		}
		if now := svc.liveSnapshot(ctx, c, campaign, l, &seconds); now != nil {
			if l.snapshot.Swap(now) == nil {
				close(l.ready)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// liveSnapshot returns nil while the views are being built.
func (svc *Service) liveSnapshot(ctx context.Context, c core.Call, campaign *catalog.Campaign, l *liveView, seconds *rateSeries) *wire.CampaignLive {
	summary, err := svc.CampaignSummary(ctx, c, campaign.ID)
	if err != nil {
		return nil
	}
	n, _, err := svc.domain.Views.CampaignCounts(campaign.Project, campaign.Ordinal)
	if err != nil {
		return nil
	}
	var active int64 // from the shards, since views lag under load
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		active += info.Redeemed - info.RolledBack
	}
	redeemed := seconds.totalRedeemed(&summary.Redemptions, active)
	summary.Redemptions.Succeeded = redeemed
	now, stats := svc.core.Clock.UnixMilli(), l.stats.Load()
	out := &wire.CampaignLive{Object: "campaign_live", Summary: summary, LastRedeemedAt: wire.Time(n.Last), Refusals: []wire.RefusalCount{},
		CodeUses: svc.limitOfCodes(campaign, &n), MissingNodes: stats.missing, AsOf: wire.Time(now)}
	if stats.p99 > 0 {
		out.P99Microseconds = wire.Some(stats.p99.Microseconds())
	}
	if r := stats.declined; r != nil {
		out.Refused, out.RefusedSince = int64(r.Total), wire.Time(max(r.Since, campaign.Created))
		for _, row := range r.Rows {
			out.Refusals = append(out.Refusals, wire.RefusalCount{Key: row.Key, Cause: row.Cause, Operation: row.Operation.String(), Count: int64(row.N)})
		}
	}
	out.Seconds = seconds.add(now, redeemed, out.Refused)
	return out
}

// rateSeries holds recent per-second counts.
type rateSeries struct {
	at                int64 // last sample, Unix milliseconds
	redeemed, refused int64 // totals at that time
	seconds           []wire.LiveSecond
}

// totalRedeemed estimates the summary's redemption count from the number of active redemptions, so order
// changes do not count twice. The result may lag behind rollbacks but never decreases.
func (p *rateSeries) totalRedeemed(known *wire.CampaignRedemptionCount, active int64) int64 {
	return max(p.redeemed, known.Succeeded, known.RolledBack+active)
}

// add records new totals, attributing the increase to the second at the midpoint since the last
// sample. The last second is incomplete.
func (p *rateSeries) add(now, redeemed, refused int64) []wire.LiveSecond {
	if p.at == 0 {
		p.at, p.redeemed, p.refused = now, redeemed, refused
	}
	second := wire.Time((p.at + (now-p.at)/2) / 1000 * 1000)
	from := second - wire.Time((liveSeconds-1)*1000)
	if n := len(p.seconds); n > 0 {
		from = max(from, p.seconds[n-1].Time+1000)
	} else {
		from = second
	}
	for ; from <= second; from += 1000 {
		p.seconds = append(p.seconds, wire.LiveSecond{Time: from})
	}
	last := &p.seconds[len(p.seconds)-1]
	last.Redeemed += max(0, redeemed-p.redeemed)
	last.Refused += max(0, refused-p.refused)
	p.at, p.redeemed, p.refused = now, redeemed, refused
	p.seconds = slices.Delete(p.seconds, 0, max(0, len(p.seconds)-liveSeconds))
	return slices.Clone(p.seconds) // the last element is still being updated
}
