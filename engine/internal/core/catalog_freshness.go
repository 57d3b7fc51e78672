package core

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// A checkout skips the barrier only on a node whose catalog was confirmed within the last second. A
// partitioned node then proposes nothing, which would have an unknown outcome.

const (
	catalogMaxAge          = time.Second
	catalogConfirmInterval = catalogMaxAge / 4
	// catalogConfirmTimeout bounds one background confirmation.
	catalogConfirmTimeout = 2 * time.Second
)

// CatalogFreshness tracks when a read index last confirmed that the local catalog was current.
// Standalone nodes do not need one.
type CatalogFreshness struct {
	Began       time.Time
	ReadIndex   func(ctx context.Context) (uint64, error)
	ConfirmedAt atomic.Int64 // start of the last successful confirmation, relative to CatalogFreshness.Began
}

// Confirm waits until the local catalog is current.
func (p *CatalogFreshness) Confirm(ctx context.Context) error {
	at := int64(time.Since(p.Began))
	if _, err := p.ReadIndex(ctx); err != nil {
		return err
	}
	for prev := p.ConfirmedAt.Load(); at > prev && !p.ConfirmedAt.CompareAndSwap(prev, at); prev = p.ConfirmedAt.Load() {
	}
	return nil
}

// IsFresh reports whether the catalog was confirmed recently.
func (p *CatalogFreshness) IsFresh() bool {
	return time.Since(p.Began)-time.Duration(p.ConfirmedAt.Load()) <= catalogMaxAge
}

// NoQuorumError returns the error for a node that cannot confirm its catalog.
func (co *Core) NoQuorumError(c *Call) error {
	if co.Condition.IsRemoved() {
		return Replication(c, raftstore.ErrRemoved)
	}
	return Fail(c, wire.KeyUnavailable, "This node has lost contact with the other nodes")
}

// Run confirms periodically, so that requests rarely have to.
func (p *CatalogFreshness) Run(ctx context.Context) {
	t := time.NewTicker(catalogConfirmInterval)
	defer t.Stop()
	for {
		once, cancel := context.WithTimeout(ctx, catalogConfirmTimeout)
		_ = p.Confirm(once) // requests then wait for the barrier, which reports the error
		cancel()
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}
