package prefetch

import (
	"unsafe"
)

// sliceBytesMax is where the hardware prefetcher takes over.
const sliceBytesMax = 2048

// Line prefetches the start of *p for reading.
func Line[T any](p *T) { fetch(unsafe.Pointer(p)) }

// Value prefetches all of *p for writing.
func Value[T any](p *T) { fetchRange(unsafe.Pointer(p), unsafe.Sizeof(*p)) }

// Slice prefetches the elements of s for writing.
func Slice[T any](s []T) {
	if len(s) > 0 {
		fetchRange(unsafe.Pointer(&s[0]), min(sliceBytesMax, uintptr(len(s))*unsafe.Sizeof(s[0])))
	}
}
