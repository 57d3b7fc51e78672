package suite

import (
	"sync/atomic"
	"testing"
)

func TestSizes(t *testing.T) {
	for _, c := range []struct {
		size, points string
		want         int
	}{{"", "", 20}, {"quick", "", 20}, {"full", "", 200}, {"full", "7", 7}} {
		t.Setenv("SCRIP_TEST_SIZE", c.size)
		t.Setenv("SCRIP_CRASH_POINTS", c.points)
		if got := CrashPoints(t); got != c.want {
			t.Errorf("%+v: got %d crash points", c, got)
		}
	}
	t.Setenv("SCRIP_TEST_SIZE", "ful")
	if !panics(func() { Size(1, 2) }) {
		t.Error("an unknown size was accepted")
	}
}

func TestParallelIsIdempotent(t *testing.T) {
	Parallel(t)
	Parallel(t)
	if !isParallel(t) {
		t.Error("the test is not parallel")
	}
}

func TestSerialOverridesParallel(t *testing.T) {
	Serial(t)
	Parallel(t)
	if isParallel(t) {
		t.Error("the test is parallel")
	}
}

func TestSubtestsStaySequential(t *testing.T) {
	var finished atomic.Bool
	t.Run("subtest", func(t *testing.T) {
		Parallel(t)
		finished.Store(true)
	})
	if !finished.Load() {
		t.Error("t.Run returned before the subtest finished")
	}
}

// isParallel relies on t.Setenv, which panics in a parallel test.
func isParallel(t *testing.T) bool {
	return panics(func() { t.Setenv("SCRIP_TEST_PROBE", "1") })
}

func panics(f func()) (panicked bool) {
	defer func() { panicked = recover() != nil }()
	f()
	return false
}
