package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	workloadRedemption = "redemption"
	workloadProduction = "production checkout"

	systemPlainIO      = "Scrip without io_uring"
	headlinePromotions = 1000
	// headlineScale keeps the two builds of the retailer within about a minute.
	headlineScale = 0.1
)

func headlineWorkloads(shop *shopload.Shop, r *retailer.Retailer) []workload {
	redemption := sustainedRedemption()
	redemption.alsoPlainIO = true

	// A baseline of v1.7.0 needs these defaults to record the payment.
	paying := []string{"--defaults", wire.Defaults202701}

	return []workload{
		redemption,
		{name: "sold-out decline", connections: 256, soldOut: true},
		{name: "cart pricing", connections: 64, shop: shop, calls: []shopload.Call{shopload.Price}},
		{name: "checkout", connections: 64, shop: shop, calls: twoCalls(), sustained: true, serverFlags: paying},
		{name: "production cart pricing", connections: 64, retailer: r, shop: r.Shop(), calls: []shopload.Call{shopload.Price}},
		productionCheckout(r),
	}
}

func sustainedRedemption() workload {
	return workload{name: workloadRedemption, connections: 64, returning: true, sustained: true}
}

func productionCheckout(r *retailer.Retailer) workload {
	return workload{name: workloadProduction, connections: 64, retailer: r, shop: r.Shop(), calls: twoCalls(), sustained: true}
}

// twoCalls returns the checkout of docs/guides/checkout.md.
func twoCalls() []shopload.Call {
	return []shopload.Call{shopload.ReserveForPayment, shopload.RedeemPaid}
}

func productionRetailer(scale float64) (*retailer.Retailer, error) {
	return retailer.New(retailer.Config{Seed: cartSeed, Scale: scale, Production: true})
}

// headlineCommand compares Scrip with its peers, and updates the page, the README and the chart.
func headlineCommand(ctx context.Context, args []string) error {
	c := comparison{rounds: 3}

	f := flag.NewFlagSet(partHeadline, flag.ContinueOnError)
	addBudgetFlag(f, &c.budget)
	f.DurationVar(&c.sustainedDuration, "sustained", 20*time.Second, "duration of a round that sells, in place of -duration")
	if err := c.parse(f, args, 2*time.Second); err != nil {
		return err
	}

	if c.sustainedDuration <= 0 {
		return errors.New("-sustained must be positive")
	}
	if c.quick {
		c.sustainedDuration = 0
	}

	r, err := productionRetailer(headlineScale)
	if err != nil {
		return err
	}

	shop := newShop(shopload.GenerateCarts(generatedCarts, cartSeed), headlinePromotions)
	c.notes = append(c.notes, shop.String(), r.String())
	if err := c.run(ctx, headlineWorkloads(shop, r), c.headlineSystems); err != nil {
		return err
	}
	text := c.markdown(ctx, commandLine("make bench-headline", args), systemService)
	if err := c.publish(c.results, partHeadline, text, nil, nil); err != nil || c.page == "" {
		return err
	}

	return errors.Join(
		rewrite(readme, partRates, readmeRates(c.results, bench.ThisMachine().Cores)),
		rewrite(readme, partHeadline, readmeSummary(c.results)+"\nMedians of "+c.roundsText()+"."),
		writeChart(c.page),
	)
}

func (c *comparison) headlineSystems(w *workload) []system {
	var flags []string
	if w.sustained {
		flags = []string{"--memory-budget", c.budget}
	}

	if w.retailer != nil { // the service has no catalog, rules or competing offers
		return []system{productionSystem(c.binary, flags...)}
	}

	systems := []system{scripSystem(systemScrip, c.binary, flags...), {systemService, startService}}
	if w.alsoPlainIO {
		systems = append(systems, scripSystem(systemPlainIO, c.binary, append(flags, noIOUring)...))
	}
	if !w.soldOut && w.shop == nil { // the floor has no quantity limit or promotions
		systems = append(systems, system{systemFloor, startFloor})
	}
	return systems
}

// readmeRates states Scrip's sustained rates, for the README's first screen.
func readmeRates(results []series, cores int) string {
	rate := func(name string) string {
		at := slices.IndexFunc(results, func(s series) bool { return strings.HasPrefix(s.Workload, name+",") && s.System == systemScrip })

		return thousands(spreads(results[at].Rounds)[0].Median)
	}

	return fmt.Sprintf("On %d cores, with every write synced to disk, one server [sustains](#performance-and-limitations) **%s redemptions** of one code\n"+
		"a second, or **%s production checkouts** of about 20 lines with promotions, points and a webhook.\n",
		cores, rate(workloadRedemption), rate(workloadProduction))
}

// readmeSummary lists Scrip's medians, with one row for each workload over 64 connections.
func readmeSummary(results []series) string {
	text := "| Workload, 64 connections | Requests/s | CPU µs/request | p99 ms | CPU ÷ " + systemService + " |\n" +
		"| --- | ---: | ---: | ---: | ---: |\n"

	for _, s := range results {
		name, listed := strings.CutSuffix(s.Workload, ", 64 connections")
		if !listed || s.System != systemScrip {
			continue
		}

		v := spreads(s.Rounds)
		text += fmt.Sprintf("| %s | %s | %s | %.1f | %s |\n",
			name, thousands(v[0].Median), thousands(v[1].Median), v[2].Median, cpuAgainstService(s, results))
	}

	return text
}

// cpuAgainstService formats the median ratio of CPU times within a round.
func cpuAgainstService(s series, results []series) string {
	at := slices.IndexFunc(results, func(o series) bool { return o.Workload == s.Workload && o.System == systemService })
	if at < 0 {
		return "not compared"
	}

	return fmt.Sprintf("%.2f", ratioSpread(s.Rounds, results[at].Rounds, roundCPU).Median)
}
