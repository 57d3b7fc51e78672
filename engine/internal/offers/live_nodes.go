package offers

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/refusals"
)

// withinOver is the latency window in samples, about ten seconds.
const withinOver = 20

// nodePace is a node's cumulative commit latency histogram over stageBuckets.
type nodePace struct{ Within []uint64 }

func (e *Offers) paceHere(*struct{}) (*nodePace, error) {
	var m dto.Metric
	h, ok := e.Metrics.commit.(prometheus.Metric)
	if !ok {
		return nil, errors.New("the histogram of stages cannot be read")
	}
	if err := h.Write(&m); err != nil {
		return nil, fmt.Errorf("read the histogram of stages: %w", err)
	}
	out := new(nodePace)
	for _, b := range m.GetHistogram().GetBucket() {
		out.Within = append(out.Within, b.GetCumulativeCount())
	}
	return out, nil
}

// hearNodes collects declines and latency from all nodes until ctx is done.
func (e *Offers) hearNodes(ctx context.Context, project uint32, l *liveView, first chan struct{}) {
	q := &refusals.CountQuery{Project: project, Campaign: l.campaign, ByCampaign: true, ByCause: true}
	var sums [][]uint64
	t := time.NewTicker(liveEvery)
	defer t.Stop()
	for {
		said := new(heard)
		var err error
		if said.refused, said.missing, err = e.countsOfAll(ctx, q); err != nil {
			said.refused = l.heard.Load().refused
		}
		if sums = append(sums, e.paceOfAll(ctx)); len(sums) > withinOver {
			sums = sums[1:]
		}
		said.within = within99(sums[0], sums[len(sums)-1])
		l.heard.Store(said)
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

func (e *Offers) paceOfAll(ctx context.Context) []uint64 {
	sum := make([]uint64, len(stageBuckets))
	for _, a := range askNodes(ctx, e, core.QuestionPace, e.paceHere, func(string) *struct{} { return new(struct{}) }) {
		if a.err != nil || len(a.said.Within) != len(sum) {
			continue
		}
		for i, n := range a.said.Within {
			sum[i] += n
		}
	}
	return sum
}

// within99 returns the p99 commit latency between two samples, or 0 if there were no commits or a
// node restarted.
func within99(before, now []uint64) time.Duration {
	last := len(now) - 1
	if now[last] <= before[last] {
		return 0
	}
	all := now[last] - before[last]
	var under, from float64
	for i, bound := range stageBuckets {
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
