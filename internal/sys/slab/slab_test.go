package slab

import (
	"bytes"
	"testing"
)

func TestSlicesAreZeroAndSeparate(t *testing.T) {
	var s Slab[byte]

	for range 3 {
		var all [][]byte

		for i, n := range []int{0, 1, 5, 2, chunkBytesMax, chunkBytesMax + 1, 3, 4} {
			values := s.Make(n)
			if cap(values) != n || bytes.Count(values, []byte{0}) != n {
				t.Fatalf("Make(%d) has capacity %d and %d zeros", n, cap(values), bytes.Count(values, []byte{0}))
			}

			copy(values, bytes.Repeat([]byte{byte(i)}, n))
			all = append(all, values)
		}

		for i, values := range all {
			if bytes.Count(values, []byte{byte(i)}) != len(values) {
				t.Fatalf("slice %d was overwritten", i)
			}
		}

		s.Reset()
	}

	if cap(s.chunk) > chunkBytesMax {
		t.Errorf("retained bytes = %d, want at most %d", cap(s.chunk), chunkBytesMax)
	}
}
