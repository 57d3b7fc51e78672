package events

import (
	"testing"
	"time"
)

func TestColumnTimesAreClamped(t *testing.T) {
	t.Parallel()
	for year, want := range map[int]int{0: 1, 2027: 2027, 9999: 9999, 10000: 9999} {
		got := columnTime(time.Date(year, 1, 1, 5, 0, 0, 0, time.UTC).UnixMilli())
		if got.Year() != want || got.IsZero() {
			t.Errorf("year %d becomes %v, want year %d", year, got, want)
		}
	}
}
