package suite

import (
	"fmt"
	"os"
	"strconv"
	"testing"
)

// Size returns full if SCRIP_TEST_SIZE is "full", and quick if it is "quick" or unset. Any other
// value panics, so that a typo cannot shrink a release run.
func Size[T any](quick, full T) T {
	switch size := os.Getenv("SCRIP_TEST_SIZE"); size {
	case "", "quick":
		return quick
	case "full":
		return full
	default:
		panic(fmt.Sprintf("SCRIP_TEST_SIZE=%q: want quick or full", size))
	}
}

// CrashPoints returns the number of file operations at which a crash test injects a fault.
// SCRIP_CRASH_POINTS overrides the default for the current size.
func CrashPoints(t testing.TB) int {
	t.Helper()
	value := os.Getenv("SCRIP_CRASH_POINTS")
	if value == "" {
		return Size(20, 200)
	}
	n, err := strconv.Atoi(value)
	if err != nil || n < 1 {
		t.Fatalf("SCRIP_CRASH_POINTS=%q: want a positive number", value)
	}
	return n
}
