package jobs

import (
	"context"
	"errors"
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
)

// Without it: a shop that imports codes during a sale would have its customers wait for the import.
func TestJobThrottlesForOtherWriters(t *testing.T) {
	for others, want := range map[uint64]time.Duration{0: 0, 1: throttlePerWrite, 7: 7 * throttlePerWrite, 1e6: throttleMax, math.MaxUint64: throttleMax} { // order: each alone
		if got := throttleDelay(others, throttleMax); got != want {
			t.Errorf("%d others: %v, not %v", others, got, want)
		}
	}
	for step := range uint64(4) {
		h := &scribe{step: step + 1, seq: 7}
		w := &jobRun{r: &Runner{shardSlots: []chan struct{}{make(chan struct{}, chunksInFlight)}, met: mustMetrics(t)}, job: &catalog.Job{}, halted: make(chan struct{})}
		w.r.cfg.Host = h
		l := lane{w: w}
		for n := range uint32(3) {
			if err := l.next(t.Context(), &preparedChunk{q: w.head(n + 1), settle: func(shard.Reply) error { return nil }}); err != nil {
				t.Fatal(err)
			}
		}
		if err := l.settle(t.Context()); err != nil {
			t.Fatal(err)
		}
		if l.others != step {
			t.Errorf("%d records of others between two chunks, counted as %d", step, l.others)
		}
	}
}

// Without it: a server that is stopped would wait for an import to read its file to the end.
func TestThrottleStopsWithJob(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	if err := throttle(ctx, 1, throttleMax); !errors.Is(err, context.Canceled) {
		t.Error(fmt.Errorf("a rest after the end: %w", err))
	}
}
