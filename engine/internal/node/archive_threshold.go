//go:build !wrongclock

package node

func forcedArchiveThreshold() int64 { return 0 }
