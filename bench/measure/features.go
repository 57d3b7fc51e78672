package main

import (
	"context"
	"flag"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

const systemBaseline = "baseline"

var featureWorkloads = []workload{
	{name: "checkout", connections: 64},
	{name: "unique codes", connections: 64, unique: true},
	{name: "rule and budget", connections: 64, ruled: true},
	{name: "three stacked codes", connections: 64, extraCodes: []string{"SECOND", "THIRD"}},
	{name: "25 order lines", connections: 64, extraLines: 22},
	{name: "three-node cluster", connections: 64, followers: 2},
	{name: "validation", connections: 64, kind: bench.Validate},
	{name: "qualification against 5 promotions", connections: 64, kind: bench.Qualify},
}

// featuresCommand measures variations of the checkout, optionally against another binary.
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
	return c.publish(c.results, partFeatures, c.markdown(ctx, commandLine("make bench-features", args), systemBaseline), nil, nil)
}
