package machine

import (
	"math"
	"runtime"
	"runtime/metrics"
)

// HeapRoom returns the bytes by which the Go heap can grow, while part of the budget is used. If they seem
// to be fewer than wanted, it first collects garbage, which can take a second.
func (m Memory) HeapRoom(budget, used, wanted int64) int64 {
	if m.Bytes == 0 {
		return math.MaxInt64
	}

	if room := m.roomAbove(budget, used, heapBytes()); room >= wanted {
		return room
	}

	// The first collection only moves pooled buffers to a victim cache.
	runtime.GC()
	runtime.GC()

	return m.roomAbove(budget, used, heapBytes())
}

// roomAbove leaves the least room for garbage that BorrowingHeapLimit does.
func (m Memory) roomAbove(budget, used, heap int64) int64 {
	return m.borrowingCeiling(budget, used) - runtimeBytes - heap - heap/8
}

// heapBytes returns the size of the heap's objects, including garbage.
func heapBytes() int64 {
	objects := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(objects)

	return int64(objects[0].Value.Uint64())
}
