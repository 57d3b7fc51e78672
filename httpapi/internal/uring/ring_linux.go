package uring

import (
	"errors"
	"fmt"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Ring is an io_uring instance. It is not safe for concurrent use.
type Ring struct {
	fd   int
	maps [2][]byte // shared with the kernel: both queues, and the entries of the submission queue

	// The submission queue: the ring moves its tail, the kernel its head.
	sqes   []sqe
	sqTail *uint32
	// The completion queue: the kernel moves its tail, the ring its head.
	cqes           []cqe
	cqHead, cqTail *uint32

	// inKernel keeps the buffers alive while the kernel uses them by address, and off the
	// stack, which may move.
	inKernel []Op
}

// New returns a ring, or an error if io_uring is unavailable.
func New() (*Ring, error) {
	r := &Ring{fd: -1}
	err := r.open()
	if err == nil {
		err = r.selfTest()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("io_uring: %w", err), r.Close())
	}
	return r, nil
}

func (r *Ring) open() error {
	var p params
	fd, _, errno := unix.Syscall(unix.SYS_IO_URING_SETUP, opsMax, uintptr(unsafe.Pointer(&p)), 0)
	if errno != 0 {
		return errno
	}
	r.fd = int(fd)
	if p.features&featuresNeeded != featuresNeeded {
		return errors.ErrUnsupported // an older kernel may also miss events of an epoll within an epoll
	}
	size := max(p.cq.cqes+p.cqEntries*uint32(unsafe.Sizeof(cqe{})), p.sq.array+p.sqEntries*4)
	for i, m := range []struct {
		offset int64
		bytes  int
	}{{offsetRings, int(size)}, {offsetSQEs, int(p.sqEntries) * int(unsafe.Sizeof(sqe{}))}} {
		var err error
		if r.maps[i], err = unix.Mmap(r.fd, m.offset, m.bytes, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED|unix.MAP_POPULATE); err != nil {
			return fmt.Errorf("mmap: %w", err)
		}
	}
	at := func(offset uint32) unsafe.Pointer { return unsafe.Pointer(&r.maps[0][offset]) }
	for i := range p.sqEntries { // identity mapping for the index array
		*(*uint32)(at(p.sq.array + i*4)) = i
	}
	r.sqTail, r.cqHead, r.cqTail = (*uint32)(at(p.sq.tail)), (*uint32)(at(p.cq.head)), (*uint32)(at(p.cq.tail))
	r.sqes = unsafe.Slice((*sqe)(unsafe.Pointer(&r.maps[1][0])), p.sqEntries)
	r.cqes = unsafe.Slice((*cqe)(at(p.cq.cqes)), p.cqEntries)
	return nil
}

// selfTest sends a byte over a pair of sockets: a kernel that makes a ring may still forbid
// its operations.
func (r *Ring) selfTest() error {
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return fmt.Errorf("socketpair: %w", err)
	}
	out, in := []Op{{FD: pair[0], Buf: []byte{1}}}, []Op{{FD: pair[1], Buf: make([]byte, 2)}}
	r.Send(out)
	r.Recv(in)
	err = errors.Join(out[0].Err, in[0].Err, unix.Close(pair[0]), unix.Close(pair[1]))
	if err == nil && (in[0].N != 1 || in[0].Buf[0] != 1) {
		err = errors.ErrUnsupported
	}
	return err
}

// Close releases the ring's memory and descriptor.
func (r *Ring) Close() (err error) {
	for _, m := range r.maps {
		if m != nil {
			err = errors.Join(err, unix.Munmap(m))
		}
	}
	if r.fd >= 0 {
		err = errors.Join(err, unix.Close(r.fd))
	}
	*r = Ring{fd: -1}
	return err
}

// Send writes each Buf without blocking. Writes may be partial.
func (r *Ring) Send(ops []Op) {
	beforeSend(ops)
	r.submit(opSend, ops)
}

// Recv reads available data into each Buf. N is 0 at EOF.
func (r *Ring) Recv(ops []Op) {
	r.submit(opRecv, ops)
	afterRecv(ops)
}

// submit runs ops in queue-sized batches.
func (r *Ring) submit(opcode uint8, ops []Op) {
	r.inKernel = ops
	for len(ops) > 0 {
		n := min(len(ops), len(r.sqes))
		r.enter(opcode, ops[:n])
		ops = ops[n:]
	}
	r.inKernel = nil
}

// enter runs one batch and waits for all completions.
func (r *Ring) enter(opcode uint8, ops []Op) {
	tail := *r.sqTail
	for i := range ops {
		o := &ops[i]
		o.N, o.Err = 0, nil
		r.sqes[(tail+uint32(i))%uint32(len(r.sqes))] = sqe{
			opcode: opcode, fd: int32(o.FD), addr: uint64(uintptr(unsafe.Pointer(unsafe.SliceData(o.Buf)))), len: uint32(len(o.Buf)),
			msgFlags: unix.MSG_DONTWAIT | unix.MSG_NOSIGNAL, userData: uint64(i),
		}
	}
	atomic.StoreUint32(r.sqTail, tail+uint32(len(ops)))
	for submitted, done := 0, 0; done < len(ops); done += r.collect(ops) {
		// The call takes microseconds, so bypassing the scheduler is safe.
		n, _, errno := unix.RawSyscall6(unix.SYS_IO_URING_ENTER, uintptr(r.fd), uintptr(len(ops)-submitted), uintptr(len(ops)-done), enterGetEvents, 0, 0)
		switch errno {
		case 0:
			submitted += int(n)
		case unix.EINTR:
		default: // usually ENOMEM; the remaining operations were not started
			for i := range ops[submitted:] {
				ops[submitted+i].Err = unix.EAGAIN
			}
			ops = ops[:submitted]
			atomic.StoreUint32(r.sqTail, tail+uint32(submitted))
		}
	}
}

// collect consumes available completions and returns their count.
func (r *Ring) collect(ops []Op) int {
	head, tail := *r.cqHead, atomic.LoadUint32(r.cqTail)
	for i := head; i != tail; i++ {
		c := &r.cqes[i%uint32(len(r.cqes))]
		if c.result < 0 {
			ops[c.userData].Err = unix.Errno(-c.result)
		} else {
			ops[c.userData].N = int(c.result)
		}
	}
	atomic.StoreUint32(r.cqHead, tail)
	return int(tail - head)
}
