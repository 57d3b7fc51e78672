package main

import (
	"context"
	"flag"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

const systemBaseline = "baseline"

var featureWorkloads = []workload{
	{name: "redemption", connections: 64},
	{name: "unique codes", connections: 64, unique: true},
	{name: "rule and budget", connections: 64, ruled: true},
	{name: "three stacked codes", connections: 64, extraCodes: []string{"SECOND", "THIRD"}},
	{name: "25 order lines", connections: 64, extraLines: 22},
	{name: "three-node cluster", connections: 64, followers: 2},
	{name: "validation", connections: 64, kind: bench.Validate},
	{name: "qualification against 5 promotions", connections: 64, kind: bench.Qualify},
}

// featuresCommand measures variations of a redemption, optionally against another binary.
func featuresCommand(ctx context.Context, args []string) error {
	var c comparison
	f := flag.NewFlagSet(partFeatures, flag.ContinueOnError)
	baseline := f.String("baseline", "", "another scrip binary to alternate with; no page is written")
	if err := c.parse(f, args, time.Second); err != nil {
		return err
	}
	systems := []system{scripSystem(systemScrip, c.binary)}
	if *baseline != "" {
		systems = append(systems, scripSystem(systemBaseline, *baseline))
		c.page = ""
	}
	if err := c.run(ctx, featureWorkloads, func(*workload) []system { return systems }); err != nil {
		return err
	}

	command := commandLine("make bench-features", args)
	if *baseline != "" || len(c.results) < len(featureWorkloads) {
		return c.publish(c.results, partFeatures, c.markdown(ctx, command, systemBaseline), nil, nil)
	}
	return c.publish(c.results, partFeatures, c.head(ctx, command, "median")+relativeTable(c.results), nil, nil)
}

// relativeTable divides each workload's medians by those of the first, so that the headline remains
// the only published figure for a plain redemption.
func relativeTable(results []series) string {
	plain := spreads(results[0].Rounds)

	text := "| workload | rate | CPU | p99 |\n| --- | ---: | ---: | ---: |\n"
	for _, s := range results[1:] {
		varied := spreads(s.Rounds)
		ratio := func(column int) float64 { return varied[column].Median / plain[column].Median }
		text += fmt.Sprintf("| %s | %.2f | %.2f | %.2f |\n", s.Workload, ratio(0), ratio(1), ratio(2))
	}

	return text
}
