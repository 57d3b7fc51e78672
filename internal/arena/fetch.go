package arena

import "unsafe"

// Fetch prefetches *p into the CPU cache, so that cache misses can overlap. p must be valid, but
// may be written concurrently.
func Fetch[T any](p *T) { fetch(unsafe.Pointer(p)) }
