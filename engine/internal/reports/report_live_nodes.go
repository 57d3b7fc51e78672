package reports

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
)

// latencyWindow is the latency window in samples, about ten seconds.
const latencyWindow = 20

// nodeLatency is a node's cumulative commit latency histogram over StageBuckets.
type nodeLatency struct{ Within []uint64 }

func (svc *Service) localLatency(*struct{}) (*nodeLatency, error) {
	var m dto.Metric
	h, ok := svc.redemption.Metrics.Commit.(prometheus.Metric)
	if !ok {
		return nil, errors.New("the histogram of stages cannot be read")
	}
	if err := h.Write(&m); err != nil {
		return nil, fmt.Errorf("read the histogram of stages: %w", err)
	}
	out := new(nodeLatency)
	for _, b := range m.GetHistogram().GetBucket() {
		out.Within = append(out.Within, b.GetCumulativeCount())
	}
	return out, nil
}

// pollNodes collects declines and latency from all nodes until ctx is done.
func (svc *Service) pollNodes(ctx context.Context, project uint32, l *liveView, first chan struct{}) {
	q := &declinelog.CountQuery{Project: project, Campaign: l.campaign, ByCampaign: true, ByCause: true}
	var sums [][]uint64
	t := time.NewTicker(liveInterval)
	defer t.Stop()
	for {
		stats := new(clusterStats)
		var err error
		if stats.declined, stats.missing, err = svc.clusterDeclineCounts(ctx, q); err != nil {
			stats.declined = l.stats.Load().declined
		}
		if sums = append(sums, svc.clusterLatency(ctx)); len(sums) > latencyWindow {
			sums = sums[1:]
		}
		stats.p99 = p99Latency(sums[0], sums[len(sums)-1])
		l.stats.Store(stats)
		if first != nil {
			close(first)
			first = nil
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

func (svc *Service) clusterLatency(ctx context.Context) []uint64 {
	sum := make([]uint64, len(redemption.StageBuckets))
	for _, a := range broadcastRPC(ctx, svc, core.RPCLatency, svc.localLatency, func(string) *struct{} { return new(struct{}) }) {
		if a.err != nil || len(a.response.Within) != len(sum) {
			continue
		}
		for i, n := range a.response.Within {
			sum[i] += n
		}
	}
	return sum
}

// p99Latency returns the p99 commit latency between two samples, or 0 if there were no commits or a
// node restarted.
func p99Latency(before, now []uint64) time.Duration {
	last := len(now) - 1
	if now[last] <= before[last] {
		return 0
	}
	all := now[last] - before[last]
	var under, from float64
	for i, bound := range redemption.StageBuckets {
		if now[i] < before[i] {
			return 0
		}
		if n := float64(now[i] - before[i]); n >= 0.99*float64(all) {
			part := 1.0
			if n > under {
				part = (0.99*float64(all) - under) / (n - under)
			}
			return time.Duration((from + (bound-from)*part) * float64(time.Second))
		} else {
			under, from = n, bound
		}
	}
	return 0
}
