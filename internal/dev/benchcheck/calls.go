package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	callsBenchmark      = "BenchmarkCalls"
	guideBenchmark      = "BenchmarkGuide"
	retailerBenchmark   = "BenchmarkRetailer"
	productionBenchmark = "BenchmarkProduction"

	// boundarySymbol is called before and after each window of requests.
	boundarySymbol = "github.com/scrip-engine/scrip/internal/dev/benchcheck.windowBoundary"

	// Tables and buffers grow in some windows, so allocations need many. Valgrind is too slow for that.
	allocationWindows  = 9
	instructionWindows = 3
)

var (
	windowLine     = regexp.MustCompile(`(?m)^(Benchmark\w+/\S+) .*$`)
	callgrindTotal = regexp.MustCompile(`(?m)^totals: (\d+)`)
)

// benchmark returns the name of the row's top-level benchmark.
func (r *row) benchmark() string {
	name, _, _ := strings.Cut(r.name, "/")

	return name
}

// isCall reports whether the row is one of several calls that its benchmark measures together.
func (r *row) isCall() bool {
	return slices.Contains([]string{callsBenchmark, guideBenchmark, retailerBenchmark, productionBenchmark}, r.benchmark())
}

// measureCalls returns a row for each window of each call.
func measureCalls(first *row, binary string) ([]row, error) {
	args := func(windows int) []string {
		return []string{
			"-test.run=^$", "-test.bench=^" + first.benchmark() + "$", "-test.benchtime=1x",
			"-visits=" + strconv.Itoa(first.iterations), "-windows=" + strconv.Itoa(windows),
		}
	}

	out, err := first.in(exec.Command(binary, args(allocationWindows)...)).CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("run: %w\n%s", err, out)
	}

	var windows []row
	for _, match := range windowLine.FindAllSubmatch(out, -1) {
		window := row{name: string(match[1])}
		if err := window.read(match[0]); err != nil {
			return nil, err
		}
		windows = append(windows, window)
	}
	if !countsInstructions {
		return windows, nil
	}

	dumps := binary + "." + first.benchmark()
	tool := []string{"--tool=callgrind", "--fair-sched=yes", "--dump-before=" + boundarySymbol, "--callgrind-out-file=" + dumps, binary}
	if out, err := first.in(exec.Command("valgrind", append(tool, args(instructionWindows)...)...)).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("valgrind: %w\n%s", err, out)
	}

	calls := len(windows) / allocationWindows

	for i := range calls * instructionWindows {
		// Odd dumps hold the work between two windows.
		total, err := readDump(dumps + "." + strconv.Itoa(2*(i+1)))
		if err != nil {
			return nil, err
		}
		windows[i].instructions = total / float64(first.iterations)
	}

	return windows, nil
}

func readDump(path string) (instructions float64, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return 0, err
	}

	match := callgrindTotal.FindSubmatch(text)
	if match == nil {
		return 0, fmt.Errorf("%s has no instruction count", path)
	}

	return strconv.ParseFloat(string(match[1]), 64)
}

// summarize returns a call's best window for comparing, and its median for recording. Background
// work only ever adds to a window.
func summarize(want *row, windows []row, record bool) (row, error) {
	var allocs, sizes, counts []float64
	for _, w := range windows {
		if w.name != want.name {
			continue
		}

		allocs, sizes = append(allocs, w.allocs), append(sizes, w.bytes)
		if w.instructions > 0 {
			counts = append(counts, w.instructions)
		}
	}
	if len(allocs) == 0 {
		return row{}, errors.New("the benchmark does not make this call")
	}

	pick := func(values []float64) float64 {
		slices.Sort(values)
		if record {
			return values[len(values)/2]
		}
		return values[0]
	}

	got := *want
	got.allocs, got.bytes = pick(allocs), pick(sizes)
	if len(counts) > 0 {
		got.instructions = pick(counts)
	}

	return got, nil
}
