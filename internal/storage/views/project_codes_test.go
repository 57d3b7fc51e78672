package views

import (
	"slices"
	"testing"
)

func TestOutwardFrom(t *testing.T) {
	t.Parallel()

	for _, c := range []struct {
		start, n int64
		want     []int64
	}{
		{0, 0, nil},
		{7, 1, []int64{0}},
		{2, 5, []int64{2, 3, 1, 4, 0}},
		{0, 4, []int64{0, 1, 3, 2}},
		{999, 3, []int64{0, 1, 2}},
	} {
		if got := slices.Collect(outwardFrom(c.start, c.n)); !slices.Equal(got, c.want) {
			t.Errorf("outwardFrom(%d, %d) = %v, want %v", c.start, c.n, got, c.want)
		}
	}
}
