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
)

const (
	partSale = "sale"

	// saleShare is the part of the sustained rate that a sale offers.
	saleShare = 0.7

	// sustainedConnections measure that rate, as in the headline. They are too few for the sale: while a sync is
	// slow, they would limit the batches, and so the rate.
	sustainedConnections = 64
	saleConnections      = 256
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
	control          time.Duration // of the same sale on the Redis service; 0 for none
	connections      int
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
	f.IntVar(&s.connections, "connections", saleConnections, "number of connections in the sale; a request that finds none free waits")
	f.Float64Var(&s.rate, "rate", 0, "the sustained rate, of which 70% is offered; 0 measures it first")
	f.DurationVar(&s.duration, "duration", 10*time.Minute, "duration of the sale")
	f.DurationVar(&s.control, "control", 2*time.Minute, "duration of the same sale on the Redis service, which keeps every order in memory; 0 omits it")
	f.DurationVar(&s.window, "window", 10*time.Second, "duration of a window")

	if err := f.Parse(args); err != nil {
		return nil, err
	}
	if s.quick {
		s.rateDuration, s.duration, s.window = 500*time.Millisecond, 1500*time.Millisecond, 500*time.Millisecond
		s.control = min(s.control, s.window)
	}

	switch {
	case s.rate < 0:
		return nil, errors.New("-rate must not be negative")
	case s.window <= 0 || s.duration < s.window || s.duration%s.window != 0:
		return nil, errors.New("-duration must be a multiple of -window, and both must be positive")
	case s.control < 0 || s.control%s.window != 0:
		return nil, errors.New("-control must be a multiple of -window")
	}

	if err := s.resolve(f); err != nil {
		return nil, err
	}
	if err := s.selectWorkload(*name); err != nil {
		return nil, err
	}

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
		s.page = ""   // the page has only the sale of redemptions
		s.control = 0 // the service has no catalog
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
		s.workload.connections = sustainedConnections

		if err := s.onNewServer(ctx, s.system, s.measureRate); err != nil {
			return nil, fmt.Errorf("sustained rate: %w", err)
		}
	}

	s.workload.connections, s.workload.mayBeShed = s.connections, true

	report := &saleReport{Workload: s.workload.label(), Sustained: s.rate, Offered: saleShare * s.rate}

	if report.saleResult, err = s.sellOn(ctx, s.system, s.duration); err != nil || s.control == 0 {
		return report, err
	}

	report.Control, err = s.sellOn(ctx, system{systemService, startService}, s.control)

	return report, err
}

func (s *saleRun) sellOn(ctx context.Context, on system, duration time.Duration) (result saleResult, err error) {
	logf("offering %s %.0f/s for %s", on.name, saleShare*s.rate, duration)

	err = s.onNewServer(ctx, on, func(ctx context.Context, t *target) (err error) {
		result, err = s.sell(ctx, t, duration)
		return err
	})

	return result, err
}

// onNewServer runs a load on empty data, and audits it.
func (s *saleRun) onNewServer(ctx context.Context, on system, load func(context.Context, *target) error) (err error) {
	t := target{keepsFiles: true}
	defer func() { err = errors.Join(err, t.close()) }()

	if err := t.startIn(ctx, s.dir, on, &s.workload); err != nil {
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
func (s *saleRun) sell(ctx context.Context, t *target, duration time.Duration) (saleResult, error) {
	windows, err := newWindowRecorder(ctx, t)
	if err != nil {
		return saleResult{}, err
	}

	load := bench.PeerLoad{Load: bench.Load{Rate: saleShare * s.rate, Arrivals: bench.Poisson, Duration: duration}, Observe: windows.observe}

	running, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	// The last window stays open for the responses that arrive after the load's duration.
	var watcher sync.WaitGroup
	watcher.Go(func() {
		if err := windows.closeEvery(running, s.window, int(duration/s.window)-1); err != nil {
			fail(err)
		}
	})

	sent, err := t.send(running, &s.workload, load)
	if err != nil {
		fail(err)
	}
	watcher.Wait()

	if err := context.Cause(running); err != nil {
		return saleResult{}, err
	}
	if err := windows.closeWindow(ctx); err != nil {
		return saleResult{}, err
	}

	return saleResult{Windows: windows.closed, Rejected: sent.Shed, Background: windows.total()}, t.awaitBacklog(ctx)
}
