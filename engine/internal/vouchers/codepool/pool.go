package codepool

import (
	"context"
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// Pools caches each campaign's free codes on this node. It only reduces contention, by offering
// concurrent publications different codes; the shard decides.
type Pools struct {
	mu    sync.Mutex
	pools map[poolKey]*Pool // guarded by mu
}

type poolKey struct {
	shard    int
	campaign uint32
	shared   bool
	reserved string // spans reserved for exports
}

const (
	// poolsMax bounds the pools. Exceeding it clears the cache.
	poolsMax = 1024
	// CodesMax bounds the prefetched codes.
	CodesMax = 256
)

func (p *Pools) Of(g *core.ShardGroup, campaign uint32, shared bool, reserved shard.Spans) *Pool {
	p.mu.Lock()
	defer p.mu.Unlock()
	name := poolKey{g.Index, campaign, shared, reserved.String()}
	pool := p.pools[name]
	if pool == nil {
		if p.pools == nil || len(p.pools) >= poolsMax {
			p.pools = map[poolKey]*Pool{}
		}
		pool = &Pool{search: shard.FreeCodes{Campaign: campaign, Shared: shared, Among: reserved.Lacks}, changed: make(chan struct{})}
		p.pools[name] = pool
	}
	return pool
}

// HasFree reports whether a campaign has a free code on a shard. With a full cache it assumes so,
// to avoid a scan per request.
func (p *Pools) HasFree(g *core.ShardGroup, campaign uint32, shared bool, reserved shard.Spans) bool {
	p.mu.Lock()
	unknown := len(p.pools) >= poolsMax && p.pools[poolKey{g.Index, campaign, shared, reserved.String()}] == nil
	p.mu.Unlock()
	return unknown || p.Of(g, campaign, shared, reserved).hasFree(g.State)
}

// Pool holds free codes of one campaign on one shard.
type Pool struct {
	mu      sync.Mutex
	search  shard.FreeCodes     // guarded by mu
	free    []journal.CodePlace // guarded by mu; not yet offered, next one last
	offered int                 // guarded by mu; offered and undecided
	// since is the journal position when the scan began. again is set if scanned codes may have
	// become free.
	since   uint64        // guarded by mu
	rescan  bool          // guarded by mu
	changed chan struct{} // guarded by mu; closed when a code is decided
}

// Take fills codes up to want, or as far as possible. If wait is set, it waits for codes that other
// callers may return.
func (p *Pool) Take(ctx context.Context, s *shard.Shard, codes *[]journal.CodePlace, want int, wait bool) error {
	for {
		p.mu.Lock()
		if err := p.find(s, want-len(*codes)); err != nil {
			p.mu.Unlock()
			return err
		}
		n := min(want-len(*codes), len(p.free))
		if n == want-len(*codes) || p.offered == len(*codes) || !wait {
			*codes = append(*codes, p.free[len(p.free)-n:]...)
			if !p.search.Shared {
				p.free, p.offered = p.free[:len(p.free)-n], p.offered+n
			}
			p.mu.Unlock()
			return nil
		}
		// Return the partial set first, or two waiters could deadlock.
		p.free, p.offered = append(p.free, *codes...), p.offered-len(*codes)
		if len(*codes) > 0 {
			p.notifyLocked()
		}
		*codes = nil
		changed := p.changed
		p.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// find scans until n codes are free. A finished scan restarts if codes may have been freed, but not
// while any are on offer, since it would find those again.
func (p *Pool) find(s *shard.Shard, n int) error {
	for len(p.free) < n {
		var found []journal.CodePlace
		found, done := p.search.Find(s, found, CodesMax)
		slices.Reverse(found)
		p.free = append(found, p.free...)
		if !done || len(p.free) >= n {
			continue
		}
		if p.search.Err != nil {
			return p.search.Err
		}
		if p.offered > 0 || !p.rescan && s.Reopened(p.search.Campaign) <= p.since {
			return nil
		}
		p.search = shard.FreeCodes{Campaign: p.search.Campaign, Shared: p.search.Shared, Among: p.search.Among}
		p.free, p.rescan, p.since = nil, false, s.LastSeq()
	}
	return nil
}

// hasFree reports whether a code is free, dropping stale entries. It assumes so if one cannot be read.
func (p *Pool) hasFree(s *shard.Shard) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for {
		if err := p.find(s, 1); err != nil || len(p.free) == 0 {
			return err != nil
		}
		last := len(p.free) - 1
		if isFree, err := s.CheckFree(p.free[last], p.search.Shared); isFree || err != nil {
			return true
		}
		p.free, p.rescan = p.free[:last], true
	}
}

// MarkUsed reports that the codes were assigned.
func (p *Pool) MarkUsed(codes *[]journal.CodePlace) {
	if p != nil {
		p.settle(codes, nil)
	}
}

// Return returns unused codes. An unknown outcome is safe, because the shard checks them again.
func (p *Pool) Return(codes *[]journal.CodePlace) { p.settle(codes, *codes) }

func (p *Pool) settle(codes *[]journal.CodePlace, back []journal.CodePlace) {
	if len(*codes) == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.search.Shared {
		p.offered -= len(*codes)
		p.free = append(p.free, back...)
	}
	p.notifyLocked()
	*codes = nil
}

// MarkTaken reports that code is not free.
func (p *Pool) MarkTaken(codes *[]journal.CodePlace, code journal.CodePlace) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.rescan = true // its reservation may expire
	*codes = slices.DeleteFunc(slices.Clone(*codes), func(c journal.CodePlace) bool { return c == code })
	if p.search.Shared {
		p.free = nil
		return
	}
	p.offered--
	p.notifyLocked()
}

// notifyLocked wakes waiters. mu must be held.
func (p *Pool) notifyLocked() {
	close(p.changed)
	p.changed = make(chan struct{})
}
