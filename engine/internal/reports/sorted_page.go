package reports

import "slices"

// pageBounds returns the positions [from, until) of a page, numbered from 1, among total rows.
func pageBounds(number, size, total int) (from, until int) {
	from = min(max(number-1, 0)*size, total)

	return from, min(from+size, total)
}

// firstSorted returns the first n rows in the order of compare, which must have no ties. It avoids
// sorting the others, and is fastest if the result is near the end of rows.
func firstSorted[T any](rows []T, n int, compare func(a, b T) int) []T {
	if n == 0 {
		return nil
	}

	kept := make([]T, 0, min(2*n, len(rows)))
	hasCutoff := false

	for _, row := range slices.Backward(rows) {
		if hasCutoff && compare(row, kept[n-1]) > 0 {
			continue
		}

		kept = append(kept, row)
		if len(kept) == 2*n {
			slices.SortFunc(kept, compare)
			kept, hasCutoff = kept[:n], true
		}
	}

	slices.SortFunc(kept, compare)

	return kept[:min(n, len(kept))]
}

// appendDoubling copies a long slice less often than append, which grows it by a quarter.
func appendDoubling[T any](rows []T, row T) []T {
	if len(rows) == cap(rows) {
		rows = slices.Grow(rows, len(rows))
	}

	return append(rows, row)
}
