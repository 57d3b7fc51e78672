package uring

// Definitions from linux/io_uring.h. The submission (sq) and completion (cq) queues are shared with
// the kernel.

const (
	opsMax = 16 // per system call; a power of two

	opSend = 26 // IORING_OP_SEND
	opRecv = 27 // IORING_OP_RECV

	enterGetEvents = 1 << 0      // IORING_ENTER_GETEVENTS: wait for results
	featuresNeeded = 1<<0 | 1<<5 // IORING_FEAT_SINGLE_MMAP, and FAST_POLL as the mark of Linux 5.7
	offsetRings    = 0           // IORING_OFF_SQ_RING, for both queues
	offsetSQEs     = 0x10000000  // IORING_OFF_SQES
)

// params is struct io_uring_params.
type params struct {
	sqEntries, cqEntries             uint32
	flags, sqThreadCPU, sqThreadIdle uint32
	features, workers                uint32
	_                                [3]uint32
	sq                               sqOffsets
	cq                               cqOffsets
}

type sqOffsets struct {
	head, tail, mask, entries, flags, dropped, array, _ uint32
	_                                                   uint64
}

type cqOffsets struct {
	head, tail, mask, entries, overflow, cqes, flags, _ uint32
	_                                                   uint64
}

// sqe is struct io_uring_sqe, an entry of the submission queue.
type sqe struct {
	opcode, _ uint8
	_         uint16
	fd        int32
	_, addr   uint64
	len       uint32
	msgFlags  uint32
	userData  uint64
	_         [3]uint64
}

// cqe is struct io_uring_cqe, an entry of the completion queue.
type cqe struct {
	userData uint64
	result   int32 // negative errno on failure
	_        uint32
}
