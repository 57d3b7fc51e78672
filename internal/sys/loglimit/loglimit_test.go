package loglimit

import (
	"fmt"
	"testing"
	"time"
)

// Without it a full disk writes thousands of lines a second, on the disk that is full.
func TestOneLineAMinute(t *testing.T) {
	var l Lines
	now := time.Unix(1000, 0)
	f := func(key string, want uint64, due bool) {
		t.Helper()
		if suppressed, ok := l.Due(key, now); suppressed != want || ok != due {
			t.Errorf("%s: %d, %v; want %d, %v", key, suppressed, ok, want, due)
		}
	}
	f("disk", 0, true)
	f("disk", 0, false)
	f("other", 0, true)
	now = now.Add(59 * time.Second)
	f("disk", 0, false)
	now = now.Add(time.Second)
	f("disk", 2, true)
	now = now.Add(-time.Hour) // a clock that was corrected
	f("disk", 0, true)
	for i := range 10 * keysMax {
		l.Due(fmt.Sprint(i), now)
	}
	if len(l.keys) > keysMax+1 {
		t.Errorf("%d keys are remembered", len(l.keys))
	}
}
