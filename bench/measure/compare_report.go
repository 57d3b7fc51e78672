package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

// markdown describes the run and lists its results, and Scrip's relative to the reference system.
func (c *comparison) markdown(ctx context.Context, command, reference string) string {
	return c.head(ctx, command, "median (min–max)") + resultsTable(c.results) + ratiosTable(c.results, reference)
}

// head describes the run and the statistic that its table shows.
func (c *comparison) head(ctx context.Context, command, statistic string) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	writeHead(line, time.Now().UTC().Format("2006-01-02 15:04 MST"), new(bench.ThisMachine()), commit(ctx), command)
	for _, note := range c.notes {
		line("- %s", note)
	}

	line("- %s of %s%s\n", statistic, c.roundsText(), quickText(c.quick))
	return b.String()
}

// roundsText describes the number and length of the rounds.
func (c *comparison) roundsText() string {
	switch {
	case c.requests > 0:
		return fmt.Sprintf("%d rounds of %s requests per call, after a warm-up", c.rounds, thousands(float64(c.requests)))
	case c.sustainedDuration > 0:
		return fmt.Sprintf("%d rounds of %s for sales, with `--memory-budget %s`, and of %s for pricing, declines and the floor",
			c.rounds, c.sustainedDuration, c.budget, c.duration)
	}

	return fmt.Sprintf("%d rounds of %s, after a warm-up", c.rounds, c.duration)
}

func resultsTable(results []series) string {
	hasEvents := func(s series) bool { return s.Rounds[0].Events > 0 }
	showsEvents := slices.ContainsFunc(results, hasEvents)

	columns := []string{"requests/s", "CPU µs/request", "p99 ms", "heap bytes/request"}
	if showsEvents {
		columns = append(columns, "webhook events/s")
	}

	text := "| workload | system | " + strings.Join(columns, " | ") + " |\n| --- | --- |" + strings.Repeat(" ---: |", len(columns)) + "\n"
	for _, s := range results {
		text += fmt.Sprintf("| %s | %s |%s", s.Workload, s.System, cells(s.Rounds))

		switch {
		case hasEvents(s):
			text += " " + figureText(s.Rounds, roundEvents) + " |"
		case showsEvents:
			text += " |"
		}
		text += "\n"
	}

	return text
}

// ratiosTable divides within each round, which cancels the machine's drift.
func ratiosTable(results []series, reference string) string {
	var rows string
	for _, s := range results {
		at := slices.IndexFunc(results, func(o series) bool { return o.Workload == s.Workload && o.System == reference })
		variant, isScrip := strings.CutPrefix(s.System, systemScrip)
		if !isScrip || at < 0 {
			continue
		}
		ratios := make([]round, len(s.Rounds))
		for i, a := range s.Rounds {
			b := results[at].Rounds[i]
			ratios[i] = round{Rate: a.Rate / b.Rate, CPU: a.CPU / b.CPU, P99: a.P99 / b.P99}
		}
		rows += fmt.Sprintf("| %s |%s\n", s.Workload+variant, strings.TrimSuffix(cells(ratios), " |"))
	}
	if rows == "" {
		return ""
	}
	return "\n| Scrip ÷ " + reference + " | rate | CPU | p99 |\n| --- | ---: | ---: | ---: |\n" + rows
}

// spreads returns the rate, CPU time, p99 and heap across rounds.
func spreads(rounds []round) (out [4]bench.Spread) {
	for column := range out {
		var values []float64
		for _, r := range rounds {
			values = append(values, [...]float64{r.Rate, r.CPU, r.P99, r.Heap}[column])
		}
		out[column] = bench.SpreadOf(values)
	}
	return out
}

func cells(rounds []round) (text string) {
	for _, s := range spreads(rounds) {
		if s.Max > 0 {
			text += " " + spreadText(s)
		}
		text += " |"
	}
	return text
}

func spreadText(s bench.Spread) string {
	return fmt.Sprintf("%s (%s–%s)", short(s.Median), short(s.Min), short(s.Max))
}

func roundCPU(r round) float64    { return r.CPU }
func roundDelay(r round) float64  { return r.Delay }
func roundEvents(r round) float64 { return r.Events }
func roundP50(r round) float64    { return r.P50 }
func roundP99(r round) float64    { return r.P99 }
func roundRate(r round) float64   { return r.Rate }

// figureText formats the median and range of a figure.
func figureText(rounds []round, figure func(round) float64) string {
	values := make([]float64, len(rounds))
	for i, r := range rounds {
		values[i] = figure(r)
	}

	return spreadText(bench.SpreadOf(values))
}

// ratioText is like figureText, but divides each figure by the reference's of the same round.
func ratioText(rounds, reference []round, figure func(round) float64) string {
	return spreadText(ratioSpread(rounds, reference, figure))
}

func ratioSpread(rounds, reference []round, figure func(round) float64) bench.Spread {
	values := make([]float64, len(rounds))
	for i, r := range rounds {
		values[i] = figure(r) / figure(reference[i])
	}

	return bench.SpreadOf(values)
}
