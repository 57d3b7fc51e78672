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
	partScale    = "scale"
	partHeadline = "headline" // of README.md, too
	partRates    = "rates"    // of README.md only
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
