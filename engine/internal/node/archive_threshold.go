package node

import "os"

// archiveEarlyVariable names an environment variable. It is empty, unless the linker sets it for
// bin/scrip-wrongclock.
var archiveEarlyVariable string

// forcedArchiveThreshold lets fault tests archive every few hundred records, and retire codes as soon. A
// budget that small would not hold their codes.
func forcedArchiveThreshold() int64 {
	if archiveEarlyVariable == "" || os.Getenv(archiveEarlyVariable) == "" {
		return 0
	}

	return 32 << 10
}
