//go:build !linux

package suite

func disableHugePages() {}
