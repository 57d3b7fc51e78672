package jobs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// rejectKinds groups rejects by message, ignoring numbers and quoted text.
type rejectKinds map[string]*wire.ImportReject

const rejectKindsMax = 100

func (k rejectKinds) add(row int64, line int, object, key, details string) {
	kind := key + kindOf(details)
	entry := k[kind]
	if entry == nil {
		if len(k) == rejectKindsMax {
			kind = "" // overflow bucket
		}
		if entry = k[kind]; entry == nil {
			entry = &wire.ImportReject{Row: row, Line: line, Code: truncate(object, detailsBytesMax), Reason: key, Details: details}
			k[kind] = entry
		}
	}
	entry.Count++
}

func kindOf(details string) string {
	var b strings.Builder
	quoted := false
	for _, c := range details {
		switch {
		case c == '"':
			quoted = !quoted
		case !quoted && (c < '0' || c > '9'):
			b.WriteRune(c)
		}
	}
	return b.String()
}

// list sorts by descending frequency.
func (k rejectKinds) list() []wire.ImportReject {
	all := make([]wire.ImportReject, 0, len(k))
	for _, entry := range k {
		all = append(all, *entry)
	}
	slices.SortFunc(all, func(a, b wire.ImportReject) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Row, b.Row))
	})
	return all
}
