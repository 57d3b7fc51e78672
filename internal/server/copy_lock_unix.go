//go:build unix

package server

import (
	"os"
	"syscall"
)

// lockForReading fails if a server holds the lock, and keeps one from starting until the file is closed. Unlike the
// server's own lock, it does not write to the file.
func lockForReading(lock *os.File) error {
	return syscall.FcntlFlock(lock.Fd(), syscall.F_SETLK, &syscall.Flock_t{Type: syscall.F_RDLCK})
}
