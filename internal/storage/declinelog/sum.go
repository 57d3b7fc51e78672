package declinelog

import (
	"cmp"
	"maps"
	"slices"
)

// Sum merges several nodes' results for one query. It can return ErrTooManyRows.
func Sum(nodes []*Counts) (*Counts, error) {
	if len(nodes) == 1 {
		return nodes[0], nil
	}
	out := &Counts{}
	rows := map[Count]uint64{}
	for i, c := range nodes {
		out.Total += c.Total
		out.MayMissSeconds += c.MayMissSeconds
		out.Since = max(out.Since, c.Since)
		if out.AsOf = min(out.AsOf, c.AsOf); i == 0 {
			out.AsOf = c.AsOf
		}
		for _, row := range c.Rows {
			n := row.N
			row.N = 0
			rows[row] += n
		}
	}
	if len(rows) > rowsMax {
		return nil, ErrTooManyRows
	}
	for _, row := range slices.SortedFunc(maps.Keys(rows), byTime) {
		n := rows[row]
		row.N = n
		out.Rows = append(out.Rows, row)
	}
	return out, nil
}

func byTime(a, b Count) int {
	return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Campaign, b.Campaign), cmp.Compare(a.Key, b.Key), cmp.Compare(a.Operation, b.Operation),
		cmp.Compare(a.Cause, b.Cause))
}
