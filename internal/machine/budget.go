package machine

const (
	// ProcessBytes is what a process takes beside its records: the views' 120 MB, the
	// log's memtables and cache, the Go heap under load.
	ProcessBytes = 384 << 20
	// unknownBudgetBytes is for a machine that does not say what it has, and the most that
	// is taken without being asked for: half of a machine of 24 GiB.
	unknownBudgetBytes = 12 << 30
	// goBytesMin is what the Go heap needs in any case: below it the collector would run
	// without end.
	goBytesMin = 128 << 20
	// heapBaseBytes covers the memtables and caches of both Pebble stores, which are on the Go heap,
	// and requests in flight.
	heapBaseBytes = 224 << 20
	// runtimeBytes counts against the limit without being heap: stacks and collector metadata.
	runtimeBytes = 32 << 20
	// otherBytes are neither records nor the Go heap: the program, stacks of threads, the
	// unused ends of the records' regions.
	otherBytes = 48 << 20
)

// Budget is how much of the memory the records may have where nobody says it: three
// quarters of what the process leaves, since freed blocks are not always of use again.
// A container that is smaller than the process is meant to be gives an eighth.
func (m Memory) Budget() int64 {
	if m.Bytes == 0 {
		return unknownBudgetBytes
	}
	return min(unknownBudgetBytes, max((m.Bytes-ProcessBytes)/4*3, m.Bytes/8))
}

// Holds reports that records of so many bytes fit beside the process.
func (m Memory) Holds(budget int64) bool {
	return m.Bytes == 0 || budget+ProcessBytes <= m.Bytes || budget <= m.Budget()
}

// HeapLimit is the soft memory limit of the Go runtime, given its live heap. It follows the budget,
// but leaves room for half the live heap again, so that the collector does not thrash while the
// machine has memory.
func (m Memory) HeapLimit(budget, live int64) int64 {
	limit := max(heapBaseBytes+budget, live+live/2+runtimeBytes)
	if most := m.ForGo(budget); most > 0 {
		return min(limit, most)
	}
	return limit
}

// ForGo is how far the Go heap may grow beside a budget before the collector works
// harder; 0 when there is no limit to keep.
func (m Memory) ForGo(budget int64) int64 {
	if m.Bytes == 0 {
		return 0
	}
	return max(m.Bytes-budget-otherBytes, goBytesMin)
}
