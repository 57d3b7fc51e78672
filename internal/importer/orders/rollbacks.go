package orders

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// Voucherify's rollback rows do not reference their redemption. Each cancels one earlier redemption
// with the same code, customer and credits; which one does not affect totals.

// rollbacksMax bounds memory, at about 200 bytes each.
const rollbacksMax = 500_000

type rollbacks struct {
	count int
	when  map[rollbackKey][]wire.Time
}

type rollbackKey struct{ code, customer, credits, points string }

func (r *row) rolledBack() rollbackKey {
	own := func(fld field) string { return strings.Clone(r.get(fld)) } // a cell would retain its whole row
	sum := func(fld field) string { return strings.TrimLeft(own(fld), "-0") }
	return rollbackKey{own(code), own(sourceID), sum(credits), sum(points)}
}

func (r *row) isRollback() bool { return strings.Contains(r.get(object), "rollback") }

func (b *rollbacks) record(r *row) error {
	if !r.isRollback() {
		return nil
	}
	if is, _ := r.format.stateOf(r.get(status)); is.status == "" || r.get(code) == "" {
		return nil
	}
	if b.count++; b.count > rollbacksMax {
		return fileErrorf("The file has more than %d rollbacks: export one campaign at a time", rollbacksMax)
	}
	var unreadable Order
	at := r.date(&unreadable)
	if unreadable.Bad != "" {
		return fileErrorf("A rollback cannot be read, so its redemption would count: %s", unreadable.Bad)
	}
	if b.when == nil {
		b.when = map[rollbackKey][]wire.Time{}
	}
	original := r.rolledBack()
	i, _ := slices.BinarySearch(b.when[original], at)
	b.when[original] = slices.Insert(b.when[original], i, at)
	return nil
}

// undoes reports whether r is a rollback or is canceled by one, which it consumes.
func (b *rollbacks) undoes(r *row) bool {
	if r.isRollback() {
		return true
	}
	original, at := r.rolledBack(), r.date(new(Order))
	i, _ := slices.BinarySearch(b.when[original], at)
	if at == 0 || i == len(b.when[original]) {
		return false
	}
	b.when[original] = slices.Delete(b.when[original], i, i+1)
	return true
}
