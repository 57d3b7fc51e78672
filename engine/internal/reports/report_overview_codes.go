package reports

import (
	"context"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A campaign's codes limit its total uses, but no counter tracks that: a code may have its own
// limit, be imported partly used, expire, or be disabled or deleted. Each node computes and caches
// the total, which redemptions do not change. Without a valid total it reports no limit.

const (
	// CountAtOnceMax codes are counted synchronously, in a few milliseconds. More are counted in
	// the background.
	CountAtOnceMax = 2000
	// countsPerMilli codes delay the next count by a millisecond. At about 1 µs per code, counting
	// uses 1% of the time.
	countsPerMilli = 10
	// codeSumsMax bounds the cache.
	codeSumsMax = 1 << 16
	countPage   = 1000
)

type codeSums struct {
	countMu sync.Mutex // serializes background counts

	mu      sync.Mutex
	entries map[codeSumKey]codeSum // guarded by mu
}

// codeSumKey includes the default limit, which a preflight may override.
type codeSumKey struct {
	campaign uint32
	quantity int64
}

// codesState changes whenever the codes' total uses do.
type codesState struct{ issued, deleted, limitsChanged int64 }

type codeSum struct {
	state codesState
	// limited is set if every usable code has a limit. uses is then the sum of active and remaining
	// uses.
	limited bool
	uses    int64
	closed  int64 // expired or disabled codes with uses left
	// These fields detect a slightly stale total, which is served until the next count. The causes
	// are redemptions during the count, rollbacks (those of deleted codes free nothing), validity
	// changes and expirations.
	approximate                 bool
	rolledBack, validityChanged int64
	until                       int64 // next code expiration, Unix milliseconds
	next                        int64 // earliest background recount, Unix milliseconds
}

// limitOfCodes returns the total uses that a campaign's codes allow, or nil if unlimited or
// unknown.
func (svc *Service) limitOfCodes(m *catalog.Campaign, n *views.Counts) *wire.Allowance {
	codes := n.Issued - n.Deleted
	// Cards are issued on sale and limited by balance. A count mismatch means that the views lag.
	if !hasFixedCodes(m) && !domain.IsShared(m) || m.Voucher.Type != wire.VoucherDiscount || codes == 0 || codes != svc.domain.CountCodes(m) {
		return nil
	}
	sum := svc.sumOfCodes(m, n)
	limit := sum.uses
	used, locked := svc.usesNow(m)
	if !sum.limited || used > limit {
		return nil
	}
	// With many codes, each is reserved by its own recipient and blocks no other customer.
	allReserved := codes == 1 && used < limit && used+locked >= limit
	return &wire.Allowance{Limit: limit, Used: used, Locked: locked, UsedUp: used == limit, AllReserved: allReserved, CodesClosed: sum.closed}
}

func (svc *Service) usesNow(m *catalog.Campaign) (used, locked int64) {
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(m.Ordinal)
		used, locked = used+info.Redeemed-info.RolledBack, locked+info.ReservedUses
	}
	return used, locked
}

// sumOfCodes returns zero until a background count has finished.
func (svc *Service) sumOfCodes(m *catalog.Campaign, n *views.Counts) codeSum {
	key, codes := codeSumKey{m.Ordinal, m.Voucher.Quantity}, n.Issued-n.Deleted
	fresh := codeSum{state: codesState{n.Issued, n.Deleted, n.LimitsChanged}, rolledBack: n.RolledBack, validityChanged: n.ValidityChanged, until: tables.AlwaysUntil}
	count := func(ctx context.Context) codeSum {
		sum, err := svc.countUses(ctx, m, fresh)
		if err != nil {
			if sum = (codeSum{}); ctx.Err() == nil {
				svc.core.Log.Warn("failed to count a campaign's codes", "campaign", m.ID, "error", err)
			}
		}
		sum.next = svc.core.Clock.UnixMilli() + codes/countsPerMilli
		svc.codeSums.put(key, sum)
		return sum
	}
	known, now := svc.codeSums.get(key), svc.core.Clock.UnixMilli()
	switch {
	case known.state == fresh.state && known.rolledBack == fresh.rolledBack && known.validityChanged == fresh.validityChanged && now < known.until && !known.approximate:
	case codes <= CountAtOnceMax:
		return count(svc.core.Running)
	case svc.codeSums.begin(key, now):
		svc.core.GoWork(func(ctx context.Context) {
			svc.codeSums.countMu.Lock()
			defer svc.codeSums.countMu.Unlock()
			count(ctx)
		})
	}
	if known.state != fresh.state {
		return codeSum{}
	}
	return known
}

// countUses scans a campaign's codes to complete sum.
func (svc *Service) countUses(ctx context.Context, m *catalog.Campaign, sum codeSum) (codeSum, error) {
	before, _ := svc.usesNow(m)
	now := svc.core.Clock.UnixMilli()
	var all, left int64
	var l shard.Look
	q := views.CodeQuery{Project: m.Project, Campaign: m.Ordinal, Limit: countPage}
	for more := true; more; {
		if err := ctx.Err(); err != nil {
			return sum, err
		}
		page, err := svc.domain.Views.Codes(q)
		if err != nil {
			return sum, err
		}
		for i, ref := range page.Codes {
			if err := svc.core.Shards[ref.Shard].State.Lookup(&shard.Query{Project: m.Project, ByPlace: true, Slot: ref.Slot, Ordinal: ref.Ordinal}, &l); err != nil {
				return sum, err
			}
			if !l.View.Found {
				return sum, views.ErrNotReady // the shard is being replaced
			}
			limit := m.Voucher.Quantity
			if l.View.Mask&tables.SpecLimit != 0 {
				limit = l.View.Limit
			}
			switch v := &l.View; {
			case limit != tables.Unlimited && v.Used >= limit:
			case v.Disabled || v.Until <= now:
				limit, sum.closed = v.Used, sum.closed+1
			default:
				sum.until = min(sum.until, v.Until)
			}
			if limit == tables.Unlimited || limit > money.IntMax-all {
				return sum, nil
			}
			all, left, q.After = all+max(limit, l.View.Used), left+max(0, limit-l.View.Used), page.At[i]
		}
		more = page.More
	}
	// Concurrent redemptions may count twice, so this is an upper bound. all is exact unless uses
	// were imported or belong to deleted codes.
	after, _ := svc.usesNow(m)
	if sum.uses = left + max(before, after); sum.state.deleted == 0 {
		sum.uses = min(sum.uses, all)
	}
	sum.limited = true
	sum.approximate = before != after && (sum.uses != all || sum.state.deleted > 0)
	return sum, nil
}

func (s *codeSums) get(key codeSumKey) codeSum {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.entries[key]
}

func (s *codeSums) put(key codeSumKey, sum codeSum) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.putLocked(key, sum)
}

func (s *codeSums) putLocked(key codeSumKey, sum codeSum) {
	if s.entries == nil || len(s.entries) >= codeSumsMax {
		s.entries = map[codeSumKey]codeSum{}
	}
	s.entries[key] = sum
}

// begin claims a due recount. Only one caller succeeds until put is called.
func (s *codeSums) begin(key codeSumKey, now int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	sum := s.entries[key]
	if now < sum.next {
		return false
	}
	sum.next = coupon.ForEver
	s.putLocked(key, sum)
	return true
}
