package offers

import (
	"context"
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// CodePools know which codes of a campaign are free. They are a memory of this node and decide
// nothing: of a crowd each is offered a code of its own, where it would else be refused by the
// shard again and again.
type codePools struct {
	mu    sync.Mutex
	pools map[poolName]*CodePool // guarded by mu
}

type poolName struct {
	shard    int
	campaign uint32
	shared   bool
	kept     string // the spans of codes that files keep
}

const (
	// poolsMax bounds the campaigns whose codes are remembered: of more, all are looked up again.
	poolsMax = 1024
	// poolCodesMax bounds the codes that are looked up ahead.
	poolCodesMax = 256
)

func (p *codePools) Of(g *core.ShardGroup, campaign uint32, shared bool, kept shard.Spans) *CodePool {
	p.mu.Lock()
	defer p.mu.Unlock()
	name := poolName{g.Index, campaign, shared, kept.String()}
	pool := p.pools[name]
	if pool == nil {
		if p.pools == nil || len(p.pools) >= poolsMax {
			p.pools = map[poolName]*CodePool{}
		}
		pool = &CodePool{search: shard.FreeCodes{Campaign: campaign, Shared: shared, Among: kept.Lacks}, changed: make(chan struct{})}
		p.pools[name] = pool
	}
	return pool
}

// hasFree reports whether a campaign has a code to give on a shard. Beyond poolsMax campaigns it
// says yes: to look through all of their codes for each question would take too long.
func (p *codePools) hasFree(g *core.ShardGroup, campaign uint32, shared bool, kept shard.Spans) bool {
	p.mu.Lock()
	unknown := len(p.pools) >= poolsMax && p.pools[poolName{g.Index, campaign, shared, kept.String()}] == nil
	p.mu.Unlock()
	return unknown || p.Of(g, campaign, shared, kept).hasFree(g.State)
}

// CodePool has free codes of one campaign in one shard.
type CodePool struct {
	mu     sync.Mutex
	search shard.FreeCodes   // guarded by mu
	free   []shard.CodePlace // guarded by mu: found and not offered, the next one last
	out    int               // guarded by mu: offered and undecided
	// since is how far the journal had come when the search began; again says that codes
	// behind it may be free.
	since   uint64        // guarded by mu
	again   bool          // guarded by mu
	changed chan struct{} // guarded by mu: closed when a code was decided
}

// Take fills codes up to want, with fewer when there are no more. While others have codes that
// they may not need, wait says to wait for those.
func (p *CodePool) Take(ctx context.Context, s *shard.Shard, codes *[]shard.CodePlace, want int, wait bool) error {
	for {
		p.mu.Lock()
		p.find(s, want-len(*codes))
		n := min(want-len(*codes), len(p.free))
		if n == want-len(*codes) || p.out == len(*codes) || !wait {
			*codes = append(*codes, p.free[len(p.free)-n:]...)
			if !p.search.Shared {
				p.free, p.out = p.free[:len(p.free)-n], p.out+n
			}
			p.mu.Unlock()
			return nil
		}
		// Two who keep what they have and wait for more would wait for each other.
		p.free, p.out = append(p.free, *codes...), p.out-len(*codes)
		if len(*codes) > 0 {
			p.tell()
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

// find looks up free codes until there are n. When all was looked through and some may have
// become free since, it begins anew, but not while codes are offered: they would be found twice.
func (p *CodePool) find(s *shard.Shard, n int) {
	for len(p.free) < n {
		var found []shard.CodePlace
		found, done := p.search.Find(s, found, poolCodesMax)
		slices.Reverse(found)
		p.free = append(found, p.free...)
		if !done || len(p.free) >= n {
			continue
		}
		if p.out > 0 || !p.again && s.Reopened(p.search.Campaign) <= p.since {
			return
		}
		p.search = shard.FreeCodes{Campaign: p.search.Campaign, Shared: p.search.Shared, Among: p.search.Among}
		p.free, p.again, p.since = nil, false, s.LastSeq()
	}
}

// hasFree takes no code. Those that were found earlier and are gone since it forgets.
func (p *CodePool) hasFree(s *shard.Shard) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for {
		p.find(s, 1)
		last := len(p.free) - 1
		if last < 0 || s.IsFree(p.free[last], p.search.Shared) {
			return last >= 0
		}
		p.free, p.again = p.free[:last], true // as in refused
	}
}

// Used says that the codes are the customer's.
func (p *CodePool) Used(codes *[]shard.CodePlace) {
	if p != nil {
		p.settle(codes, nil)
	}
}

// GiveBack returns codes that were not needed. What became of them may be unknown: the shard
// will say.
func (p *CodePool) GiveBack(codes *[]shard.CodePlace) { p.settle(codes, *codes) }

func (p *CodePool) settle(codes *[]shard.CodePlace, back []shard.CodePlace) {
	if len(*codes) == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.search.Shared {
		p.out -= len(*codes)
		p.free = append(p.free, back...)
	}
	p.tell()
	*codes = nil
}

// Refused says that a code is not free.
func (p *CodePool) Refused(codes *[]shard.CodePlace, code shard.CodePlace) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.again = true // it may become so: a session that has reserved it may end
	*codes = slices.DeleteFunc(slices.Clone(*codes), func(c shard.CodePlace) bool { return c == code })
	if p.search.Shared {
		p.free = nil
		return
	}
	p.out--
	p.tell()
}

// tell wakes who waits for codes. mu is held.
func (p *CodePool) tell() {
	close(p.changed)
	p.changed = make(chan struct{})
}
