//go:build unix

package node

import (
	"errors"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sys/unix"
)

// lockDirectory locks an open directory until it is closed or the process ends. A lock file would have
// to precede the marker. It returns errRestoreRunning if the lock is held.
func lockDirectory(dir vfs.File) error {
	if dir.Fd() == vfs.InvalidFd {
		return nil // no other process can reach an in-memory file system
	}

	err := unix.Flock(int(dir.Fd()), unix.LOCK_EX|unix.LOCK_NB)
	if errors.Is(err, unix.EWOULDBLOCK) {
		return errRestoreRunning
	}

	return err
}
