package core

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// Not every change of the catalog raises a fence: products, segments and texts do not, and neither does
// anything keep a validation from being answered by an old one. So a node of several evaluates nothing
// by a catalog that has not been confirmed for over a second: a node that is cut off stops answering,
// and does not go on with what it knew.

const (
	catalogProofHolds = time.Second
	catalogProofEvery = catalogProofHolds / 4
	// catalogProofWait bounds one confirmation that nobody waits for.
	catalogProofWait = 2 * time.Second
)

// CatalogProof is when the catalog of this node was known to hold all that was acknowledged. Its zero
// value is that of a node that is alone.
type CatalogProof struct {
	Began time.Time
	Ask   func(ctx context.Context) (uint64, error)
	At    atomic.Int64 // when the newest confirmation was asked for, since began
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

// holds reports whether the catalog may be evaluated. It asks where the last confirmation is too old.
func (p *CatalogProof) holds(ctx context.Context) bool {
	if time.Since(p.Began)-time.Duration(p.At.Load()) <= catalogProofHolds {
		return true
	}
	return p.confirm(ctx) == nil
}

// HearsNothing is the answer of a node that cannot know whether its catalog is the newest.
func (e *Core) HearsNothing(c *Call) error {
	if e.Condition.IsRemoved() {
		return Replication(c, raftstore.ErrRemoved)
	}
	return Fail(c, wire.KeyUnavailable, "This node has lost contact with the other nodes")
}

// Follow keeps the confirmation young, so that hardly a request has to ask.
func (p *CatalogProof) Follow(ctx context.Context) {
	t := time.NewTicker(catalogProofEvery)
	defer t.Stop()
	for {
		once, cancel := context.WithTimeout(ctx, catalogProofWait)
		_ = p.confirm(once) // the next request asks, and says so
		cancel()
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}
