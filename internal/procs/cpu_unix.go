//go:build unix

package procs

import (
	"syscall"
	"time"
)

// cpuTime returns the CPU time of the process, or zero if it is unknown.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &usage) != nil {
		return 0
	}

	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
