package main

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/bench"
)

// partStages is the part of the page with the steps of a redemption.
const partStages = "stages"

type stage struct {
	name      string
	pkg       string
	benchmark string
	budget    float64 // microseconds
}

// stages returns the steps of an HTTP redemption with their CPU budgets. Bare HTTP costs 26.7 µs
// per request on two cores, including the client; reaching 75% of its throughput leaves 9 µs.
func stages() []stage {
	return []stage{
		{"decode the request", "wire", "BenchmarkDecodeRedeem", 1.5},
		{"authenticate", "engine/test", "BenchmarkStageAuthenticate", 0.3},
		{"begin: code, customer, key, fingerprint", "engine/test", "BenchmarkStageBegin", 0.5},
		{"evaluate: look-up, discount, checks", "engine/test", "BenchmarkStageEvaluate", 1.0},
		{"propose: write the command", "engine/test", "BenchmarkStagePropose", 0.3},
		{"log share, park and wake-up, 128 callers", "raftstore", "BenchmarkPropose/callers=128", 3.0},
		{"apply", "shard", "BenchmarkApplyRedeem", 1.0},
		{"render the response", "engine/test", "BenchmarkStageRender", 1.0},
	}
}

const (
	stageRuns = "3"
	stageTime = "300ms"
)

type stageResult struct {
	Name   string    `json:"name"`
	Budget float64   `json:"budget_us"`
	Micros []float64 `json:"microseconds"`
}

// measureStages runs the benchmarks of all stages.
func measureStages(ctx context.Context, root string) (out []stageResult, err error) {
	for _, s := range stages() {
		logf("stage: %s", s.name)
		cmd := exec.CommandContext(ctx, "go", "test", "./"+s.pkg, "-run", "^$", "-bench", anchored(s.benchmark), "-benchtime", stageTime, "-count", stageRuns)
		cmd.Dir = root
		text, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("%s %s: %w: %.500s", s.pkg, s.benchmark, err, text)
		}
		nanos, err := parseBenchmark(string(text))
		if err != nil {
			return nil, fmt.Errorf("%s %s: %w", s.pkg, s.benchmark, err)
		}
		result := stageResult{Name: s.name, Budget: s.budget}
		for _, n := range nanos {
			result.Micros = append(result.Micros, n/1e3)
		}
		logf("  %.2f µs, budget %.1f", bench.SpreadOf(result.Micros).Median, s.budget)
		out = append(out, result)
	}
	return out, nil
}

func anchored(name string) string { return "^" + strings.ReplaceAll(name, "/", "$/^") + "$" }

// parseBenchmark reads the nanoseconds of each line of go test -bench.
func parseBenchmark(text string) (nanos []float64, err error) {
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		if len(fields) < 4 || !strings.HasPrefix(fields[0], "Benchmark") || fields[3] != "ns/op" {
			continue
		}
		n, err := strconv.ParseFloat(fields[2], 64)
		if err != nil {
			return nil, fmt.Errorf("%q: %w", strings.TrimSpace(line), err)
		}
		nanos = append(nanos, n)
	}
	if len(nanos) == 0 {
		return nil, errors.New("no benchmark ran")
	}
	return nanos, nil
}

func stagesMarkdown(results []stageResult) string {
	var b strings.Builder
	line := func(format string, args ...any) { _, _ = fmt.Fprintf(&b, format+"\n", args...) } // into memory: cannot fail
	line("| step | µs | min–max |\n| --- | ---: | ---: |")
	sum := 0.0
	for _, r := range results {
		s := bench.SpreadOf(r.Micros)
		sum += s.Median
		line("| %s | %.2f | %.2f–%.2f |", r.Name, s.Median, s.Min, s.Max)
	}
	line("| total | %.2f | |", sum)
	return b.String()
}
