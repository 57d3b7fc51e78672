//go:build !unix

package procs

import "time"

// cpuTime is unknown here, so the process keeps all its Ps.
func cpuTime() time.Duration { return 0 }
