package suite

import (
	"context"
	"flag"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"strconv"
	"strings"
	"testing"
)

// Configure sets the defaults of a test binary. Call it from TestMain, before the tests run.
// The -parallel flag and GOGC take precedence.
func Configure() {
	// Most tests wait for elections and background workers, so one test per CPU leaves it idle.
	const minParallel = 8
	flag.Parse()
	explicit := false
	flag.Visit(func(f *flag.Flag) {
		explicit = explicit || f.Name == "test.parallel" || f.Name == "test.fuzz"
	})
	if !explicit {
		if err := flag.Set("test.parallel", strconv.Itoa(max(minParallel, runtime.GOMAXPROCS(0)))); err != nil {
			panic(err)
		}
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(300) // as in the server
	}
	disableHugePages()
}

// Parallel is t.Parallel for harnesses, and must be called from the test's goroutine. It has no
// effect on benchmarks, on subtests, which may share state with their parent, or on tests that are
// already parallel or have called Serial, t.Setenv or t.Chdir.
//
// It also labels the test's goroutines, so `go tool pprof -tags` reports CPU time per test.
func Parallel(tb testing.TB) {
	name, _, subtest := strings.Cut(tb.Name(), "/")
	t, ok := tb.(*testing.T)
	if !ok {
		return
	}
	pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("test", name)))
	if subtest {
		return
	}
	// Package testing reveals whether a test can become parallel only by panicking, which it does
	// before it changes any state.
	defer func() {
		p := recover()
		if message, _ := p.(string); p != nil && !strings.Contains(message, "t.Parallel") {
			panic(p)
		}
	}()
	t.Parallel()
}

// Serial keeps a test from running alongside others, for example because it counts allocations.
// Call it before any harness.
func Serial(t testing.TB) {
	t.Setenv("SCRIP_TEST_SERIAL", t.Name()) // t.Setenv rules out t.Parallel
}

// Cleanup is t.Cleanup for a function that references a lot of memory, such as an engine. Package
// testing keeps the cleanup functions of parallel tests reachable until the last test has finished.
func Cleanup(t testing.TB, f func()) {
	t.Cleanup(func() {
		f()
		f = nil
	})
}
