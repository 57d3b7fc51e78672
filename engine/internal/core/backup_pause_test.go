package core

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/raftstore"
)

// Without it a backup under load would collect changes until nobody could read.
func TestGateBoundsWaiters(t *testing.T) {
	var g gate
	ctx, cancel := context.WithCancel(t.Context())
	if err := g.Close(ctx); err != nil {
		t.Fatal(err)
	}
	var waiting sync.WaitGroup
	ended := make(chan error, gateWaitersMax)
	enter := func(ctx context.Context) { waiting.Go(func() { ended <- g.Enter(ctx) }) }
	enter(ctx)
	for range gateWaitersMax - 1 {
		enter(t.Context())
	}
	for full := false; !full; {
		g.mu.Lock()
		full = g.waiting == gateWaitersMax
		g.mu.Unlock()
	}
	if err := g.Enter(t.Context()); !errors.Is(err, raftstore.ErrQueueFull) || !errors.Is(err, raftstore.ErrNotProposed) {
		t.Errorf("one more: %v", err)
	}
	cancel() // one gives up and leaves its place
	if err := <-ended; !errors.Is(err, context.Canceled) || !errors.Is(err, raftstore.ErrNotProposed) {
		t.Errorf("gave up: %v", err)
	}
	enter(t.Context())
	g.Open()
	waiting.Wait()
	for range gateWaitersMax {
		if err := <-ended; err != nil {
			t.Errorf("after the snapshots: %v", err)
		}
		g.Leave()
	}
	if g.waiting != 0 || g.active != 0 {
		t.Errorf("%d before and %d inside", g.waiting, g.active)
	}
}
