package core

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// Fences do not cover validations, or changes to products, segments and texts. A cluster node
// therefore evaluates only against a catalog confirmed within the last second, so a partitioned
// node stops serving stale results.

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

// isFresh reports whether the catalog is fresh enough, confirming it again if necessary.
func (p *CatalogFreshness) isFresh(ctx context.Context) bool {
	if time.Since(p.Began)-time.Duration(p.ConfirmedAt.Load()) <= catalogMaxAge {
		return true
	}
	return p.Confirm(ctx) == nil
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
		_ = p.Confirm(once) // the next request retries and reports the error
		cancel()
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}
