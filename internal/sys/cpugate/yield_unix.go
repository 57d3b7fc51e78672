//go:build unix

package cpugate

import (
	"errors"
	"os"
	"runtime"
	"sync"
	"syscall"
)

// Yielder lets other goroutines and new requests go first. The zero value is ready.
type Yielder struct {
	open           sync.Once
	reader, writer *os.File // a pipe; nil if it could not be opened
}

// Yield returns once the scheduler has polled the network. Go does that only when a P runs out of
// work, or every 10 ms, so runtime.Gosched would leave new requests unread. Yield instead waits for a
// byte that it has sent itself.
func (y *Yielder) Yield() {
	y.open.Do(func() { y.reader, y.writer, _ = os.Pipe() }) // roundTrip fails without it

	if y.roundTrip() != nil {
		runtime.Gosched()
	}
}

// Close releases the pipe. Yield may still be called.
func (y *Yielder) Close() {
	y.open.Do(func() {})

	// These fail only if the pipe is not open.
	_ = y.reader.Close()
	_ = y.writer.Close()
}

func (y *Yielder) roundTrip() error {
	reader, err := y.reader.SyscallConn()
	if err != nil {
		return err
	}

	var (
		b       [1]byte
		sent    bool
		failure error
	)

	err = reader.Read(func(fd uintptr) (done bool) {
		if sent {
			_, failure = syscall.Read(int(fd), b[:])
			return true
		}

		sent = true
		_, failure = y.writer.Write(b[:])

		return failure != nil
	})

	return errors.Join(err, failure)
}
