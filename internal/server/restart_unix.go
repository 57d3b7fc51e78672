//go:build unix

package server

import (
	"os"
	"syscall"
)

// reexec re-executes the binary with the same arguments, closing files, connections and the
// data directory lock. It returns only on error.
func reexec() error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	return syscall.Exec(program, os.Args, os.Environ())
}
