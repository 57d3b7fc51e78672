//go:build !race

package arena

import "golang.org/x/sys/unix"

// hugePage is the common huge page size and alignment.
const hugePage = 2 << 20

// adviseHuge requests huge pages. Failure is harmless.
func adviseHuge(region []byte) { _ = unix.Madvise(region, unix.MADV_HUGEPAGE) }

// prefault prefaults a region, which may be in use. Unlike page faults, a system call does not block
// the scheduler or collector. Before Linux 5.14 it fails and pages fault on first use.
func prefault(r *[RegionBytes]byte) { _ = unix.Madvise(r[:], unix.MADV_POPULATE_WRITE) }
