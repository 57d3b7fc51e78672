package machine

import "testing"

func TestHeapLimit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ machine, live, scannable, want int64 }{ // in MiB
		{0, 100, 100, 320},
		{8192, 100, 100, 320},
		{8192, 400, 400, 632},
		{8192, 400, 40, 482},
		{512, 400, 400, 368},
	} {
		if got := (Memory{Bytes: c.machine << 20}).HeapLimit(96<<20, c.live<<20, c.scannable<<20) >> 20; got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
