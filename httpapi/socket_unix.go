//go:build unix && (!linux || race)

package httpapi

import "syscall"

// canPoll: the fast path can read and write the sockets that the Go runtime polls.
const canPoll = true

func readFD(fd uintptr, b []byte) (int, error) { return syscall.Read(int(fd), b) }

func writeFD(fd uintptr, b []byte) (int, error) { return syscall.Write(int(fd), b) }
