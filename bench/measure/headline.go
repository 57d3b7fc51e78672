package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/internal/shopload"
)

const (
	systemPlainIO      = "Scrip without io_uring"
	headlinePromotions = 1000
)

func headlineWorkloads(shop *shopload.Shop) []workload {
	return []workload{
		{name: "checkout", connections: 1, alsoPlainIO: true},
		{name: "checkout", connections: 64, alsoPlainIO: true},
		{name: "checkout", connections: 256},
		{name: "sold-out decline", connections: 256, soldOut: true},
		{name: "cart pricing", connections: 64, shop: shop, calls: []shopload.Call{shopload.Price}},
		{name: "whole checkout", connections: 64, shop: shop, calls: shopload.Checkout()},
	}
}

// headlineCommand compares Scrip with its peers, and updates the page, the README and the chart.
func headlineCommand(ctx context.Context, args []string) error {
	var c comparison
	if err := c.parse(flag.NewFlagSet(partHeadline, flag.ContinueOnError), args, 1500*time.Millisecond); err != nil {
		return err
	}

	shop := newShop(shopload.GenerateCarts(generatedCarts, cartSeed), headlinePromotions)
	c.notes = append(c.notes, shop.String())
	if err := c.run(ctx, headlineWorkloads(shop), c.headlineSystems); err != nil {
		return err
	}
	text := c.markdown(ctx, commandLine("make bench-headline", args), systemService)
	if err := c.publish(c.results, partHeadline, text, nil, nil); err != nil || c.page == "" {
		return err
	}
	return errors.Join(rewrite(readme, partHeadline, readmeSummary(c.results)), writeChart(c.page))
}

func (c *comparison) headlineSystems(w *workload) []system {
	systems := []system{scripSystem(systemScrip, c.binary), {systemService, startService}}
	if w.alsoPlainIO {
		systems = append(systems, scripSystem(systemPlainIO, c.binary, noIOUring))
	}
	if !w.soldOut && w.shop == nil { // the floor has no quantity limit or promotions
		systems = append(systems, system{systemFloor, startFloor})
	}
	return systems
}

// readmeSummary lists the medians of Scrip and the Redis service.
func readmeSummary(results []series) string {
	text := "| Workload | System | Requests/s | CPU µs/request | p99 ms |\n| --- | --- | ---: | ---: | ---: |\n"
	for _, s := range results {
		if s.System != systemFloor {
			v := spreads(s.Rounds)
			text += fmt.Sprintf("| %s | %s | %s | %.0f | %.1f |\n", s.Workload, s.System, thousands(v[0].Median), v[1].Median, v[2].Median)
		}
	}
	return text
}
