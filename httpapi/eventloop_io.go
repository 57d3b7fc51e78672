package httpapi

import "github.com/scrip-engine/scrip/httpapi/internal/uring"

// batchIO reads or writes several sockets without blocking. One goroutine uses it.
type batchIO interface {
	Recv([]uring.Op)
	Send([]uring.Op)
	Close() error
}

// newBatchIO returns an io_uring if possible. Only startLoops may call it.
func (s *Server) newBatchIO() batchIO {
	if s.loops.noIOUring {
		return plainIO{}
	}

	ring, err := uring.New()
	if err != nil {
		s.log.Info("io_uring is not available: using unbatched I/O, which needs slightly more CPU", "error", err)
		s.loops.noIOUring = true

		return plainIO{}
	}

	return ring
}

// plainIO makes one system call per socket.
type plainIO struct{}

func (plainIO) Recv(ops []uring.Op) { transferEach(ops, readFD) }
func (plainIO) Send(ops []uring.Op) { transferEach(ops, writeFD) }
func (plainIO) Close() error        { return nil }

func transferEach(ops []uring.Op, call func(fd uintptr, b []byte) (int, error)) {
	for i := range ops {
		op := &ops[i]
		n, err := call(uintptr(op.FD), op.Buf)
		op.N, op.Err = max(n, 0), err
	}
}
