package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

// system starts a server for a workload, in an empty directory. It registers everything it starts
// in the target, which the caller closes even after an error.
type system struct {
	name  string
	start func(ctx context.Context, t *target, w *workload, dir string) error
}

// target is a running system.
type target struct {
	addr    string
	spread  []string    // if set, visits connect to these addresses in turn, instead of addr
	tls     *tls.Config // nil for plain HTTP
	code    string      // replaces the hot code in visits
	pids    []int
	nodes   []*scrip                             // empty for other systems
	stored  func(context.Context) (int64, error) // counts redemptions; nil if the system cannot
	closers []func() error
	acks    bench.Told // summed over all rounds
	loads   uint64     // calls of send, each of which has its own keys

	keepsFiles bool // the caller removes the parent directory
	isFloor    bool
	receiver   *webhookReceiver // nil without a webhook
}

// startIn starts a system in a new directory. The caller must close t, even after an error, which
// also removes the directory.
func (t *target) startIn(ctx context.Context, parent string, s system, w *workload) error {
	syscall.Sync() // otherwise the disk writes or frees the files of earlier work while this system runs

	dir, err := os.MkdirTemp(parent, "system-")
	if err != nil {
		return err
	}
	if !t.keepsFiles {
		t.closers = append(t.closers, func() error { return os.RemoveAll(dir) })
	}

	if err := s.start(ctx, t, w, dir); err != nil {
		return fmt.Errorf("start %s: %w", s.name, err)
	}

	return nil
}

func (t *target) close() (err error) {
	for i := len(t.closers) - 1; i >= 0; i-- {
		err = errors.Join(err, t.closers[i]())
	}
	return err
}

// round is one measured run. CPU time and heap are per request.
type round struct {
	Requests  int64   `json:"requests,omitempty"`
	Rate      float64 `json:"requests_per_second"`
	P50       float64 `json:"p50_ms,omitempty"`
	P99       float64 `json:"p99_ms"`
	CPU       float64 `json:"server_cpu_us"`
	Heap      float64 `json:"heap_bytes,omitempty"`
	Generator float64 `json:"generator_cpu_us,omitempty"`
	Response  float64 `json:"response_bytes,omitempty"`
	Shed      float64 `json:"shed_per_request,omitempty"`
	Delay     float64 `json:"mean_delay_ms,omitempty"` // between nodes, one way

	// Events is the rate at which the webhook's endpoint processed events under load.
	Events float64 `json:"webhook_events_per_second,omitempty"`
	// Background is the work that a sustained round of Scrip included.
	Background background `json:"background,omitzero"`
}

// series holds the rounds of one system on one workload.
type series struct {
	Workload string  `json:"workload"`
	System   string  `json:"system"`
	Rounds   []round `json:"rounds"`
}

// comparison measures systems in alternating rounds, because a machine's speed drifts.
type comparison struct {
	commonFlags
	rounds   int
	duration time.Duration
	only     string
	requests int64 // if set, ends a round before duration does
	results  []series
	notes    []string // added to the description of the run

	// For sustained workloads:
	sustainedDuration time.Duration // of a round
	budget            string        // Scrip's memory budget
}

// parse adds the shared flags to f, which is named for the command, and parses args. The default
// number of rounds is c.rounds, if set.
func (c *comparison) parse(f *flag.FlagSet, args []string, duration time.Duration) error {
	c.add(f, f.Name())
	f.IntVar(&c.rounds, "rounds", cmp.Or(c.rounds, 5), "number of measured rounds")
	f.DurationVar(&c.duration, "duration", duration, "duration of a round")
	f.StringVar(&c.only, "only", "", "run only workloads whose name contains this text, and write no page")
	if err := f.Parse(args); err != nil {
		return err
	}
	if c.rounds < 1 || c.duration <= 0 {
		return errors.New("-rounds and -duration must be positive")
	}
	if c.quick {
		c.rounds, c.duration = 1, 300*time.Millisecond
	}
	if c.only != "" {
		c.page = ""
	}
	if err := c.resolve(f); err != nil {
		return err
	}
	return requireDisk(c.dir)
}

// run measures each selected workload on freshly started systems.
func (c *comparison) run(ctx context.Context, workloads []workload, systems func(*workload) []system) error {
	for _, w := range workloads {
		if !strings.Contains(w.label(), c.only) {
			continue
		}
		w.codes = uint64(c.requests) * uint64(c.rounds+1)
		if c.requests == 0 {
			w.codes = uint64(c.duration.Seconds() * float64(c.rounds+1) * uniqueRateMax)
		}
		if err := c.alternate(ctx, &w, systems(&w)); err != nil {
			return fmt.Errorf("%s: %w", w.label(), err)
		}
	}
	if len(c.results) == 0 {
		return fmt.Errorf("-only: no workload name contains %q", c.only)
	}
	return nil
}

func (c *comparison) alternate(ctx context.Context, w *workload, systems []system) (err error) {
	targets, results := make([]target, len(systems)), make([]series, len(systems))
	for i, s := range systems {
		defer func() { err = errors.Join(err, targets[i].close()) }()
		if err := targets[i].startIn(ctx, c.dir, s, w); err != nil {
			return err
		}
		results[i] = series{Workload: w.label(), System: s.name}
	}

	warmUp, err := c.warmUp(ctx, targets, w)
	if err != nil {
		return fmt.Errorf("warm-up: %w", err)
	}

	for n := 1; n <= c.rounds || c.needsRound(&targets[0], w, results[0]); n++ {
		for i := range targets {
			if n%2 == 1 {
				i = len(targets) - 1 - i
			}
			r, err := c.measure(ctx, &targets[i], w, n)
			if err != nil {
				return fmt.Errorf("%s: %w", systems[i].name, err)
			}

			results[i].Rounds = append(results[i].Rounds, r)
			logf("%s, %s: %.0f/s, p99 %.1f ms, CPU %.1f µs, generator %.1f µs", w.label(), systems[i].name, r.Rate, r.P99, r.CPU, r.Generator)
		}
	}

	for i := range targets {
		if err := targets[i].audit(ctx, w); err != nil {
			return fmt.Errorf("audit of %s: %w", systems[i].name, err)
		}
	}
	c.results = append(c.results, results...)

	if c.sustains(&targets[0], w) {
		return c.noteBackground(results[0], warmUp)
	}

	return nil
}

// sustains reports whether a system gets a long warm-up and long rounds. The floor has no background
// work for them to include.
func (c *comparison) sustains(t *target, w *workload) bool {
	return w.sustained && c.sustainedDuration > 0 && !t.isFloor
}

// warmUp returns the duration of the first system's sustained warm-up, if any. That must be Scrip,
// and its peers get the same.
func (c *comparison) warmUp(ctx context.Context, targets []target, w *workload) (first time.Duration, err error) {
	for i := range targets {
		switch t := &targets[i]; {
		case !c.sustains(t, w):
			_, err = c.measure(ctx, t, w, 0)
		case i == 0:
			first, err = t.warmUp(ctx, w, closedLoop(warmUpStep), warmUpMax)
		case len(t.nodes) > 0:
			_, err = t.warmUp(ctx, w, closedLoop(warmUpStep), warmUpMax)
		default:
			_, err = t.measure(ctx, w, closedLoop(first))
		}

		if err != nil {
			return 0, err
		}
	}

	return first, nil
}

// needsRound reports whether Scrip's rounds still lack the work that the page requires. A slow machine gets up to
// twice their number.
func (c *comparison) needsRound(scrip *target, w *workload, s series) bool {
	return c.page != "" && c.sustains(scrip, w) && len(s.Rounds) < 2*c.rounds && !s.background().isSustained()
}

func (s series) background() (total background) {
	for _, r := range s.Rounds {
		total.Snapshots += r.Background.Snapshots
		total.Segments += r.Background.Segments
	}

	return total
}

// noteBackground describes the work in Scrip's rounds. Rounds without it are not published.
func (c *comparison) noteBackground(s series, warmUp time.Duration) error {
	total := s.background()

	if c.page != "" && !total.isSustained() {
		return fmt.Errorf("the rounds included %s, but the page needs one of each; increase -sustained", total)
	}

	c.notes = append(c.notes, fmt.Sprintf("%s: after a warm-up of %s, Scrip's %d rounds included %s", s.Workload, warmUp.Round(time.Second), len(s.Rounds), total))

	return nil
}

// measure runs round n. Round 0 is a short warm-up.
func (c *comparison) measure(ctx context.Context, t *target, w *workload, n int) (round, error) {
	load := bench.PeerLoad{Load: bench.Load{Duration: c.duration, Requests: c.requests}}
	if c.sustains(t, w) {
		load.Load.Duration = c.sustainedDuration
	}
	if n == 0 {
		load.Load.Duration /= 2
	}
	if w.unique {
		load.Count = w.codes / uint64(c.rounds+1)
		load.Unique, load.First = true, uint64(n)*load.Count
	}

	return t.measure(ctx, w, load)
}

// audit compares the stored redemptions with the acknowledged ones.
func (t *target) audit(ctx context.Context, w *workload) error {
	if w.soldOut && t.acks.Acknowledged != 1 {
		return fmt.Errorf("a single-use code was redeemed %d times", t.acks.Acknowledged)
	}
	if t.stored == nil {
		return nil
	}
	stored, err := t.stored(ctx)
	if err != nil {
		return err
	}
	return checkStored(&t.acks, stored)
}

// checkStored checks that exactly the acknowledged redemptions, and any with unknown outcome, are stored.
func checkStored(acks *bench.Told, stored int64) error {
	if acks.Double > 0 {
		return fmt.Errorf("%d redemptions were acknowledged to two requests", acks.Double)
	}
	if stored < acks.Acknowledged || stored > acks.Acknowledged+acks.Unknown {
		return fmt.Errorf("%d redemptions are stored, %d were acknowledged and %d are unknown", stored, acks.Acknowledged, acks.Unknown)
	}
	return nil
}
