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

// Shared prefetches all of *p for reading, so that other cores keep their copies.
func Shared[T any](p *T) { fetchShared(unsafe.Pointer(p), unsafe.Sizeof(*p)) }

// SharedSlice prefetches the elements of s for reading.
func SharedSlice[T any](s []T) {
	if len(s) > 0 {
		fetchShared(unsafe.Pointer(&s[0]), min(sliceBytesMax, uintptr(len(s))*unsafe.Sizeof(s[0])))
	}
}

// String prefetches the start of s for reading.
func String(s string) {
	if s != "" {
		fetch(unsafe.Pointer(unsafe.StringData(s)))
	}
}

func fetchShared(p unsafe.Pointer, n uintptr) {
	const lineBytes = 64

	// Each step reaches the start of the next cache line.
	for offset := uintptr(0); offset < n; offset += lineBytes - (uintptr(p)+offset)%lineBytes {
		fetch(unsafe.Add(p, offset))
	}
}
