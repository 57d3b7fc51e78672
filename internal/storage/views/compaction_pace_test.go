package views

import (
	"testing"

	"github.com/cockroachdb/pebble/v2"
)

func TestCompactionsHurryBeforeTheStoreStalls(t *testing.T) {
	t.Parallel()

	var c compactionPace

	events := c.listener()
	flush := func(times int) {
		for range times {
			events.TableIngested(pebble.TableIngestInfo{})
		}
	}
	compact := func(level, flushesMeanwhile int) {
		info := pebble.CompactionInfo{Input: []pebble.LevelInfo{{Level: level}}}

		events.CompactionBegin(info)
		flush(flushesMeanwhile)
		events.CompactionEnd(info)
	}

	for _, step := range []struct {
		name string
		do   func()
		want bool
	}{
		{"below the limit", func() { flush(urgentFlushes - 1) }, true},
		{"at the limit", func() { events.FlushEnd(pebble.FlushInfo{}) }, false},
		{"after a compaction of another level", func() { compact(5, 0) }, false},
		{"after a slow compaction of L0", func() { compact(0, urgentFlushes) }, false},
		{"after a quick one", func() { compact(0, 1) }, true},
	} {
		if step.do(); c.keepsUp() != step.want {
			t.Errorf("%s: keeps up = %t, want %t", step.name, c.keepsUp(), step.want)
		}
	}
}
