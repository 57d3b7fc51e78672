package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

const windowLatencyMax = time.Hour

// window describes the requests that ended in a part of a sale. Latencies are in milliseconds.
type window struct {
	End        float64    `json:"end_seconds"`
	Rate       float64    `json:"requests_per_second"`
	Events     float64    `json:"webhook_events_per_second,omitempty"`
	P50        float64    `json:"p50_ms"`
	P99        float64    `json:"p99_ms"`
	Max        float64    `json:"max_ms"`
	Lag        float64    `json:"lag_seconds"` // of the views, points or webhook, whichever is the highest at the end
	Background background `json:"background"`
}

// String formats a line of the log.
func (w window) String() string {
	text := fmt.Sprintf("%4.0f s: %6.0f/s, p50 %6.1f, p99 %6.1f, max %6.1f ms, lag %4.1f s", w.End, w.Rate, w.P50, w.P99, w.Max, w.Lag)
	if w.Events > 0 {
		text += fmt.Sprintf(", %5.0f events/s", w.Events)
	}

	var work []string

	add := func(n int, name string) {
		if n > 0 {
			work = append(work, fmt.Sprintf("%s +%d", name, n))
		}
	}
	add(w.Background.Collections, "GC")
	add(w.Background.Segments, "archiving")
	add(w.Background.SnapshotsBegun, "snapshot begun")
	add(w.Background.Snapshots, "snapshot written")

	return text + "  " + strings.Join(work, ", ")
}

// windowRecorder divides a load into windows. Only observe may be called concurrently.
type windowRecorder struct {
	target      *target
	first, last windowEdge
	closed      []window

	mu        sync.Mutex
	latencies *hdrhistogram.Histogram // of the open window
}

// windowEdge holds the counters between two windows.
type windowEdge struct {
	progress
	at     time.Time
	events int64
}

func newWindowRecorder(ctx context.Context, t *target) (*windowRecorder, error) {
	r := &windowRecorder{target: t, latencies: newLatencyHistogram()}

	edge, err := r.readEdge(ctx)
	r.first, r.last = edge, edge

	return r, err
}

func newLatencyHistogram() *hdrhistogram.Histogram {
	const significantDigits = 3

	return hdrhistogram.New(1, int64(windowLatencyMax), significantDigits)
}

func (r *windowRecorder) readEdge(ctx context.Context) (edge windowEdge, err error) {
	edge.at, edge.events = time.Now(), r.target.webhookEvents()
	edge.progress, err = r.target.progress(ctx)

	return edge, err
}

// observe adds a request to the open window.
func (r *windowRecorder) observe(latency time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()

	_ = r.latencies.RecordValue(int64(min(latency, windowLatencyMax))) // clamped to the valid range
}

// closeEvery closes n windows of a length.
func (r *windowRecorder) closeEvery(ctx context.Context, length time.Duration, n int) error {
	ticker := time.NewTicker(length)
	defer ticker.Stop()

	for range n {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}

		if err := r.closeWindow(ctx); err != nil {
			return err
		}
	}

	return nil
}

// closeWindow logs and stores the open window, and opens the next.
func (r *windowRecorder) closeWindow(ctx context.Context) error {
	next := newLatencyHistogram()

	r.mu.Lock()
	latencies := r.latencies
	r.latencies = next
	r.mu.Unlock()

	edge, err := r.readEdge(ctx)
	if err != nil {
		return err
	}

	seconds := edge.at.Sub(r.last.at).Seconds()
	w := window{
		End:        edge.at.Sub(r.first.at).Seconds(),
		Rate:       float64(latencies.TotalCount()) / seconds,
		Events:     float64(edge.events-r.last.events) / seconds,
		P50:        millis(time.Duration(latencies.ValueAtPercentile(50))),
		P99:        millis(time.Duration(latencies.ValueAtPercentile(99))),
		Max:        millis(time.Duration(latencies.Max())),
		Lag:        max(edge.viewLag, edge.consumerLag, edge.webhookLag),
		Background: edge.since(r.last.background),
	}
	logf("%s", w)

	r.closed = append(r.closed, w)
	r.last = edge

	return nil
}

// total returns the background work of all closed windows.
func (r *windowRecorder) total() background { return r.last.since(r.first.background) }
