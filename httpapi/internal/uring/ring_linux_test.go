package uring

import (
	"bytes"
	"errors"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

// newRing returns nil where the machine has no io_uring; the server then works without it.
func newRing(t *testing.T) *Ring {
	t.Helper()
	r, err := New()
	if errors.Is(err, syscall.ENOSYS) || errors.Is(err, syscall.EPERM) || errors.Is(err, errors.ErrUnsupported) {
		t.Logf("this test did not run: %v", err)
		return nil
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := r.Close(); err != nil {
			t.Error(err)
		}
	})
	return r
}

func pairs(t *testing.T, count int) (out, in []Op) {
	t.Helper()
	for range count {
		p, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = errors.Join(unix.Close(p[0]), unix.Close(p[1])) })
		out, in = append(out, Op{FD: p[0]}), append(in, Op{FD: p[1], Buf: make([]byte, 16)})
	}
	return out, in
}

// Without this a client gets the answer to another one.
func TestEachSocketGetsItsOwn(t *testing.T) {
	r := newRing(t)
	if r == nil {
		return
	}
	out, in := pairs(t, 3*opsMax/2) // more than go with one call
	for round := range 5 {
		for i := range out {
			out[i].Buf = []byte{byte(round), byte(i)}
		}
		r.Send(out)
		r.Recv(in)
		for i := range out {
			if o, n := out[i], in[i]; o.N != 2 || o.Err != nil || n.Err != nil || !bytes.Equal(n.Buf[:n.N], o.Buf) {
				t.Fatalf("socket %d: sent %+v, received %+v", i, o, n)
			}
		}
	}
}

// Without this one client that is slow to read, or sends nothing, delays all others.
func TestNothingWaits(t *testing.T) {
	r := newRing(t)
	if r == nil {
		return
	}
	out, in := pairs(t, 3)
	out[0].Buf, out[1].Buf, out[2].Buf = make([]byte, 16<<20), []byte("x"), []byte("y")
	r.Send(out[:2])
	if n := out[0].N; n == 0 || n == len(out[0].Buf) || out[1].N != 1 {
		t.Errorf("a full socket took %d bytes, its neighbour %d", n, out[1].N)
	}
	r.Send(out[:1])
	if !errors.Is(out[0].Err, syscall.EAGAIN) {
		t.Errorf("to a full socket: %+v", out[0].Err)
	}
	r.Recv(in[2:])
	if !errors.Is(in[2].Err, syscall.EAGAIN) {
		t.Errorf("from an empty socket: %+v", in[2])
	}
}

// Without this a client that is gone seems to be one that sends nothing.
func TestClosedConnectionsAreDetected(t *testing.T) {
	r := newRing(t)
	if r == nil {
		return
	}
	out, in := pairs(t, 2)
	out[0].Buf = []byte("x")
	if err := errors.Join(unix.Shutdown(in[0].FD, unix.SHUT_RD), unix.Shutdown(out[1].FD, unix.SHUT_WR)); err != nil {
		t.Fatal(err)
	}
	r.Send(out[:1])
	r.Recv(in[1:])
	if !errors.Is(out[0].Err, syscall.EPIPE) {
		t.Errorf("to a closed reader: %+v", out[0])
	}
	if in[1].N != 0 || in[1].Err != nil {
		t.Errorf("from a closed writer: %+v", in[1])
	}
}
