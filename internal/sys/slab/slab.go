package slab

import "unsafe"

// chunkBytesMax bounds the memory that a slab keeps.
const chunkBytesMax = 64 << 10

// Slab allocates from one array, and replaces that when it is full. It is not safe for concurrent use.
// The zero value is ready for use.
type Slab[T any] struct{ chunk []T }

// Make returns n zero values, which are valid until Reset.
func (s *Slab[T]) Make(n int) []T {
	values := s.Empty(n)[:n]
	clear(values)

	return values
}

// Empty returns an empty slice with room for n values. Appending more moves it to the heap.
func (s *Slab[T]) Empty(n int) []T {
	if n > cap(s.chunk)-len(s.chunk) {
		var value T

		limit := chunkBytesMax / max(int(unsafe.Sizeof(value)), 1)
		if n > limit {
			return make([]T, 0, n)
		}

		s.chunk = make([]T, 0, min(max(n, 2*cap(s.chunk)), limit)) // earlier values stay in the old array
	}

	start := len(s.chunk)
	s.chunk = s.chunk[:start+n]

	return s.chunk[start : start : start+n]
}

// Clone returns a copy of values.
func (s *Slab[T]) Clone(values []T) []T { return append(s.Empty(len(values)), values...) }

// Reset invalidates all values.
func (s *Slab[T]) Reset() { s.chunk = s.chunk[:0] }
