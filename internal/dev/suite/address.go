package suite

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/ports"
)

// FreeAddress reserves a loopback TCP address until the test ends, for a server that needs its
// address before it starts or keeps it across restarts.
func FreeAddress(t testing.TB) string {
	t.Helper()
	return ports.Address(FreePorts(t, 1))
}

// FreePorts reserves n consecutive loopback TCP ports until the test ends, and returns the first.
func FreePorts(t testing.TB, n int) int {
	t.Helper()

	reservation, err := ports.Reserve(n)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := reservation.Release(); err != nil {
			t.Error(err)
		}
	})

	return reservation.First
}

// AwaitClosed waits until a listener that the test has closed no longer occupies its port. A child
// process that another test is starting keeps it open for a moment.
func AwaitClosed(t testing.TB, port int) {
	t.Helper()
	await.Until(t, "the listener on "+ports.Address(port)+" to close", func() bool { return ports.CheckFree(port) == nil })
}
