//go:build !race

package httpapi

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

// canPoll: the fast path can read and write the sockets that the Go runtime polls.
const canPoll = true

func readFD(fd uintptr, b []byte) (int, error) { return transfer(unix.SYS_RECVFROM, fd, b) }

func writeFD(fd uintptr, b []byte) (int, error) { return transfer(unix.SYS_SENDTO, fd, b) }

// transfer cannot block, so it bypasses the scheduler, which would wake its monitor thread and might
// pass the P to another thread. The race detector needs the ordinary calls of socket_unix.go.
func transfer(call, fd uintptr, b []byte) (int, error) {
	const flags = unix.MSG_DONTWAIT | unix.MSG_NOSIGNAL

	n, _, errno := unix.RawSyscall6(call, fd, uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)), flags, 0, 0)
	if errno != 0 {
		return 0, errno
	}

	return int(n), nil
}
