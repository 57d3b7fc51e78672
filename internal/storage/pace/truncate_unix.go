//go:build unix

package pace

import "syscall"

func truncate(fd uintptr, size int64) error { return syscall.Ftruncate(int(fd), size) }
