package main

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"os/exec"
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

// capacityArgs describe the retailer as its operator would.
func capacityArgs(s retailer.Size) []string {
	const (
		secondsPerWeek = 7 * 24 * 3600
		// A cart matches 11 weekly promotions, two member prices and three offers on the order.
		lines, matching = 20, 16
		newEvery        = 3
	)

	return strings.Fields(fmt.Sprintf("capacity -o json --rate %g --days %d --codes 0 --cards %d --customers %d --lines %d "+
		"--products %d --live-promotions %d --ended-promotions %d --matching-promotions %d",
		float64(s.Orders)/secondsPerWeek, 7*s.Weeks, s.Codes(), s.Regulars+s.Weeks*s.Orders/newEvery, lines,
		s.Products+s.SKUs(), s.Promotions(), s.Weeks*s.Promotions(), matching))
}

// compareCapacity compares the estimate with the built directory, and with the peak memory of the stages
// that have run.
func (r *retailerRun) compareCapacity(ctx context.Context) error {
	out, err := exec.CommandContext(ctx, r.binary, capacityArgs(r.retailer.Size())...).Output()
	if err != nil {
		return fmt.Errorf("scrip capacity: %w", err)
	}

	var predicted engine.CapacityAnswer
	if err := json.Unmarshal(out, &predicted); err != nil {
		return err
	}

	disk, err := treeBytes(r.builtDir(r.config.Weeks))
	if err != nil {
		return err
	}
	peak, err := statusBytes(r.aged.pids[0], "VmHWM")
	if err != nil {
		return err
	}

	r.report.addEstimate("disk", predicted.DiskUsed, disk)
	r.report.addEstimate("peak resident memory", predicted.MinResident, peak)
	r.report.addGoal("peak resident memory ÷ its estimate", float64(peak)/float64(predicted.MinResident), 1, "")

	return nil
}

func (r *retailerReport) addEstimate(name string, predicted, measured int64) {
	r.add(name+", and the estimate of `scrip capacity`", "%d MiB, %d MiB", measured>>20, predicted>>20)
	r.addGoal("error of the estimate for "+name, 100*math.Abs(float64(predicted)/float64(measured)-1), goalEstimatePercent, "%")
}
