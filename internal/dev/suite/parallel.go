package suite

import (
	"context"
	"flag"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"strconv"
	"strings"
	"testing"
)

// Configure tunes a test binary that opens many short-lived engines. Call it from TestMain. The
// -parallel flag and a lower GOGC take precedence. Benchmarks and fuzzing are not affected.
func Configure(m *testing.M) {
	SetParallel(8)
	if given("test.bench") || given("test.fuzz") {
		return
	}
	// An engine embeds sync.Pools, which keep it reachable for about three collections after Close.
	// At a GC percentage of 25, closed engines would therefore grow the heap to several gigabytes.
	// The ballast, which is never touched and lives as long as m, keeps collections infrequent.
	const gcPercent, ballastBytes = 15, 2 << 30
	if requested := debug.SetGCPercent(gcPercent); requested < gcPercent {
		debug.SetGCPercent(requested)
	} else {
		runtime.AddCleanup(m, func([][]byte) {}, untouched(ballastBytes))
	}
	disableHugePages()
}

// untouched allocates memory that does not become resident. The runtime clears a whole allocation if any
// of its pages was used before, so it is made in parts.
func untouched(bytes int64) (parts [][]byte) {
	const partBytes = 32 << 20

	for range bytes / partBytes {
		parts = append(parts, make([]byte, partBytes))
	}

	return parts
}

// SetParallel raises the default of -parallel to n. Tests that wait for elections, workers or other
// processes would leave the CPUs idle at the usual one test per CPU. Call it from TestMain.
func SetParallel(n int) {
	flag.Parse()
	if given("test.parallel") || given("test.fuzz") {
		return
	}
	if err := flag.Set("test.parallel", strconv.Itoa(max(n, runtime.GOMAXPROCS(0)))); err != nil {
		panic(err)
	}
}

func given(name string) (found bool) {
	flag.Visit(func(f *flag.Flag) { found = found || f.Name == name })
	return found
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
