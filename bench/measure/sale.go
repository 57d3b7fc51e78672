package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	partSale = "sale"

	// saleShare is the part of the sustained rate that a sale offers.
	saleShare = 0.7
)

// saleRun offers a fixed rate for a long time, to find stalls that an average would hide.
type saleRun struct {
	commonFlags
	workload workload
	system   system
	budget   string

	rate             float64       // sustained; 0 until it is measured
	rateDuration     time.Duration // of the closed loop that measures it
	duration, window time.Duration
}

func saleCommand(ctx context.Context, args []string) error {
	s, err := newSaleRun(args)
	if err != nil {
		return err
	}
	if err := requireDisk(s.dir); err != nil {
		return err
	}

	report, err := s.measure(ctx)
	if err != nil {
		return err
	}

	var failures []string
	if s.page != "" && !report.Background.isSustained() {
		s.page = ""
		failures = append(failures, fmt.Sprintf("the sale included %s, but the page needs one of each; increase -duration", report.Background))
	}

	text := s.head(ctx, commandLine("make bench-sale", args)) + report.markdown()

	return s.publish(report, partSale, text, nil, failures)
}

func newSaleRun(args []string) (*saleRun, error) {
	s := &saleRun{rateDuration: 40 * time.Second}

	f := flag.NewFlagSet(partSale, flag.ContinueOnError)
	s.add(f, partSale)
	addBudgetFlag(f, &s.budget)
	name := f.String("workload", "redemption", "redemption, or production for the production shop's checkout, which leaves the page as it is")
	connections := f.Int("connections", 64, "number of connections; a request that finds none free waits")
	f.Float64Var(&s.rate, "rate", 0, "the sustained rate, of which 70% is offered; 0 measures it first")
	f.DurationVar(&s.duration, "duration", 10*time.Minute, "duration of the sale")
	f.DurationVar(&s.window, "window", 10*time.Second, "duration of a window")

	if err := f.Parse(args); err != nil {
		return nil, err
	}
	if s.quick {
		s.rateDuration, s.duration, s.window = 500*time.Millisecond, 1500*time.Millisecond, 500*time.Millisecond
	}

	switch {
	case s.rate < 0:
		return nil, errors.New("-rate must not be negative")
	case s.window <= 0 || s.duration < s.window || s.duration%s.window != 0:
		return nil, errors.New("-duration must be a multiple of -window, and both must be positive")
	}

	if err := s.resolve(f); err != nil {
		return nil, err
	}
	if err := s.selectWorkload(*name); err != nil {
		return nil, err
	}
	s.workload.connections = *connections

	return s, nil
}

func (s *saleRun) selectWorkload(name string) error {
	flags := []string{"--memory-budget", s.budget}

	switch name {
	case "redemption":
		s.workload, s.system = sustainedRedemption(), scripSystem(systemScrip, s.binary, flags...)
	case "production":
		scale := headlineScale
		if s.quick {
			scale = retailer.ScaleMin
		}

		r, err := productionRetailer(scale)
		if err != nil {
			return err
		}
		s.workload, s.system = productionCheckout(r), productionSystem(s.binary, flags...)
		s.page = "" // the page has only the sale of redemptions
	default:
		return fmt.Errorf("-workload: %q must be redemption or production", name)
	}

	return nil
}

func (s *saleRun) measure(ctx context.Context) (_ *saleReport, err error) {
	// A disk can take seconds to free the first server's files, so they stay until the sale has ended.
	if s.dir, err = os.MkdirTemp(s.dir, "sale-"); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(s.dir)) }()

	if s.rate == 0 {
		if err := s.onNewServer(ctx, s.measureRate); err != nil {
			return nil, fmt.Errorf("sustained rate: %w", err)
		}
	}

	report := &saleReport{Workload: s.workload.label(), Sustained: s.rate, Offered: saleShare * s.rate}
	sell := func(ctx context.Context, t *target) error { return s.sell(ctx, t, report) }

	return report, s.onNewServer(ctx, sell)
}

// onNewServer runs a load on empty data, and audits it.
func (s *saleRun) onNewServer(ctx context.Context, load func(context.Context, *target) error) (err error) {
	t := target{keepsFiles: true}
	defer func() { err = errors.Join(err, t.close()) }()

	if err := t.startIn(ctx, s.dir, s.system, &s.workload); err != nil {
		return err
	}
	if err := load(ctx, &t); err != nil {
		return err
	}

	return t.audit(ctx, &s.workload)
}

func (s *saleRun) measureRate(ctx context.Context, t *target) error {
	if !s.quick {
		warmUp, err := t.warmUp(ctx, &s.workload, closedLoop(warmUpStep), warmUpMax)
		if err != nil {
			return err
		}
		logf("snapshots and archiving began within %s", warmUp.Round(time.Second))
	}

	r, err := t.measure(ctx, &s.workload, closedLoop(s.rateDuration))
	if err != nil {
		return err
	}

	s.rate = r.Rate
	logf("sustained: %.0f/s, p99 %.1f ms, CPU %.0f µs, with %s", r.Rate, r.P99, r.CPU, r.Background)

	return nil
}

// sell runs the open loop, and logs each window as it ends.
func (s *saleRun) sell(ctx context.Context, t *target, report *saleReport) error {
	logf("offering %.0f/s for %s", report.Offered, s.duration)

	windows, err := newWindowRecorder(ctx, t)
	if err != nil {
		return err
	}

	load := bench.PeerLoad{Load: bench.Load{Rate: report.Offered, Arrivals: bench.Poisson, Duration: s.duration}}

	running, fail := context.WithCancelCause(shopload.WithObserver(ctx, windows.observe))
	defer fail(nil)

	// The last window stays open for the responses that arrive after the load's duration.
	var watcher sync.WaitGroup
	watcher.Go(func() {
		if err := windows.closeEvery(running, s.window, int(s.duration/s.window)-1); err != nil {
			fail(err)
		}
	})

	if _, err := t.send(running, &s.workload, load); err != nil {
		fail(err)
	}
	watcher.Wait()

	if err := context.Cause(running); err != nil {
		return err
	}
	if err := windows.closeWindow(ctx); err != nil {
		return err
	}
	report.Windows, report.Background = windows.closed, windows.total()

	return t.awaitBacklog(ctx)
}
