package shopsim

import "slices"

// Shrink removes ever smaller chunks from a failing sequence of steps, and returns the shortest one
// that still failed. It calls fails at most attempts times. A failure that depends on timing may
// not reproduce, in which case steps is returned whole.
func Shrink[T any](steps []T, attempts int, fails func([]T) bool) []T {
	for size := (len(steps) + 1) / 2; size > 0; size /= 2 {
		for start := 0; start < len(steps) && attempts > 0; attempts-- {
			end := min(start+size, len(steps))
			shorter := slices.Concat(steps[:start], steps[end:])

			if fails(shorter) {
				steps = shorter
			} else {
				start = end
			}
		}
	}

	return steps
}
