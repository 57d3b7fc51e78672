//go:build unix

package cpugate

import (
	"errors"
	"os"
	"runtime"
	"sync"
	"syscall"
)

type pipe struct {
	reader syscall.RawConn
	writer *os.File
}

// yieldPipe stays open for the life of the process.
var yieldPipe = sync.OnceValues(func() (pipe, error) {
	r, w, err := os.Pipe()
	if err != nil {
		return pipe{}, err
	}

	reader, err := r.SyscallConn()

	return pipe{reader, w}, err
})

// YieldToNetwork returns once the scheduler has polled the network. Go does that only when a P runs
// out of work, or every 10 ms, so runtime.Gosched would leave new requests unread. This function
// instead waits for a byte that it has sent itself.
func YieldToNetwork() {
	p, err := yieldPipe()
	if err == nil {
		err = p.roundTrip()
	}
	if err != nil {
		runtime.Gosched()
	}
}

func (p pipe) roundTrip() error {
	var (
		b       [1]byte
		sent    bool
		failure error
	)

	err := p.reader.Read(func(fd uintptr) (done bool) {
		if sent {
			_, failure = syscall.Read(int(fd), b[:])
			return true
		}

		sent = true
		_, failure = p.writer.Write(b[:])

		return failure != nil
	})

	return errors.Join(err, failure)
}
