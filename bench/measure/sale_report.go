package main

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

type saleReport struct {
	Workload  string  `json:"workload"`
	Sustained float64 `json:"sustained_per_second"`
	Offered   float64 `json:"offered_per_second"`
	saleResult
	Control saleResult `json:"control,omitzero"` // on the Redis service
}

// saleResult is the sale on one system.
type saleResult struct {
	Windows    []window   `json:"windows"`
	Rejected   float64    `json:"rejected_per_request"`
	Background background `json:"background"`
}

func (s *saleRun) head(ctx context.Context, command string) string {
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }

	writeHead(line, time.Now().UTC().Format("2006-01-02 15:04 MST"), new(bench.ThisMachine()), commit(ctx), command)
	line("- `--memory-budget %s`; windows of %s; the sustained rate is that of %d connections%s\n", s.budget, s.window, sustainedConnections, quickText(s.quick))

	return text.String()
}

// spread summarizes a figure across the windows.
func (s *saleResult) spread(figure func(window) float64) bench.Spread {
	values := make([]float64, len(s.Windows))
	for i, w := range s.Windows {
		values[i] = figure(w)
	}

	return bench.SpreadOf(values)
}

func (s *saleResult) p99() bench.Spread { return s.spread(func(w window) float64 { return w.P99 }) }

// medianAndWorst returns a function that formats a figure of a sale's windows.
func medianAndWorst(figure func(window) float64) func(*saleResult) string {
	return func(s *saleResult) string { return short(s.spread(figure).Median) + ", " + short(s.spread(figure).Max) }
}

func (r *saleReport) markdown() string {
	hasControl := len(r.Control.Windows) > 0

	var text strings.Builder

	row := func(name, ofScrip, ofControl string) {
		if hasControl {
			ofScrip += " | " + ofControl
		}

		fmt.Fprintf(&text, "| %s | %s |\n", name, ofScrip)
	}
	compare := func(name string, format func(*saleResult) string) {
		row(name, format(&r.saleResult), format(&r.Control))
	}

	row(r.Workload, systemScrip, systemService)
	row("---", "---:", "---:")
	row("requests/s, sustained and offered", thousands(r.Sustained)+", "+thousands(r.Offered), thousands(r.Offered))

	if events := r.spread(func(w window) float64 { return w.Events }); events.Max > 0 {
		row("webhook events/s, median window", thousands(events.Median), "")
	}

	compare("windows", func(s *saleResult) string { return strconv.Itoa(len(s.Windows)) })
	compare("p50 ms, median and worst window", medianAndWorst(func(w window) float64 { return w.P50 }))
	compare("p99 ms, median and worst window", medianAndWorst(func(w window) float64 { return w.P99 }))
	compare("p99 ms of the wait for a connection, likewise", medianAndWorst(func(w window) float64 { return w.WaitedP99 }))
	compare("worst p99 ÷ median p99", func(s *saleResult) string { return fmt.Sprintf("%.2f", s.p99().Max/s.p99().Median) })
	compare("slowest request", func(s *saleResult) string {
		return short(s.spread(func(w window) float64 { return w.Max }).Max) + " ms"
	})
	compare("rejected requests", func(s *saleResult) string { return fmt.Sprintf("%.4f%%", 100*s.Rejected) })

	if hasControl {
		row("median p99 ÷ the service's", fmt.Sprintf("%.2f", r.p99().Median/r.Control.p99().Median), "")
	}

	row("highest lag of views, points or webhook", fmt.Sprintf("%.1f s", r.spread(func(w window) float64 { return w.Lag }).Max), "")
	row("snapshots and archived segments", fmt.Sprintf("%d, %d", r.Background.Snapshots, r.Background.Segments), "")

	return text.String()
}
