package main

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/bench"
)

// The parts of docs/concepts/benchmarks.md that are written by measurements.
const (
	partPeers    = "peers"
	partScale    = "scale"
	partHeadline = "headline" // of README.md, too
	partFeatures = "features"
)

// replacePart puts text between the markers of a part.
func replacePart(page []byte, part, text string) ([]byte, error) {
	begin, end := fmt.Appendf(nil, "<!-- measured: %s -->\n", part), fmt.Appendf(nil, "<!-- end of %s -->\n", part)
	from := bytes.Index(page, begin)
	to := bytes.Index(page, end)
	if from < 0 || to < from || bytes.Count(page, begin) != 1 || bytes.Count(page, end) != 1 {
		return nil, fmt.Errorf("the page does not have the markers %q and %q once each, in this order", begin, end)
	}
	out := append([]byte(nil), page[:from+len(begin)]...)
	out = append(append(out, '\n'), strings.TrimSpace(text)...)
	return append(append(out, "\n\n"...), page[to:]...), nil
}

// rewrite replaces a part of a file.
func rewrite(path, part, text string) error {
	page, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	page, err = replacePart(page, part, text)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return os.WriteFile(path, page, 0o644)
}

func (r *peersReport) markdown() string {
	var b strings.Builder
	line := func(format string, args ...any) { _, _ = fmt.Fprintf(&b, format+"\n", args...) } // into memory: cannot fail
	writeHead(line, r.Began.Format("2006-01-02 15:04 MST"), &r.Machine, r.Commit, r.Command)
	if v := r.Versions[systemPostgres]; v != "" {
		line("- %s: %s", systemPostgres, v)
	}
	line("- fdatasync of 4 KiB appended, p50 / p99 in ms, before each round and after the last: %s", deviceText(r.Device))
	line("- %d rounds; %v measured after %v of warm-up per run (batches: %v); closed loop, one request in flight per connection%s",
		r.Settings.Rounds, r.Settings.Duration, r.Settings.WarmUp, r.Settings.BatchTime, quickText(r.Settings.Quick))
	line("\nMedian redemptions per second (responses, for declines and the bare handler). Ranges and latencies are Scrip's. " +
		"In concurrent runs, PostgreSQL uses the faster of 32 and 64 connections.\n")
	line("| load | connections | Scrip | min–max | p50 ms | p99 ms | PostgreSQL | bare handler |\n" +
		"| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |")
	for _, c := range r.Cells {
		if c.System != systemScrip && c.System != systemEngine {
			continue
		}
		load := c.Load
		if c.System == systemEngine {
			load += ", in process"
		}
		rate := c.over(throughputOf)
		p50, p99 := c.over(func(s *sample) float64 { return s.P50 }), c.over(func(s *sample) float64 { return s.P99 })
		line("| %s | %d | %s | %s–%s | %s | %s | %s | %s |", load, c.Connections,
			thousands(rate.Median), thousands(rate.Min), thousands(rate.Max), latency(p50), latency(p99),
			r.peer(c, systemPostgres), r.peer(c, systemBare))
	}
	writeList(line, "Not measured", r.NotMeasured)
	writeList(line, "Failed runs", r.Failures)
	if len(r.Failures) == 0 {
		line("\nEvery audit of every run was clean.")
	}
	return b.String()
}

// peer formats another system's best rate for c's load, or "" if it was not measured.
func (r *peersReport) peer(c *cell, system string) string {
	var cells []*cell
	switch {
	case system == systemPostgres && c.Connections == 1:
		cells = r.find(systemPostgres, c.Load, 1)
	case system == systemPostgres:
		cells = r.find(systemPostgres, c.Load, 32, 64)
	case system == systemBare:
		cells = r.find(systemBare, loadAny, c.Connections)
	}
	rates := values(r.byRound(throughputOf, cells...))
	if len(rates) == 0 {
		return ""
	}
	return thousands(bench.SpreadOf(rates).Median)
}

func writeHead(line func(string, ...any), when string, m *bench.Machine, commit, command string) {
	line("- measured: %s, by `%s`", when, command)
	line("- machine: %s, %d cores, %d MiB, %s; %s, GOMAXPROCS %d", m.CPU, m.Cores, m.MemoryMiB, m.Kernel, m.Go, m.GOMAXPROCS)
	line("- commit: %s", commit)
}

func quickText(quick bool) string {
	if quick {
		return ". **A quick run: short, and not to be quoted**"
	}
	return ""
}

func writeFigures(line func(string, ...any), goals []goal) {
	line("| measurement | result | min–max |\n| --- | ---: | ---: |")
	for i := range goals {
		if g := &goals[i]; !g.Missing {
			between := short(g.Low) + "–" + short(g.High)
			if g.Low == g.High { // it was measured once
				between = ""
			}
			line("| %s | %s%s | %s |", g.What, short(g.Value), g.Unit, between)
		}
	}
}

func goalsText(goals []goal) string {
	var b strings.Builder
	for i := range goals {
		g := &goals[i]
		sign, verdict := "≥", "not reached"
		if g.Most {
			sign = "≤"
		}
		if g.reached() {
			verdict = "reached"
		}
		figure := short(g.Value) + g.Unit
		if g.Missing {
			figure, verdict = "-", "not measured"
		}
		fmt.Fprintf(&b, "%s  %s: %s, goal %s %s%s: %s\n", g.Name, g.What, figure, sign, short(g.Goal), g.Unit, verdict)
	}
	return b.String()
}

func writeList(line func(string, ...any), title string, items []string) {
	if len(items) == 0 {
		return
	}
	line("\n%s:\n", title)
	for _, item := range items {
		line("- %s", strings.ReplaceAll(item, "\n", " "))
	}
}

func deviceText(device []bench.Fdatasync) string {
	var parts []string
	for _, d := range device {
		parts = append(parts, fmt.Sprintf("%.3f / %.3f", d.P50, d.P99))
	}
	return strings.Join(parts, ", ")
}

func latency(s bench.Spread) string {
	if s.Max == 0 {
		return ""
	}
	return fmt.Sprintf("%.2f", s.Median)
}

// short prints ratios with two digits and large numbers in groups.
func short(v float64) string {
	if math.Abs(v) >= 100 {
		return thousands(v)
	}
	return strings.TrimSuffix(fmt.Sprintf("%.2f", v), ".00")
}

// thousands prints a whole number in groups of three.
func thousands(v float64) string {
	digits := fmt.Sprintf("%.0f", v)
	var b strings.Builder
	for i, d := range digits {
		if i > 0 && (len(digits)-i)%3 == 0 && digits[i-1] != '-' {
			b.WriteByte(',')
		}
		b.WriteRune(d)
	}
	return b.String()
}
