package main

import (
	"cmp"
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
	callsBenchmark = "BenchmarkCalls"
	// boundarySymbol is called before and after each window of requests.
	boundarySymbol = "github.com/scrip-engine/scrip/internal/dev/benchcheck.windowBoundary"
)

var (
	windowLine     = regexp.MustCompile(`(?m)^(` + callsBenchmark + `/\S+) .*$`)
	callgrindTotal = regexp.MustCompile(`(?m)^totals: (\d+)`)
)

// isCall reports whether the row is one of the calls that callsBenchmark measures together.
func (r *row) isCall() bool { return strings.HasPrefix(r.name, callsBenchmark+"/") }

// measureCalls returns a row for each window of each call.
func measureCalls(first *row, binary string) ([]row, error) {
	args := []string{"-test.run=^$", "-test.bench=^" + callsBenchmark + "$", "-test.benchtime=1x", "-visits=" + strconv.Itoa(first.iterations)}
	out, err := first.in(exec.Command(binary, args...)).CombinedOutput()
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

	dumps := binary + ".calls"
	tool := []string{"--tool=callgrind", "--fair-sched=yes", "--dump-before=" + boundarySymbol, "--callgrind-out-file=" + dumps, binary}
	if out, err := first.in(exec.Command("valgrind", append(tool, args...)...)).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("valgrind: %w\n%s", err, out)
	}

	for i := range windows {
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
		if w.name == want.name {
			allocs, sizes, counts = append(allocs, w.allocs), append(sizes, w.bytes), append(counts, w.instructions)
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
	got.instructions = cmp.Or(pick(counts), want.instructions) // kept where they are not counted

	return got, nil
}
