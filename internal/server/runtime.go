package server

import (
	"cmp"
	"log/slog"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"

	"github.com/scrip-engine/scrip/internal/sys/machine"
)

// spareThreads adds Ps on small machines, because a goroutine in fsync holds its P until the
// runtime retakes it (docs/adr/0024). Containers with a CPU quota get none: they would be
// throttled, and setting GOMAXPROCS stops Go from tracking quota changes.
const (
	spareThreads = 2
	fewCores     = 4
)

// tuneRuntime sets defaults for GOGC, GOMAXPROCS and GOMEMLIMIT.
func tuneRuntime(given BudgetSize, log *slog.Logger) machine.Memory {
	memory := machine.ReadMemory(log)
	budget := cmp.Or(int64(given), memory.Budget())
	if os.Getenv("GOMEMLIMIT") == "" {
		limitHeap(memory, budget)
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(machine.GCPercent)
	}
	if n := runtime.GOMAXPROCS(0); os.Getenv("GOMAXPROCS") == "" && n <= fewCores && n == runtime.NumCPU() {
		runtime.GOMAXPROCS(n + spareThreads)
	}
	return memory
}

// limitHeap sets the runtime's memory limit now and after every collection.
func limitHeap(memory machine.Memory, budget int64) {
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}}
	metrics.Read(heap)

	used, known := machine.OffHeapBytes()
	if !known {
		used = budget
	}

	debug.SetMemoryLimit(memory.BorrowingHeapLimit(budget, used, int64(heap[0].Value.Uint64()), int64(heap[1].Value.Uint64())))
	runtime.AddCleanup(new(*byte), func(budget int64) { limitHeap(memory, budget) }, budget)
}
