//go:build wrongclock

package node

import "os"

// forcedArchiveThreshold lets fault tests archive every few hundred records. A budget that small
// would not hold their codes.
func forcedArchiveThreshold() int64 {
	if os.Getenv("SCRIP_TEST_ARCHIVE_EARLY") == "" {
		return 0
	}
	return 32 << 10
}
