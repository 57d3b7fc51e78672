package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	retailerConnections = 16
	// redemptionInterval is far from saturation, where queueing would hide the delays of an import.
	redemptionInterval = 10 * time.Millisecond
)

func (r *retailerRun) load(prefix string, calls ...shopload.Call) visitLoad {
	return visitLoad{shop: r.retailer.Shop(), calls: calls, prefix: prefix, connections: retailerConnections, visits: r.requests, duration: r.duration}
}

func (r *retailerRun) compareCPU(ctx context.Context) error {
	if err := r.serveCopy(ctx, r.firstWeek, 0); err != nil {
		return err
	}

	// Both shops have then compiled the same products.
	if err := errors.Join(r.priceEverySKU(ctx, r.firstWeek), r.priceEverySKU(ctx, r.aged)); err != nil {
		return err
	}

	if err := r.compareCalls(ctx, "pricing", shopload.Price); err != nil {
		return err
	}
	if err := r.compareCalls(ctx, "checkout", shopload.Checkout()...); err != nil {
		return err
	}

	return r.firstWeek.kill() // no later stage needs it
}

func (r *retailerRun) compareCalls(ctx context.Context, name string, calls ...shopload.Call) error {
	rounds := map[*shopServer][]round{}
	servers := []*shopServer{r.aged, r.firstWeek}

	for n := range r.rounds + 1 { // round 0 is the warm-up
		for _, s := range servers {
			result, err := s.measureVisits(ctx, r.load(fmt.Sprintf("%s-%d-", name, n), calls...))
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			rounds[s] = append(rounds[s], result)
		}
		slices.Reverse(servers)
	}

	aged, first := rounds[r.aged][1:], rounds[r.firstWeek][1:]
	r.report.add(name+" CPU µs in the first week", "%s", figureText(first, roundCPU))
	r.report.add(name+" CPU µs with the history", "%s", figureText(aged, roundCPU))
	r.report.add(name+" CPU ÷ first week, by round", "%s", ratioText(aged, first, roundCPU))
	r.report.addGoal(name+" CPU ÷ first week, over all rounds", meanCPU(aged)/meanCPU(first), goalAgedCPURatio, "")

	return nil
}

// meanCPU includes the garbage collections and snapshots that a median of rounds would miss.
func meanCPU(rounds []round) float64 {
	var cpu, visits float64
	for _, r := range rounds {
		cpu += r.CPU * r.Rate
		visits += r.Rate
	}

	return cpu / visits
}

// measureImport compares redemptions during an import with those before and after it.
func (r *retailerRun) measureImport(ctx context.Context) error {
	if _, err := r.aged.measureVisits(ctx, r.load("warm-", shopload.RedeemCart)); err != nil {
		return err
	}

	before, err := r.aged.measureVisits(ctx, r.steadyRedemptions("before-"))
	if err != nil {
		return err
	}
	during, err := r.redeemDuringImport(ctx)
	if err != nil {
		return err
	}
	after, err := r.aged.measureVisits(ctx, r.steadyRedemptions("after-"))
	if err != nil {
		return err
	}

	r.report.add("redemption p50 ms before, during and after it", "%.1f, %.1f, %.1f", before.P50, during.P50, after.P50)
	r.report.add("redemption p99 ms before, during and after it", "%.1f, %.1f, %.1f", before.P99, during.P99, after.P99)
	r.report.addGoal("redemption p99 during the import ÷ without", 2*during.P99/(before.P99+after.P99), goalImportP99Ratio, "")

	return nil
}

func (r *retailerRun) steadyRedemptions(prefix string) visitLoad {
	load := r.load(prefix, shopload.RedeemCart)
	load.interval = redemptionInterval
	load.duration *= time.Duration(2 * r.rounds) // long enough to include a garbage collection

	return load
}

func (r *retailerRun) redeemDuringImport(ctx context.Context) (round, error) {
	load := r.steadyRedemptions("during-")
	load.visits, load.duration = 0, 0

	v, err := r.aged.connect(ctx, load)
	if err != nil {
		return round{}, err
	}

	importing, finish := context.WithCancel(ctx)
	imported := make(chan error)
	go func() {
		err := r.retailer.ImportCatalog(ctx, r.aged.api, 1)
		finish()
		imported <- err
	}()

	began := time.Now()
	result, err := v.run(importing)
	if err := errors.Join(err, <-imported, v.close()); err != nil {
		return round{}, err
	}
	r.report.add("import that changes every product and SKU, under load", "%.0f s", time.Since(began).Seconds())

	return result, r.aged.awaitIndexes(ctx)
}

// measureRestarts kills the server first, while its log has the writes of the earlier stages.
func (r *retailerRun) measureRestarts(ctx context.Context) error {
	if err := r.measureRestart(ctx, "kill", r.aged.kill); err != nil {
		return err
	}

	return r.measureRestart(ctx, "stop", r.aged.stop)
}

func (r *retailerRun) measureRestart(ctx context.Context, name string, end func() error) error {
	load := r.load(name+"-", shopload.Checkout()...)
	v, err := r.aged.connect(ctx, load)
	if err != nil {
		return err
	}

	before, err := r.aged.node.redeemed(ctx, r.aged.code)
	if err == nil {
		_, err = v.run(ctx)
	}
	if err := errors.Join(err, v.close(), end()); err != nil {
		return err
	}

	began := time.Now()
	if err := r.aged.start(ctx); err != nil {
		return err
	}
	r.report.addBounded("start until ready, after a "+name, time.Since(began).Seconds(), goalRestartSeconds, " s")

	after, err := r.aged.node.redeemed(ctx, r.aged.code)
	if want := before + v.finished.Load(); err == nil && after != want {
		return fmt.Errorf("redemptions after a %s = %d, want %d", name, after, want)
	}

	return err
}
