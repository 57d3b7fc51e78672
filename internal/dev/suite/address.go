package suite

import (
	"fmt"
	"math/rand/v2"
	"net"
	"testing"
)

// FreeAddress reserves a loopback TCP address until the test ends, for a server that needs its
// address before it starts or keeps it across restarts.
//
// The port is below the ephemeral range, so no outgoing connection takes it. A UDP socket on the
// same port is the lock that excludes other tests, including those in other processes.
func FreeAddress(t testing.TB) string {
	t.Helper()
	const firstPort, ports, attempts = 12_000, 8_000, 1000
	var err error
	for range attempts {
		address := fmt.Sprintf("127.0.0.1:%d", firstPort+rand.IntN(ports))
		if err = reserve(t, address); err == nil {
			return address
		}
	}
	t.Fatalf("no free port: %v", err)
	return ""
}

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
