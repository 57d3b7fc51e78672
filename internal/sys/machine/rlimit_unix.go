//go:build unix

package machine

import "golang.org/x/sys/unix"

// ofProcess returns three quarters of the lower of ulimit -d and -v, since freed memory stays
// mapped.
func ofProcess() (int64, error) {
	lowest := int64(0)
	for _, resource := range []int{unix.RLIMIT_DATA, unix.RLIMIT_AS} {
		n, err := limitOf(resource)
		if err != nil {
			return 0, err
		}
		if n > 0 && (lowest == 0 || n < lowest) {
			lowest = n
		}
	}
	return lowest / 4 * 3, nil
}

// Descriptors returns the file descriptor limit, or 0 if unknown. Go has already raised the soft
// limit to the hard limit.
func Descriptors() int {
	n, err := limitOf(unix.RLIMIT_NOFILE)
	if err != nil {
		return 0
	}
	return int(n)
}

// limitOf returns 0 for no limit.
func limitOf(resource int) (int64, error) {
	var limit unix.Rlimit
	if err := unix.Getrlimit(resource, &limit); err != nil {
		return 0, err
	}
	if limit.Cur >= 1<<48 { // RLIM_INFINITY varies by platform
		return 0, nil
	}
	return int64(limit.Cur), nil
}
