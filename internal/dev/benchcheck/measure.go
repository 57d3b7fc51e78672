package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// wholeProcessRuns is how often the allocations of a whole-process benchmark are measured.
const wholeProcessRuns = 5

// runner measures rows in order, and reuses a package's test binary for consecutive ones.
type runner struct {
	binary string
	record bool

	built   string // the package in binary
	windows []row  // of all calls of one benchmark
}

func (r *runner) run(want *row) (got row, err error) {
	if r.built != want.pkg {
		build := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-w", "-o", r.binary, "./"+want.pkg)
		if out, err := build.CombinedOutput(); err != nil {
			return got, fmt.Errorf("build: %w\n%s", err, out)
		}
		r.built = want.pkg
	}
	if !want.isCall() {
		return measure(want, r.binary, r.record)
	}

	measured := len(r.windows) > 0 && r.windows[0].benchmark() == want.benchmark()
	if !measured {
		if r.windows, err = measureCalls(want, r.binary); err != nil {
			return got, err
		}
	}

	return summarize(want, r.windows, r.record)
}

// measure runs a benchmark. Of several runs, it returns the worst for recording and the best for
// comparing, so that background work cannot fail the check.
func measure(want *row, binary string, record bool) (got row, err error) {
	got = *want
	runs := 1
	if want.wholeProcess() {
		runs = wholeProcessRuns
	}
	var allocs, sizes []float64
	for range runs {
		out, err := want.command(binary, want.iterations).CombinedOutput()
		if err != nil {
			return got, fmt.Errorf("run: %w\n%s", err, out)
		}
		if err := got.read(out); err != nil {
			return got, err
		}
		allocs, sizes = append(allocs, got.allocs), append(sizes, got.bytes)
	}
	got.allocs, got.bytes = slices.Min(allocs), slices.Min(sizes)
	if record {
		got.allocs, got.bytes = slices.Max(allocs), slices.Max(sizes)
	}
	if want.wholeProcess() && countsInstructions {
		got.instructions, err = want.countInstructions(binary)
	}
	return got, err
}

func (r *row) command(binary string, iterations int) *exec.Cmd {
	return r.in(exec.Command(binary, r.arguments(iterations)...))
}

func (r *row) arguments(iterations int) []string {
	pattern := "^" + strings.ReplaceAll(r.name, "/", "$/^") + "$"
	return []string{"-test.run=^$", "-test.bench=" + pattern, "-test.benchmem", "-test.benchtime=" + strconv.Itoa(iterations) + "x"}
}

// in runs a command where go test would.
func (r *row) in(c *exec.Cmd) *exec.Cmd {
	c.Dir = filepath.FromSlash(r.pkg)
	c.Env = append(os.Environ(), "GOMAXPROCS=1")
	if r.wholeProcess() { // collections and preemption signals depend on timing
		c.Env = append(c.Env, "GOGC=off", "GODEBUG=asyncpreemptoff=1")
	}
	return c
}

func (r *row) read(out []byte) error {
	line := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(r.name) + `\s.*$`).Find(out)
	if line == nil {
		return fmt.Errorf("no line of the benchmark in\n%s", out)
	}
	fields := strings.Fields(string(line))
	for i := 1; i < len(fields); i++ {
		var into *float64
		switch fields[i] {
		case "B/op":
			into = &r.bytes
		case "allocs/op":
			into = &r.allocs
		default:
			continue
		}
		v, err := strconv.ParseFloat(fields[i-1], 64)
		if err != nil {
			return err
		}
		*into = v
	}
	return nil
}

// countsInstructions is true on the platform for which instructions are recorded.
const countsInstructions = runtime.GOOS == "linux" && runtime.GOARCH == "amd64"

// countInstructions returns the instructions per operation. It subtracts a run of two iterations,
// the fewest for which the testing package repeats the setup as it does for a long run.
func (r *row) countInstructions(binary string) (float64, error) {
	var counts [2]float64
	for i, iterations := range [...]int{2, 2 + r.iterations} {
		args := []string{"--tool=cachegrind", "--cache-sim=no", "--fair-sched=yes", "--cachegrind-out-file=" + binary + ".out", binary}
		out, err := r.in(exec.Command("valgrind", append(args, r.arguments(iterations)...)...)).CombinedOutput()
		if err != nil {
			return 0, fmt.Errorf("valgrind: %w\n%s", err, out)
		}
		if counts[i], err = instructions(out); err != nil {
			return 0, err
		}
	}
	return (counts[1] - counts[0]) / float64(r.iterations), nil
}

// instructions parses Cachegrind's summary.
func instructions(out []byte) (float64, error) {
	match := regexp.MustCompile(`== I +refs: +([\d,]+)`).FindSubmatch(out)
	if match == nil {
		return 0, fmt.Errorf("valgrind reported no instruction count:\n%s", out)
	}
	return strconv.ParseFloat(strings.ReplaceAll(string(match[1]), ",", ""), 64)
}
