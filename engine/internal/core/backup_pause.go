package core

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/scrip-engine/scrip/raftstore"
)

// gate pauses all writes while a backup takes its snapshots, so that they are consistent across
// groups. The zero value is open.
type gate struct {
	mu       sync.Mutex
	active   int
	waiting  int
	reopened chan struct{} // not nil while closed; closed when the gate opens
	drained  chan struct{} // closed when in-flight writes have drained
}

// Enter blocks until the gate is open or ctx is done.
func (g *gate) Enter(ctx context.Context) error {
	for {
		g.mu.Lock()
		shut := g.reopened
		if shut == nil {
			g.active++
			g.mu.Unlock()
			return nil
		}
		if g.waiting >= gateWaitersMax {
			g.mu.Unlock()
			return fmt.Errorf("%w: a backup is taking snapshots", raftstore.ErrQueueFull)
		}
		g.waiting++
		g.mu.Unlock()
		if err := g.wait(ctx, shut); err != nil {
			return fmt.Errorf("%w: waiting for the snapshots of a backup: %w", raftstore.ErrNotProposed, err)
		}
	}
}

// gateWaitersMax bounds blocked writes, which hold concurrency slots that reads and declines need
// (P10).
const gateWaitersMax = 512

// wait returns when the gate opens or ctx ends.
func (g *gate) wait(ctx context.Context, opens <-chan struct{}) (err error) {
	select {
	case <-opens:
	case <-ctx.Done():
		err = ctx.Err()
	}
	g.mu.Lock()
	g.waiting--
	g.mu.Unlock()
	return err
}

func (g *gate) Leave() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.active--; g.active == 0 && g.drained != nil {
		close(g.drained)
		g.drained = nil
	}
}

// Close blocks new writes and waits for in-flight ones. On error, this call does not leave the gate
// closed.
func (g *gate) Close(ctx context.Context) error {
	g.mu.Lock()
	if g.reopened != nil {
		g.mu.Unlock()
		return ErrBackupBusy
	}
	g.reopened = make(chan struct{})
	empty := make(chan struct{})
	if g.active == 0 {
		close(empty)
	} else {
		g.drained = empty
	}
	g.mu.Unlock()
	select {
	case <-empty:
		return nil
	case <-ctx.Done():
		g.Open()
		return ctx.Err()
	}
}

func (g *gate) Open() {
	g.mu.Lock()
	defer g.mu.Unlock()
	close(g.reopened)
	g.reopened, g.drained = nil, nil
}

var ErrBackupBusy = errors.New("another backup is in progress")
