package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

type saleReport struct {
	Workload   string     `json:"workload"`
	Sustained  float64    `json:"sustained_per_second"`
	Offered    float64    `json:"offered_per_second"`
	Windows    []window   `json:"windows"`
	Background background `json:"background"`
}

func (s *saleRun) head(ctx context.Context, command string) string {
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }

	writeHead(line, time.Now().UTC().Format("2006-01-02 15:04 MST"), new(bench.ThisMachine()), commit(ctx), command)
	line("- `--memory-budget %s`; %d windows of %s%s\n", s.budget, s.duration/s.window, s.window, quickText(s.quick))

	return text.String()
}

// spread summarizes a figure across the windows.
func (r *saleReport) spread(figure func(window) float64) bench.Spread {
	values := make([]float64, len(r.Windows))
	for i, w := range r.Windows {
		values[i] = figure(w)
	}

	return bench.SpreadOf(values)
}

func (r *saleReport) markdown() string {
	p50 := r.spread(func(w window) float64 { return w.P50 })
	p99 := r.spread(func(w window) float64 { return w.P99 })
	slowest := r.spread(func(w window) float64 { return w.Max })
	lag := r.spread(func(w window) float64 { return w.Lag })
	events := r.spread(func(w window) float64 { return w.Events })

	var text strings.Builder
	row := func(name, format string, args ...any) {
		fmt.Fprintf(&text, "| %s | %s |\n", name, fmt.Sprintf(format, args...))
	}

	row(r.Workload, "measured")
	row("---", "---:")
	row("requests/s, sustained and offered", "%s, %s", thousands(r.Sustained), thousands(r.Offered))
	if events.Max > 0 {
		row("webhook events/s, median window", "%s", thousands(events.Median))
	}
	row("p50 ms, median and worst window", "%s, %s", short(p50.Median), short(p50.Max))
	row("p99 ms, median and worst window", "%s, %s", short(p99.Median), short(p99.Max))
	row("worst p99 ÷ median p99", "%.2f", p99.Max/p99.Median)
	row("slowest request", "%s ms", short(slowest.Max))
	row("highest lag of views, points or webhook", "%.1f s", lag.Max)
	row("snapshots and archived segments", "%d, %d", r.Background.Snapshots, r.Background.Segments)

	return text.String()
}
