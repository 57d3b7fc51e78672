package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	partZones = "zones"
	// zonesScale keeps the build of the retailer on three nodes well within a minute.
	zonesScale = 0.02
)

// zonesRun measures the reference retailer on clusters with a delay between their nodes.
type zonesRun struct {
	comparison
	retailer  *retailer.Retailer
	delays    []time.Duration // one way
	workloads []workload
	faults    []leaderFault
	plans     bool
	clusters  []*zonedCluster // one for each build
	report    zonesReport
}

func zonesCommand(ctx context.Context, args []string) error {
	z, err := newZonesRun(args)
	if err != nil {
		return err
	}
	if err := z.measureAll(ctx); err != nil {
		return err
	}

	text := z.head(ctx, commandLine("make bench-zones", args), "median (min–max)") + z.report.tables()

	return z.publish(z.report, partZones, text, nil, nil)
}

func newZonesRun(args []string) (_ *zonesRun, err error) {
	z := &zonesRun{delays: []time.Duration{time.Millisecond, 10 * time.Millisecond}}
	f := flag.NewFlagSet(partZones, flag.ContinueOnError)
	baseline := f.String("baseline", "", "another scrip binary to alternate with")
	scale := f.Float64("scale", zonesScale, "fraction of the reference retailer's full size; -quick uses the smallest")
	if err := z.parse(f, args, 2*time.Second); err != nil {
		return nil, err
	}

	z.clusters = []*zonedCluster{{name: systemScrip, binary: z.binary}}
	if *baseline != "" {
		z.clusters = append(z.clusters, &zonedCluster{name: systemBaseline, binary: *baseline})
	}

	if z.quick {
		*scale = retailer.ScaleMin
	}
	if z.retailer, err = retailer.New(retailer.Config{Seed: cartSeed, Scale: *scale}); err != nil {
		return nil, err
	}
	z.notes = []string{"three nodes, their proxies and the load generator share this machine", z.retailer.String()}

	z.workloads = slices.DeleteFunc(zonesWorkloads(z.retailer.Shop()), func(w workload) bool { return !strings.Contains(w.label(), z.only) })
	z.faults = slices.DeleteFunc(slices.Clone(leaderFaults), func(f leaderFault) bool { return !strings.Contains(f.name, z.only) })
	z.plans = *baseline == "" && strings.Contains(planWorkload, z.only) // a baseline may lack them
	if len(z.workloads)+len(z.faults) == 0 && !z.plans {
		return nil, fmt.Errorf("-only: no workload name contains %q", z.only)
	}

	return z, nil
}

// zonesWorkloads include one connection per node, which shows latency without queueing for the CPU.
func zonesWorkloads(shop *shopload.Shop) []workload {
	price := []shopload.Call{shopload.Price}

	return []workload{
		{name: "cart pricing", connections: zoneCount, shop: shop, calls: price},
		{name: "cart pricing", connections: 64, shop: shop, calls: price},
		{name: "whole checkout", connections: zoneCount, shop: shop, calls: shopload.Checkout()},
		{name: "whole checkout", connections: 64, shop: shop, calls: shopload.Checkout()},
	}
}

func (z *zonesRun) measureAll(ctx context.Context) (err error) {
	for _, c := range z.clusters {
		if c.dir, err = os.MkdirTemp(z.dir, "zones-"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, c.close(), os.RemoveAll(c.dir)) }()

		if err := z.prepare(ctx, c); err != nil {
			return fmt.Errorf("start %s: %w", c.name, err)
		}
	}

	// Failovers come first: restarts have less to replay, and overload lengthens election timeouts.
	for _, fault := range z.faults {
		if err := z.measureFailover(ctx, fault); err != nil {
			return fmt.Errorf("%s: %w", fault.name, err)
		}
	}

	for _, w := range z.workloads {
		if err := z.measureLoad(ctx, &w); err != nil {
			return fmt.Errorf("%s: %w", w.label(), err)
		}
	}

	if z.plans {
		if err := z.measurePlan(ctx); err != nil {
			return fmt.Errorf("%s: %w", planWorkload, err)
		}
	}

	for _, c := range z.clusters {
		if err := c.auditNodes(ctx); err != nil {
			return fmt.Errorf("audit of %s: %w", c.name, err)
		}
	}

	return nil
}

func (z *zonesRun) prepare(ctx context.Context, c *zonedCluster) error {
	if err := c.start(ctx); err != nil {
		return err
	}
	if err := c.buildRetailer(ctx, z.retailer); err != nil {
		return err
	}
	if err := c.nodes[0].createCatalog(ctx, new(workload)); err != nil {
		return err
	}

	_, err := c.usageWhenIdle(ctx)

	return err
}

// takeTurns calls measure for each delay and cluster in the rounds from first on, reversing the
// order in every other round. It returns the rows that measure has filled.
func (z *zonesRun) takeTurns(name string, first int, measure func(c *zonedCluster, row *zonesRow, n int) error) ([]zonesRow, error) {
	var rows []zonesRow
	for _, delay := range z.delays {
		for _, c := range z.clusters {
			rows = append(rows, zonesRow{Name: name, Delay: delay, System: c.name})
		}
	}

	for n := first; n <= z.rounds; n++ {
		for i := range rows {
			if n%2 == 1 {
				i = len(rows) - 1 - i
			}

			c, row := z.clusters[i%len(z.clusters)], &rows[i]
			c.delay.set(row.Delay)
			if err := measure(c, row, n); err != nil {
				return nil, fmt.Errorf("%s at %v: %w", c.name, row.Delay, err)
			}
		}
	}

	return rows, nil
}

func (z *zonesRun) measureFailover(ctx context.Context, fault leaderFault) error {
	rows, err := z.takeTurns(fault.name, 1, func(c *zonedCluster, row *zonesRow, n int) error {
		// Nodes campaign in a fixed order, so the leader rotates.
		elapsed, err := c.failover(ctx, fault, n%zoneCount)
		if err != nil {
			return err
		}

		row.Failovers = append(row.Failovers, 1000*elapsed.Seconds())
		logf("%s, %v, %s: %d ms", row.Name, row.Delay, row.System, elapsed.Milliseconds())
		_, err = c.usageWhenIdle(ctx)

		return err
	})
	z.report.Faults = append(z.report.Faults, rows...)

	return err
}

func (z *zonesRun) measureLoad(ctx context.Context, w *workload) error {
	rows, err := z.takeTurns(w.label(), 0, func(c *zonedCluster, row *zonesRow, n int) error {
		if err := c.lead(ctx, 0); err != nil {
			return err
		}

		load := visitLoad{
			shop: w.shop, calls: w.calls, prefix: fmt.Sprintf("load-%d-%v-%d-", len(z.report.Loads), row.Delay, n),
			connections: w.connections, visits: z.requests, duration: z.duration,
		}
		warmUp := n == 0
		if warmUp {
			load.duration /= 2
		}

		r, err := c.measureVisits(ctx, load)
		if err != nil || warmUp {
			return err
		}

		r.Delay = 1000 * c.delay.mean().Seconds()
		row.Rounds = append(row.Rounds, r)
		logf("%s, %v, %s: %.0f/s, p50 %.1f ms, p99 %.1f ms, CPU %.0f µs", row.Name, row.Delay, row.System, r.Rate, r.P50, r.P99, r.CPU)

		return nil
	})
	z.report.Loads = append(z.report.Loads, rows...)

	return err
}
