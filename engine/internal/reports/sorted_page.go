package reports

import "slices"

// pageBounds returns the positions [from, until) of a page, numbered from 1, among total rows.
func pageBounds(number, size, total int) (from, until int) {
	from = min(max(number-1, 0)*size, total)

	return from, min(from+size, total)
}

// leadingRows keeps the rows up to the end of a page, so that a report neither stores nor sorts the
// others. It is fastest if they are added roughly in order.
type leadingRows[T any] struct {
	limit   int              // positive
	compare func(a, b T) int // must have no ties

	total int // of all added rows
	kept  []T
}

func (l *leadingRows[T]) add(row T) {
	hasCutoff := l.total > len(l.kept)
	l.total++

	if hasCutoff && l.compare(row, l.kept[l.limit-1]) > 0 {
		return
	}

	l.kept = append(l.kept, row)
	if len(l.kept)/2 >= l.limit {
		l.kept = l.sorted()
	}
}

// sorted returns up to limit rows.
func (l *leadingRows[T]) sorted() []T {
	slices.SortFunc(l.kept, l.compare)

	return l.kept[:min(l.limit, len(l.kept))]
}
