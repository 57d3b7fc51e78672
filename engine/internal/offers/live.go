package offers

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/wire"
)

// A node polls each watched campaign once for all live dashboards, and retains recent data for
// viewers that reconnect.

const (
	// liveEvery keeps a dashboard that polls at the same rate within a second of the data.
	liveEvery = 500 * time.Millisecond
	// liveSeconds is the span of the chart.
	liveSeconds = 120
	// livePatience is how long polling continues after the last request.
	livePatience = 5 * time.Minute
	// liveMax bounds the watched campaigns per node.
	liveMax = 50
)

// liveViews holds the watched campaigns by ordinal.
type liveViews struct {
	mu sync.Mutex
	of map[uint32]*liveView // guarded by mu
}

type liveView struct {
	campaign uint32
	asked    atomic.Int64  // Unix milliseconds
	ready    chan struct{} // closed after the first snapshot
	shown    atomic.Pointer[wire.CampaignLive]
	heard    atomic.Pointer[heard]
}

// heard aggregates the declines and latency of all nodes.
type heard struct {
	refused *refusals.Counts
	missing []string
	within  time.Duration
}

// CampaignLive returns a campaign's live totals and recent per-second rates.
func (e *Offers) CampaignLive(ctx context.Context, c core.Call, ref string) (*wire.CampaignLive, error) {
	c.Stale = true // serve stale data while there is no leader
	campaign, err := e.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	l := e.watch(campaign)
	if l == nil {
		return nil, core.Fail(&c, wire.KeyUnavailable, "Too many live campaign views are open on this node")
	}
	select {
	case <-l.ready:
		return l.shown.Load(), nil
	case <-e.core.Running.Done():
		return nil, core.Fail(&c, wire.KeyUnavailable, "This node is shutting down")
	case <-ctx.Done():
		return nil, core.AsWire(&c, ctx.Err())
	}
}

// watch returns a campaign's live view, starting it if necessary. It returns nil if there are too
// many.
func (e *Offers) watch(campaign *catalog.Campaign) *liveView {
	e.liveViews.mu.Lock()
	defer e.liveViews.mu.Unlock()
	l := e.liveViews.of[campaign.Ordinal]
	if l == nil {
		if len(e.liveViews.of) >= liveMax {
			return nil
		}
		l = &liveView{campaign: campaign.Ordinal, ready: make(chan struct{})}
		l.heard.Store(new(heard))
		if e.liveViews.of == nil {
			e.liveViews.of = map[uint32]*liveView{}
		}
		e.liveViews.of[campaign.Ordinal] = l
		c := e.Default()
		c.Caller.Project, c.Stale = campaign.Project, true
		e.core.GoWork(func(ctx context.Context) { e.showLive(ctx, c, l) })
	}
	l.asked.Store(e.core.Clock.UnixMilli())
	return l
}

// leave removes the view if it is idle or its campaign is gone.
func (e *Offers) leave(l *liveView, gone bool) bool {
	e.liveViews.mu.Lock()
	defer e.liveViews.mu.Unlock()
	if !gone && e.core.Clock.UnixMilli()-l.asked.Load() < livePatience.Milliseconds() {
		return false
	}
	delete(e.liveViews.of, l.campaign)
	return true
}

// showLive refreshes a view until it is idle. Other nodes are polled concurrently, so a slow one
// causes no delay.
func (e *Offers) showLive(ctx context.Context, c core.Call, l *liveView) {
	ctx, end := context.WithCancel(ctx)
	var hearing sync.WaitGroup
	defer hearing.Wait()
	defer end()
	first := make(chan struct{})
	hearing.Go(func() { e.hearNodes(ctx, c.Caller.Project, l, first) })
	select {
	case <-first:
	case <-ctx.Done():
		return
	}
	var seconds pace
	t := time.NewTicker(liveEvery)
	defer t.Stop()
	for {
		campaign := e.core.Catalog.View().Campaign(l.campaign)
		if e.leave(l, campaign == nil) {
			return
		}
		if now := e.liveNow(ctx, c, campaign, l, &seconds); now != nil {
			if l.shown.Swap(now) == nil {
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

// liveNow returns nil while the views are being built.
func (e *Offers) liveNow(ctx context.Context, c core.Call, campaign *catalog.Campaign, l *liveView, seconds *pace) *wire.CampaignLive {
	summary, err := e.CampaignSummary(ctx, c, campaign.ID)
	if err != nil {
		return nil
	}
	n, _, err := e.Views.CampaignCounts(campaign.Project, campaign.Ordinal)
	if err != nil {
		return nil
	}
	var stand int64 // from the shards, since views lag under load
	for _, g := range e.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		stand += info.Redeemed - info.RolledBack
	}
	redeemed := seconds.ever(&summary.Redemptions, stand)
	summary.Redemptions.Succeeded = redeemed
	now, heard := e.core.Clock.UnixMilli(), l.heard.Load()
	out := &wire.CampaignLive{Object: "campaign_live", Summary: summary, LastRedeemedAt: wire.Time(n.Last), Refusals: []wire.RefusalCount{},
		CodeUses: e.limitOfCodes(campaign, &n), MissingNodes: heard.missing, AsOf: wire.Time(now)}
	if heard.within > 0 {
		out.P99Microseconds = wire.Some(heard.within.Microseconds())
	}
	if r := heard.refused; r != nil {
		out.Refused, out.RefusedSince = int64(r.Total), wire.Time(max(r.Since, campaign.Created))
		for _, row := range r.Rows {
			out.Refusals = append(out.Refusals, wire.RefusalCount{Key: row.Key, Cause: row.Cause, Operation: row.Operation.String(), Count: int64(row.N)})
		}
	}
	out.Seconds = seconds.add(now, redeemed, out.Refused)
	return out
}

// pace holds recent per-second counts.
type pace struct {
	at                int64 // last sample, Unix milliseconds
	redeemed, refused int64 // totals at that time
	seconds           []wire.LiveSecond
}

// ever estimates the summary's redemption count from the number of active redemptions, so order
// changes do not count twice. The result may lag behind rollbacks but never decreases.
func (p *pace) ever(known *wire.CampaignRedemptionCount, stand int64) int64 {
	return max(p.redeemed, known.Succeeded, known.RolledBack+stand)
}

// add records new totals, attributing the increase to the second at the midpoint since the last
// sample. The last second is incomplete.
func (p *pace) add(now, redeemed, refused int64) []wire.LiveSecond {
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
