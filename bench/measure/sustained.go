package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

const (
	// sustainedBudget starts archiving within seconds, where the default budget would take minutes.
	sustainedBudget = "256MiB"

	warmUpStep = 2 * time.Second
	warmUpMax  = 3 * time.Minute
	// backlogInterval is long for a poll, because reading metrics costs the server CPU time.
	backlogInterval = 25 * time.Millisecond
)

func addBudgetFlag(f *flag.FlagSet, budget *string) {
	f.StringVar(budget, "memory-budget", sustainedBudget, "the server's memory budget; a larger one delays archiving")
}

// background counts a server's work besides requests.
type background struct {
	SnapshotsBegun int `json:"snapshots_begun"`
	Snapshots      int `json:"snapshots"`
	Segments       int `json:"archived_segments"`
	Collections    int `json:"gc_cycles"`
}

func (b background) since(earlier background) background {
	return background{
		SnapshotsBegun: b.SnapshotsBegun - earlier.SnapshotsBegun,
		Snapshots:      b.Snapshots - earlier.Snapshots,
		Segments:       b.Segments - earlier.Segments,
		Collections:    b.Collections - earlier.Collections,
	}
}

// isSustained reports whether the work includes both a snapshot and archiving.
func (b background) isSustained() bool { return b.Snapshots > 0 && b.Segments > 0 }

// String lists the snapshots and archiving.
func (b background) String() string {
	return fmt.Sprintf("%d snapshots and %d archived segments", b.Snapshots, b.Segments)
}

// progress is the state of a server's background work.
type progress struct {
	background
	unindexed int // records that the views lack

	// The lags are in seconds. Consumers award points and have the other effects of an order.
	viewLag, consumerLag, webhookLag float64
}

// progress returns zero for a system other than Scrip.
func (t *target) progress(ctx context.Context) (progress, error) {
	if len(t.nodes) == 0 {
		return progress{}, nil
	}

	text, err := t.nodes[0].ops(ctx, "/metrics")
	if err != nil {
		return progress{}, err
	}

	return parseProgress(text)
}

func parseProgress(metrics string) (progress, error) {
	var errs []error

	highest := func(prefix string) float64 {
		samples, err := metricSamples(metrics, prefix)
		if err != nil {
			errs = append(errs, err)
			return 0
		}

		return slices.Max(samples)
	}

	p := progress{
		background: background{
			SnapshotsBegun: int(highest(`scrip_raftstore_cut_seconds_count{group="shard-`)),
			Snapshots:      int(highest(`scrip_raftstore_image_seconds_count{group="shard-`)),
			Segments:       int(highest("scrip_engine_seal_seconds_count")),
			Collections:    int(highest("go_gc_duration_seconds_count")),
		},
		unindexed:   int(highest("scrip_views_lag_records")),
		viewLag:     highest("scrip_views_lag_seconds"),
		consumerLag: highest("scrip_engine_consumer_lag_seconds"),
		webhookLag:  highest("scrip_engine_webhook_lag_seconds"),
	}

	return p, errors.Join(errs...)
}

// warmUp repeats a load until the server has written a snapshot and archived records, and returns its
// duration. It fails if that takes longer than limit.
func (t *target) warmUp(ctx context.Context, w *workload, step bench.PeerLoad, limit time.Duration) (time.Duration, error) {
	before, err := t.progress(ctx)
	if err != nil {
		return 0, err
	}

	var elapsed time.Duration

	for start := time.Now(); ; {
		if _, err := t.send(ctx, w, step); err != nil {
			return 0, err
		}
		elapsed = time.Since(start)

		now, err := t.progress(ctx)
		if err != nil {
			return 0, err
		}

		done := now.since(before.background)
		if done.isSustained() {
			break
		}
		if elapsed >= limit {
			return 0, fmt.Errorf("a warm-up of %s caused %s, but needs one of each; lower -memory-budget", limit, done)
		}
	}

	if err := t.awaitBacklog(ctx); err != nil {
		return 0, err
	}

	// Otherwise the work that is left would compete with the next load, which may be another system's.
	_, err = t.usageWhenIdle(ctx)

	return elapsed, err
}

// sendSustained is like send, but the rate includes the time until the views, points and webhook have
// caught up. A backlog therefore lowers it.
func (t *target) sendSustained(ctx context.Context, w *workload, load bench.PeerLoad) (round, error) {
	events, start := t.webhookEvents(), time.Now()

	r, err := t.send(ctx, w, load)
	if err != nil {
		return round{}, err
	}
	r.Events = float64(t.webhookEvents()-events) / time.Since(start).Seconds()

	if err := t.awaitBacklog(ctx); err != nil {
		return round{}, err
	}
	r.Rate = float64(r.Requests) / time.Since(start).Seconds()

	return r, nil
}

// awaitBacklog waits until the orders so far have had their effects. Other systems have none.
func (t *target) awaitBacklog(ctx context.Context) error {
	if len(t.nodes) == 0 {
		return nil
	}

	return t.nodes[0].awaitEvery(ctx, idleWait, backlogInterval, t.checkBacklog)
}

func (t *target) checkBacklog(ctx context.Context) error {
	if got, want := t.webhookEvents(), t.acks.Acknowledged; t.receiver != nil && got != want {
		return fmt.Errorf("%d webhooks for %d paid orders", got, want)
	}

	p, err := t.progress(ctx)

	switch {
	case err != nil:
		return err
	case p.consumerLag > 0:
		return fmt.Errorf("the journal's consumers are %.1f s behind", p.consumerLag)
	case p.unindexed > 0:
		return fmt.Errorf("the views are %d records behind", p.unindexed)
	}

	return nil
}
