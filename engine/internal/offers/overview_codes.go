package offers

import (
	"context"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// The codes of a campaign are a limit, too, but no counter has it: a code may have uses of its own or no limit, may have
// moved in half used, end, be switched off, or be deleted with its uses. So a node counts them, and remembers the sum, which
// a redemption does not change. Without a sum that is known to hold it claims no limit.

const (
	// countAtOnceMax codes are counted while a request waits: some milliseconds. More are counted beside it.
	countAtOnceMax = 2000
	// countsPerMilli: so many codes wait a millisecond for their next count. One takes about a microsecond, so counting
	// takes a hundredth of the time.
	countsPerMilli = 10
	// codeSumsMax bounds the sums that a node remembers.
	codeSumsMax = 1 << 16
	// countPage is the most that the views list at once.
	countPage = 1000
)

// codeSums are the sums that a node remembers.
type codeSums struct {
	turn sync.Mutex // held while many codes are counted: one campaign at a time

	mu sync.Mutex
	of map[codesAsked]codeSum // guarded by mu
}

// codesAsked has the uses that a code without its own has: a change that is only tried asks with others.
type codesAsked struct {
	campaign uint32
	quantity int64
}

// codesState changes with everything that gives codes more or fewer uses.
type codesState struct{ issued, deleted, limitsChanged int64 }

type codeSum struct {
	state codesState
	// limited: each code that works has a limit. Then uses are those that stand and those that are left.
	limited bool
	uses    int64
	closed  int64 // codes with uses left that have ended or are switched off
	// A sum may be off by a few if codes were used during the count, which is rough, or by the rollbacks since: that of
	// a deleted code frees nothing. Or codes were switched, got other ends, or have ended since. It is shown until the next count.
	rough                       bool
	rolledBack, validityChanged int64
	until                       int64 // when the next code ends, unix ms
	next                        int64 // when many codes may be counted again, unix ms
}

// limitOfCodes is how often the codes of a campaign can be used in all; nil if there is no such number, or it is not known.
func (e *Offers) limitOfCodes(m *catalog.Campaign, n *views.Counts) *wire.Allowance {
	codes := n.Issued - n.Deleted
	// Cards are made as they are sold, and give what is on them. With other codes than the shards have the views are behind.
	if !hasFixedCodes(m) && !IsShared(m) || m.Voucher.Type != wire.VoucherDiscount || codes == 0 || codes != e.CodesOf(m) {
		return nil
	}
	sum := e.sumOfCodes(m, n)
	limit := sum.uses
	used, locked := e.usesNow(m)
	if !sum.limited || used > limit {
		return nil
	}
	// Of many codes, each is in the cart of who has got it: that turns nobody away.
	allReserved := codes == 1 && used < limit && used+locked >= limit
	return &wire.Allowance{Limit: limit, Used: used, Locked: locked, UsedUp: used == limit, AllReserved: allReserved, CodesClosed: sum.closed}
}

func (e *Offers) usesNow(m *catalog.Campaign) (used, locked int64) {
	for _, g := range e.core.Shards {
		info, _ := g.State.Campaign(m.Ordinal)
		used, locked = used+info.Redeemed-info.RolledBack, locked+info.ReservedUses
	}
	return used, locked
}

// sumOfCodes is empty until many codes are counted.
func (e *Offers) sumOfCodes(m *catalog.Campaign, n *views.Counts) codeSum {
	asked, codes := codesAsked{m.Ordinal, m.Voucher.Quantity}, n.Issued-n.Deleted
	anew := codeSum{state: codesState{n.Issued, n.Deleted, n.LimitsChanged}, rolledBack: n.RolledBack, validityChanged: n.ValidityChanged, until: shard.AlwaysUntil}
	count := func(ctx context.Context) codeSum {
		sum, err := e.countUses(ctx, m, anew)
		if err != nil {
			if sum = (codeSum{}); ctx.Err() == nil {
				e.core.Log.Warn("failed to count a campaign's codes", "campaign", m.ID, "error", err)
			}
		}
		sum.next = e.core.Clock.UnixMilli() + codes/countsPerMilli
		e.codeSums.put(asked, sum)
		return sum
	}
	known, now := e.codeSums.get(asked), e.core.Clock.UnixMilli()
	switch {
	case known.state == anew.state && known.rolledBack == anew.rolledBack && known.validityChanged == anew.validityChanged && now < known.until && !known.rough:
	case codes <= countAtOnceMax:
		return count(e.core.Running)
	case e.codeSums.begin(asked, now):
		e.core.GoWork(func(ctx context.Context) {
			e.codeSums.turn.Lock()
			defer e.codeSums.turn.Unlock()
			count(ctx)
		})
	}
	if known.state != anew.state {
		return codeSum{}
	}
	return known
}

// countUses goes through the codes of a campaign, and completes sum.
func (e *Offers) countUses(ctx context.Context, m *catalog.Campaign, sum codeSum) (codeSum, error) {
	before, _ := e.usesNow(m)
	now := e.core.Clock.UnixMilli()
	var all, left int64
	var l shard.Look
	q := views.CodeQuery{Project: m.Project, Campaign: m.Ordinal, Limit: countPage}
	for more := true; more; {
		if err := ctx.Err(); err != nil {
			return sum, err
		}
		page, err := e.Views.Codes(q)
		if err != nil {
			return sum, err
		}
		for i, ref := range page.Codes {
			e.core.Shards[ref.Shard].State.Look(&shard.Query{Project: m.Project, ByPlace: true, Slot: ref.Slot, Ordinal: ref.Ordinal}, &l)
			if !l.View.Found {
				return sum, views.ErrNotReady // the shard is being replaced
			}
			limit := m.Voucher.Quantity
			if l.View.Mask&shard.SpecLimit != 0 {
				limit = l.View.Limit
			}
			switch v := &l.View; {
			case limit != shard.Unlimited && v.Used >= limit:
			case v.Disabled || v.Until <= now:
				limit, sum.closed = v.Used, sum.closed+1
			default:
				sum.until = min(sum.until, v.Until)
			}
			if limit == shard.Unlimited || limit > coupon.IntMax-all {
				return sum, nil
			}
			all, left, q.After = all+max(limit, l.View.Used), left+max(0, limit-l.View.Used), page.At[i]
		}
		more = page.More
	}
	// Who redeemed during the count may be in both, so this is never too little. all is exact, unless uses have moved in or
	// belong to deleted codes.
	after, _ := e.usesNow(m)
	if sum.uses = left + max(before, after); sum.state.deleted == 0 {
		sum.uses = min(sum.uses, all)
	}
	sum.limited = true
	sum.rough = before != after && (sum.uses != all || sum.state.deleted > 0)
	return sum, nil
}

func (s *codeSums) get(asked codesAsked) codeSum {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.of[asked]
}

func (s *codeSums) put(asked codesAsked, sum codeSum) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.putLocked(asked, sum)
}

func (s *codeSums) putLocked(asked codesAsked, sum codeSum) {
	if s.of == nil || len(s.of) >= codeSumsMax {
		s.of = map[codesAsked]codeSum{}
	}
	s.of[asked] = sum
}

// begin reports that a count is due, to one caller until its sum is put.
func (s *codeSums) begin(asked codesAsked, now int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	sum := s.of[asked]
	if now < sum.next {
		return false
	}
	sum.next = coupon.ForEver
	s.putLocked(asked, sum)
	return true
}
