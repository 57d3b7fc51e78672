package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"
)

var headlineWorkloads = []workload{
	{name: "checkout", connections: 64},
	{name: "checkout", connections: 256},
	{name: "sold-out decline", connections: 256, soldOut: true},
	{name: "checkout", connections: 1},
}

// headlineCommand compares Scrip with its peers, and updates the page, the README and the chart.
func headlineCommand(ctx context.Context, args []string) error {
	var c comparison
	if err := c.parse(flag.NewFlagSet(partHeadline, flag.ContinueOnError), args, 2*time.Second); err != nil {
		return err
	}
	if err := c.run(ctx, headlineWorkloads, c.headlineSystems); err != nil {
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
	if !w.soldOut { // the floor has no quantity limit
		systems = append(systems, system{systemFloor, startFloor})
	}
	return systems
}

// readmeSummary lists the medians of Scrip and the Redis service.
func readmeSummary(results []series) string {
	text := "A checkout has a new customer, a per-customer limit, three order lines, an idempotency key and the full response.\n\n" +
		"| Workload | System | Requests/s | CPU µs/request | p99 ms |\n| --- | --- | ---: | ---: | ---: |\n"
	for _, s := range results {
		if s.System != systemFloor {
			v := spreads(s.Rounds)
			text += fmt.Sprintf("| %s | %s | %s | %.0f | %.1f |\n", s.Workload, s.System, thousands(v[0].Median), v[1].Median, v[2].Median)
		}
	}
	return text
}
