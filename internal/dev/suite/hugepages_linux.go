package suite

import "golang.org/x/sys/unix"

// disableHugePages spares the kernel from zeroing 2 MiB for every arena of every engine, of which
// a typical test uses a few hundred bytes.
func disableHugePages() {
	_ = unix.Prctl(unix.PR_SET_THP_DISABLE, 1, 0, 0, 0) // on failure, tests are only slower
}
