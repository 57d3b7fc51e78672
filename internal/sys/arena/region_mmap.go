//go:build unix && !race

package arena

import (
	"errors"
	"fmt"
	"unsafe"

	"golang.org/x/sys/unix"
)

// newRegion maps a region aligned to hugePage, which reduces TLB misses on random lookups. It
// returns nil if the system is out of memory.
func newRegion() *[RegionBytes]byte {
	p, err := unix.MmapPtr(-1, 0, nil, RegionBytes+hugePage, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANON|unix.MAP_PRIVATE)
	if errors.Is(err, unix.ENOMEM) || errors.Is(err, unix.EAGAIN) {
		return nil
	}
	if err != nil {
		panic(fmt.Sprintf("arena: map %d bytes: %v", RegionBytes, err))
	}
	head := -uintptr(p) & (hugePage - 1)
	start := unsafe.Add(p, head)
	unmap(p, head)
	unmap(unsafe.Add(start, RegionBytes), hugePage-head)
	r := (*[RegionBytes]byte)(start)
	adviseHuge(r[:])
	return r
}

func freeRegion(r *[RegionBytes]byte) { unmap(unsafe.Pointer(r), RegionBytes) }

// mapWords returns nil if the system denies the mapping.
func mapWords(n int) []uint64 {
	p, err := unix.MmapPtr(-1, 0, nil, uintptr(8*n), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANON|unix.MAP_PRIVATE)
	if err != nil {
		return nil
	}

	return unsafe.Slice((*uint64)(p), n)
}

func unmapWords(words []uint64) {
	unmap(unsafe.Pointer(unsafe.SliceData(words)), uintptr(8*len(words)))
}

func unmap(p unsafe.Pointer, n uintptr) {
	if n == 0 {
		return
	}
	if err := unix.MunmapPtr(p, n); err != nil {
		panic(fmt.Sprintf("arena: unmap: %v", err))
	}
}
