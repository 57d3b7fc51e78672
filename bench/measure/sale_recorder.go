package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/scrip-engine/scrip/bench"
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
	WaitedP99  float64    `json:"connection_wait_p99_ms"` // which the latencies include
	Rejected   int64      `json:"rejected,omitempty"`     // which they do not
	Lag        float64    `json:"lag_seconds"`            // of the views, points or webhook, whichever is the highest at the end
	Background background `json:"background"`
}

// String formats a line of the log.
func (w window) String() string {
	text := fmt.Sprintf("%4.0f s: %6.0f/s, p50 %6.1f, p99 %6.1f, max %6.1f ms, p99 for a connection %5.1f ms, lag %4.1f s",
		w.End, w.Rate, w.P50, w.P99, w.Max, w.WaitedP99, w.Lag)
	if w.Rejected > 0 {
		text += fmt.Sprintf(", %d rejected", w.Rejected)
	}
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

	mu   sync.Mutex
	open openWindow
}

type openWindow struct {
	latencies, waits *hdrhistogram.Histogram
	rejected         int64
}

// windowEdge holds the counters between two windows.
type windowEdge struct {
	progress
	at     time.Time
	events int64
}

func newWindowRecorder(ctx context.Context, t *target) (*windowRecorder, error) {
	r := &windowRecorder{target: t, open: newOpenWindow()}

	edge, err := r.readEdge(ctx)
	r.first, r.last = edge, edge

	return r, err
}

func newOpenWindow() openWindow {
	const significantDigits = 3

	return openWindow{
		latencies: hdrhistogram.New(1, int64(windowLatencyMax), significantDigits),
		waits:     hdrhistogram.New(1, int64(windowLatencyMax), significantDigits),
	}
}

func (r *windowRecorder) readEdge(ctx context.Context) (edge windowEdge, err error) {
	edge.at, edge.events = time.Now(), r.target.webhookEvents()
	edge.progress, err = r.target.progress(ctx)

	return edge, err
}

// observe adds a request to the open window.
func (r *windowRecorder) observe(request bench.Observation) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if request.Class == bench.Shed {
		r.open.rejected++
		return
	}

	// Both are clamped to the valid range.
	_ = r.open.latencies.RecordValue(int64(min(request.Latency, windowLatencyMax)))
	_ = r.open.waits.RecordValue(int64(min(request.Waited, windowLatencyMax)))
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
	next := newOpenWindow()

	r.mu.Lock()
	closed := r.open
	r.open = next
	r.mu.Unlock()

	edge, err := r.readEdge(ctx)
	if err != nil {
		return err
	}

	latencies := closed.latencies
	seconds := edge.at.Sub(r.last.at).Seconds()
	w := window{
		End:        edge.at.Sub(r.first.at).Seconds(),
		Rate:       float64(latencies.TotalCount()) / seconds,
		Events:     float64(edge.events-r.last.events) / seconds,
		P50:        millis(time.Duration(latencies.ValueAtPercentile(50))),
		P99:        millis(time.Duration(latencies.ValueAtPercentile(99))),
		Max:        millis(time.Duration(latencies.Max())),
		WaitedP99:  millis(time.Duration(closed.waits.ValueAtPercentile(99))),
		Rejected:   closed.rejected,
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
