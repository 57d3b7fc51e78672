package machine

import "testing"

func TestHeapLimit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ machine, live, scannable, want int64 }{ // in MiB
		{0, 100, 90, 320},
		{8192, 100, 90, 320},
		{8192, 400, 400, 1232},
		{8192, 400, 20, 482},
		{512, 400, 400, 368},
	} {
		if got := (Memory{Bytes: c.machine << 20}).HeapLimit(96<<20, c.live<<20, c.scannable<<20) >> 20; got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}

func TestLargeHeapBorrowsUnusedBudget(t *testing.T) {
	t.Parallel()

	const machine, budget = 3048, 2000 // in MiB, which leaves 1,000 for the heap

	for _, c := range []struct{ used, live, want int64 }{
		{0, 100, 1000},
		{0, 500, 1532},
		{0, 900, 2000},
		{1600, 900, 1200},
		{2100, 900, 1000},
	} {
		got := Memory{Bytes: machine << 20}.BorrowingHeapLimit(budget<<20, c.used<<20, c.live<<20, c.live<<20) >> 20
		if got != c.want {
			t.Errorf("limit with %d MiB used and %d MiB live = %d, want %d", c.used, c.live, got, c.want)
		}
	}
}

func TestPeakBytes(t *testing.T) {
	t.Parallel()

	for name, c := range map[string]struct{ budget, live, scannable, want int64 }{ // in MiB
		"the budget limits the heap":     {256, 200, 0, 256 + 480 + 48},
		"GCPercent limits the heap":      {8192, 200, 0, 8192 + 832 + 48},
		"pointers need room for garbage": {128, 1000, 800, 128 + 2632 + 48},
	} {
		if got := PeakBytes(c.budget<<20, c.live<<20, c.scannable<<20) >> 20; got != c.want {
			t.Errorf("%s: peak = %d MiB, want %d", name, got, c.want)
		}
	}
}

func TestRoomAboveTheHeap(t *testing.T) {
	t.Parallel()

	const machine, budget = 3048, 2000 // in MiB

	for _, c := range []struct{ used, heap, want int64 }{
		{0, 800, 1068},
		{2000, 800, 68},
		{2000, 1600, -832},
	} {
		if got := (Memory{Bytes: machine << 20}).roomAbove(budget<<20, c.used<<20, c.heap<<20) >> 20; got != c.want {
			t.Errorf("room with %d MiB used and a heap of %d MiB = %d, want %d", c.used, c.heap, got, c.want)
		}
	}
}
