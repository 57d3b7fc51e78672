package suite

import (
	"fmt"
	"math/rand/v2"
	"net"
	"testing"
)

// FreeAddress reserves a loopback TCP address until the test ends, for a server that needs its
// address before it starts or keeps it across restarts.
func FreeAddress(t testing.TB) string {
	t.Helper()
	return loopback(FreePorts(t, 1))
}

// FreePorts reserves n consecutive loopback TCP ports until the test ends, and returns the first.
//
// The ports are below the ephemeral range, so no outgoing connection takes them. A UDP socket on
// each is the lock that excludes other tests, including those in other processes.
func FreePorts(t testing.TB, n int) int {
	t.Helper()
	const lowest, ports, attempts = 12_000, 8_000, 100
	var err error
	for range attempts {
		first := lowest + rand.IntN(ports-n)
		err = nil
		for i := 0; i < n && err == nil; i++ {
			err = reserve(t, loopback(first+i))
		}
		if err == nil {
			return first
		}
	}
	t.Fatalf("no %d free ports: %v", n, err)
	return 0
}

func loopback(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

func reserve(t testing.TB, address string) error {
	lock, err := net.ListenPacket("udp", address)
	if err != nil {
		return err
	}
	t.Cleanup(func() {
		if err := lock.Close(); err != nil {
			t.Error(err)
		}
	})
	probe, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	return probe.Close()
}
