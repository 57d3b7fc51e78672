package uring

// Op is one operation on a socket, and its result.
type Op struct {
	FD  int
	Buf []byte
	N   int   // bytes sent or received
	Err error // a syscall.Errno; EAGAIN if the socket was not ready
}
