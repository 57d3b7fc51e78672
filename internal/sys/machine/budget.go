package machine

const (
	// ProcessBytes is the overhead beyond records: 120 MB for the views, the log's memtables and
	// cache, and the Go heap under load.
	ProcessBytes = 384 << 20
	// unknownBudgetBytes caps the default budget, and is used if memory size is unknown.
	unknownBudgetBytes = 12 << 30
	// goBytesMin keeps the collector from thrashing.
	goBytesMin = 128 << 20
	// heapBaseBytes covers the memtables and caches of both Pebble stores, which are on the Go heap,
	// and requests in flight.
	heapBaseBytes = 224 << 20
	// runtimeBytes counts against the limit without being heap: stacks and collector metadata.
	runtimeBytes = 32 << 20
	// otherBytes covers the binary, thread stacks and unused arena space.
	otherBytes = 48 << 20
)

// GCPercent lets the heap reach four times its live size. Codes are off-heap, so the live heap is
// about 10 MB and would otherwise be collected several times a second under load.
const GCPercent = 300

// PeakBytes returns the resident memory of a process whose budget is full, just before a collection.
// It assumes that the machine has more; with less, the collector runs earlier.
func PeakBytes(budget, live, scannable int64) int64 {
	unlimited := live + live*GCPercent/100 + runtimeBytes

	return budget + min(unlimited, Memory{}.HeapLimit(budget, live, scannable)) + otherBytes
}

// Budget returns the default record budget: three quarters of the memory after ProcessBytes, to
// allow for fragmentation, or an eighth of the total in a small container.
func (m Memory) Budget() int64 {
	if m.Bytes == 0 {
		return unknownBudgetBytes
	}
	return min(unknownBudgetBytes, max((m.Bytes-ProcessBytes)/4*3, m.Bytes/8))
}

// Fits reports whether budget fits alongside the process overhead.
func (m Memory) Fits(budget int64) bool {
	return m.Bytes == 0 || budget+ProcessBytes <= m.Bytes || budget <= m.Budget()
}

// HeapLimit is the soft memory limit of the Go runtime, given its live heap and the part of it that
// has pointers. It follows the budget, but leaves room for garbage so that the collector does not
// thrash. Caches and filters without pointers are cheap to collect and need less room.
func (m Memory) HeapLimit(budget, live, scannable int64) int64 {
	return m.BorrowingHeapLimit(budget, budget, live, scannable)
}

// BorrowingHeapLimit is HeapLimit while only part of the budget is used. A catalog that does not fit
// beside the budget borrows up to half of the rest, and returns it as the budget fills.
func (m Memory) BorrowingHeapLimit(budget, used, live, scannable int64) int64 {
	needed := live + max(live/8, 2*scannable) + runtimeBytes
	limit := max(heapBaseBytes+budget, needed)

	if m.Bytes == 0 {
		return limit
	}

	ceiling := m.ForGo(budget)
	if needed > ceiling {
		ceiling = min(needed, m.borrowingCeiling(budget, used))
	}

	return min(limit, ceiling)
}

// borrowingCeiling is ForGo plus half of the unused budget.
func (m Memory) borrowingCeiling(budget, used int64) int64 {
	return m.ForGo((budget + min(budget, used)) / 2)
}

// ForGo returns the memory left for the Go heap after budget, or 0 if unlimited.
func (m Memory) ForGo(budget int64) int64 {
	if m.Bytes == 0 {
		return 0
	}
	return max(m.Bytes-budget-otherBytes, goBytesMin)
}
