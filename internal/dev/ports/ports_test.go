package ports

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

func TestPortsAreReservedOnce(t *testing.T) {
	first := reserve(t, 2)

	for _, port := range []int{first, first + 1} {
		other := &Reservation{First: port}

		if err := other.lock(1); !errors.Is(err, syscall.EADDRINUSE) {
			t.Errorf("second reservation of %d = %v, want EADDRINUSE", port, err)
		}
	}
}

func TestCheckFreeDetectsListener(t *testing.T) {
	port := reserve(t, 1)

	listener, err := net.Listen("tcp", Address(port))
	if err != nil {
		t.Fatal(err)
	}
	if err := CheckFree(port); !errors.Is(err, syscall.EADDRINUSE) {
		t.Errorf("CheckFree with a listener = %v, want EADDRINUSE", err)
	}

	if err := listener.Close(); err != nil {
		t.Fatal(err)
	}
	if err := CheckFree(port); err != nil {
		t.Errorf("CheckFree after Close = %v", err)
	}
}

func reserve(t *testing.T, n int) int {
	t.Helper()

	r, err := Reserve(n)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := r.Release(); err != nil {
			t.Error(err)
		}
	})

	return r.First
}
