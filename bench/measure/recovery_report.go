package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

// Upper bounds for the CPU time at the largest size.
const (
	goalRecoveryToBaseline = 0.25
	goalRecoveryGrowth     = 3
)

type recoveryReport struct {
	Shops []*soldShop `json:"shops"` // by ascending size
	Goals []goal      `json:"goals"`
}

func newRecoveryReport(shops []*soldShop) *recoveryReport {
	r := &recoveryReport{Shops: shops}
	smallest, largest := shops[0].Orders, shops[len(shops)-1].Orders
	current := r.shop(buildCurrent, largest)

	if baseline := r.shop(buildBaseline, largest); baseline != nil {
		for _, step := range []string{stepJoin, stepRestore} {
			what := fmt.Sprintf("CPU of a %s ÷ baseline, at %s orders", step, thousands(float64(largest)))
			r.Goals = append(r.Goals, newGoal(partRecovery, what, goalRecoveryToBaseline, true, "", cpuRatios(current.Steps[step], baseline.Steps[step])))
		}
	}

	if smallest < largest {
		small := r.shop(buildCurrent, smallest)

		for _, step := range []string{stepNonVoter, stepOnDemand} {
			what := fmt.Sprintf("CPU of a %s, at %s ÷ at %s orders", step, thousands(float64(largest)), thousands(float64(smallest)))
			r.Goals = append(r.Goals, newGoal(partRecovery, what, goalRecoveryGrowth, true, "", cpuRatios(current.Steps[step], small.Steps[step])))
		}
	}

	return r
}

// shop returns nil if the build was not measured.
func (r *recoveryReport) shop(build string, orders int64) *soldShop {
	i := slices.IndexFunc(r.Shops, func(s *soldShop) bool { return s.Build == build && s.Orders == orders })
	if i < 0 {
		return nil
	}

	return r.Shops[i]
}

// cpuRatios divides within each round. It is empty if either step was skipped.
func cpuRatios(costs, reference []recoveryCost) []float64 {
	ratios := make([]float64, min(len(costs), len(reference)))
	for i := range ratios {
		ratios[i] = costs[i].CPU / reference[i].CPU
	}

	return ratios
}

func (r *recoveryRun) head(ctx context.Context, command string) string {
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }

	writeHead(line, time.Now().UTC().Format("2006-01-02 15:04 MST"), new(bench.ThisMachine()), commit(ctx), command)
	line("- `--memory-budget %s`; a non-voter has `%s %s`", r.budget, flagArchiveCache, archiveCacheSize)
	line("- median of %d rounds%s\n", r.rounds, quickText(r.quick))

	return text.String()
}

// markdown lists the current build. The JSON report has the baseline's own figures, and all rounds.
func (r *recoveryReport) markdown() string {
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }

	current := slices.DeleteFunc(slices.Clone(r.Shops), func(s *soldShop) bool { return s.Build == buildBaseline })

	line("| orders | step | CPU s | wall s | peak resident MiB | CPU ÷ baseline |")
	line("| ---: | --- | ---: | ---: | ---: | ---: |")

	for _, shop := range current {
		for _, step := range recoverySteps {
			if len(shop.Steps[step]) > 0 {
				line("| %s | %s | %s |", thousands(float64(shop.Orders)), step, strings.Join(r.costCells(shop, step), " | "))
			}
		}
	}

	line("\n| orders | archive MiB | views MiB | archive ÷ baseline |")
	line("| ---: | ---: | ---: | ---: |")

	for _, shop := range current {
		ratio := ""
		if baseline := r.baselineOf(shop); baseline != nil {
			ratio = short(float64(shop.Size.Archive) / float64(baseline.Size.Archive))
		}

		line("| %s | %s | %s | %s |", thousands(float64(shop.Orders)), short(mebibytes(shop.Size.Archive)), short(mebibytes(shop.Size.Views)), ratio)
	}

	writeList(line, "Notes", r.notes())

	return text.String()
}

// baselineOf returns nil if there is no other build to compare with.
func (r *recoveryReport) baselineOf(shop *soldShop) *soldShop {
	return r.shop(buildBaseline, shop.Orders)
}

func (r *recoveryReport) costCells(shop *soldShop, step string) []string {
	costs := shop.Steps[step]

	column := func(figure func(recoveryCost) float64) string {
		values := make([]float64, len(costs))
		for i, cost := range costs {
			values[i] = figure(cost)
		}

		return medianCell(values)
	}

	var toBaseline []float64
	if baseline := r.baselineOf(shop); baseline != nil {
		toBaseline = cpuRatios(costs, baseline.Steps[step])
	}

	return []string{
		column(func(c recoveryCost) float64 { return c.CPU }),
		column(func(c recoveryCost) float64 { return c.Wall }),
		column(func(c recoveryCost) float64 { return float64(c.PeakResident >> 20) }),
		medianCell(toBaseline),
	}
}

// medianCell is empty for a figure that does not apply.
func medianCell(values []float64) string {
	if len(values) == 0 {
		return ""
	}

	return short(bench.SpreadOf(values).Median)
}

func mebibytes(bytes int64) float64 { return float64(bytes) / (1 << 20) }

// notes lists the baseline's version, skipped steps, and data that another version sold.
func (r *recoveryReport) notes() []string {
	var notes []string

	if baseline := r.baselineOf(r.Shops[0]); baseline != nil {
		notes = append(notes, "baseline: "+baseline.Version)
	}

	for _, shop := range r.Shops {
		if shop.SoldBy != shop.Version {
			notes = append(notes, fmt.Sprintf("%s: sold by %s", shop, shop.SoldBy))
		}

		for _, step := range recoverySteps {
			note := fmt.Sprintf("%s does not support a %s", shop.Build, step)
			if len(shop.Steps[step]) == 0 && !slices.Contains(notes, note) {
				notes = append(notes, note)
			}
		}
	}

	return notes
}
