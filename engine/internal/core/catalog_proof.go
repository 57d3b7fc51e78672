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
	catalogProofHolds = time.Second
	catalogProofEvery = catalogProofHolds / 4
	// catalogProofWait bounds one background confirmation.
	catalogProofWait = 2 * time.Second
)

// CatalogProof tracks when a read index last confirmed that the local catalog was current.
// Standalone nodes do not need one.
type CatalogProof struct {
	Began time.Time
	Ask   func(ctx context.Context) (uint64, error)
	At    atomic.Int64 // start of the last successful confirmation, relative to CatalogProof.Began
}

func (p *CatalogProof) confirm(ctx context.Context) error {
	at := int64(time.Since(p.Began))
	if _, err := p.Ask(ctx); err != nil {
		return err
	}
	for was := p.At.Load(); at > was && !p.At.CompareAndSwap(was, at); was = p.At.Load() {
	}
	return nil
}

// holds reports whether the catalog is fresh enough, confirming it again if necessary.
func (p *CatalogProof) holds(ctx context.Context) bool {
	if time.Since(p.Began)-time.Duration(p.At.Load()) <= catalogProofHolds {
		return true
	}
	return p.confirm(ctx) == nil
}

// HearsNothing returns the error for a node that cannot confirm its catalog.
func (e *Core) HearsNothing(c *Call) error {
	if e.Condition.IsRemoved() {
		return Replication(c, raftstore.ErrRemoved)
	}
	return Fail(c, wire.KeyUnavailable, "This node has lost contact with the other nodes")
}

// Follow confirms periodically, so that requests rarely have to.
func (p *CatalogProof) Follow(ctx context.Context) {
	t := time.NewTicker(catalogProofEvery)
	defer t.Stop()
	for {
		once, cancel := context.WithTimeout(ctx, catalogProofWait)
		_ = p.confirm(once) // the next request retries and reports the error
		cancel()
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}
