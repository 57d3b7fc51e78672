package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// A system is idle when each process uses, on average, at most idleCPU in an idleWindow.
const (
	idleWindow = 150 * time.Millisecond
	idleCPU    = 10 * time.Millisecond
	idleWait   = time.Minute
)

// usage is summed over all processes of a system, since they started.
type usage struct {
	cpu     time.Duration
	heap    float64 // bytes allocated; Scrip only
	viewLag float64 // records not yet indexed
}

func (t *target) usage(ctx context.Context) (u usage, err error) {
	for _, node := range t.nodes {
		text, err := node.ops(ctx, "/metrics")
		if err != nil {
			return u, err
		}
		heap, heapErr := sumMetric(text, "go_memstats_alloc_bytes_total")
		lag, lagErr := sumMetric(text, "scrip_views_lag_records")
		if err := errors.Join(heapErr, lagErr); err != nil {
			return u, err
		}
		u.heap += heap
		u.viewLag += lag
	}
	u.cpu, err = cpuTimeOf(t.pids)
	return u, err
}

// usageWhenIdle waits until the views have caught up and compactions and snapshots have finished.
func (t *target) usageWhenIdle(ctx context.Context) (usage, error) {
	ctx, cancel := context.WithTimeout(ctx, idleWait)
	defer cancel()
	for previous := -time.Hour; ; {
		cpu, err := cpuTimeOf(t.pids)
		if err != nil {
			return usage{}, err
		}
		// Reading metrics costs the server CPU time and heap, so it is not done on every poll.
		if cpu-previous <= idleCPU*time.Duration(len(t.pids)) {
			if u, err := t.usage(ctx); err != nil || u.viewLag == 0 {
				return u, err
			}
		}
		previous = cpu
		select {
		case <-ctx.Done():
			return usage{}, fmt.Errorf("wait for background work: %w", ctx.Err())
		case <-time.After(idleWindow):
		}
	}
}

// metricSamples returns the values of the Prometheus samples that start with prefix, of which there
// must be at least one.
func metricSamples(text, prefix string) (samples []float64, err error) {
	for line := range strings.SplitSeq(text, "\n") {
		if !strings.HasPrefix(line, prefix) {
			continue
		}

		v, err := strconv.ParseFloat(line[strings.LastIndexByte(line, ' ')+1:], 64)
		if err != nil {
			return nil, err
		}
		samples = append(samples, v)
	}

	if len(samples) == 0 {
		return nil, fmt.Errorf("metric %s is missing", prefix)
	}

	return samples, nil
}

// sumMetric adds up the Prometheus samples that start with prefix.
func sumMetric(text, prefix string) (sum float64, err error) {
	samples, err := metricSamples(text, prefix)
	for _, v := range samples {
		sum += v
	}

	return sum, err
}

func (s *scrip) metric(ctx context.Context, name string) (float64, error) {
	text, err := s.ops(ctx, "/metrics")
	if err != nil {
		return 0, err
	}

	return sumMetric(text, name)
}
