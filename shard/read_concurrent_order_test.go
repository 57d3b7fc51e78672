package shard

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// An order changes several codes, a campaign and a limit, all at one instant: who has
// seen one of them changed must find the others changed too. Without the locks held
// together a shop would read one half of a stack, and refuse by the other.
func TestReadsDuringOrders(t *testing.T) {
	const orders = 20_000
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited})
	w.create("A", 1, tables.Spec{})
	w.create("B", 1, tables.Spec{})
	a, b := w.look("A").View, w.look("B").View
	if a.Slot%tables.Stripes == b.Slot%tables.Stripes {
		t.Fatal("the two codes share a lock")
	}
	take := Take{Meter: w.secret.KeyHash([]byte("m")), Measure: journal.MeasureUses, Scope: ScopeCampaign, Limit: 1 << 40, Until: tables.AlwaysUntil}
	session := w.secret.KeyHash([]byte("s"))
	var stop atomic.Bool
	var looks, whole atomic.Int64
	var readers sync.WaitGroup
	failed := make(chan [5]int64, 2)
	for range 2 {
		readers.Go(func() {
			var l Look
			used := func(v *tables.CodeView) int64 {
				w.s.Look(&Query{ByPlace: true, Slot: v.Slot, Ordinal: v.Ordinal, Project: 1}, &l)
				return l.View.Used + l.View.Reserved
			}
			for !stop.Load() {
				var n [5]int64
				one := w.s.OneState(func() {
					n[0], n[1] = used(&a), used(&b)
					info, _ := w.s.Campaign(1)
					n[2] = info.Redeemed + info.ReservedUses
					m := w.s.LookTakes(nil, 1, []Take{take}, coupon.ID{}, coupon.Hash{})[0]
					n[3], n[4] = m.Used+m.Reserved, used(&a)
				})
				if n[0] > n[1] || 2*n[1] > n[2] || n[2] > n[3] || n[3] > 2*n[4] || n[2]%2 != 0 || n[3]%2 != 0 || one && n[0] != n[4] {
					select {
					case failed <- n:
					default:
					}
				}
				if one {
					whole.Add(1)
				}
				looks.Add(1)
				runtime.Gosched() // to the one who waits for a look
			}
		})
	}
	parts := []Part{{Slot: a.Slot, Ordinal: a.Ordinal, Campaign: 1, Takes: []Take{take}}, {Slot: b.Slot, Ordinal: b.Ordinal, Campaign: 1, Takes: []Take{take}}}
	for i := range orders {
		for seen := looks.Load(); looks.Load() == seen; {
			runtime.Gosched()
		}
		q := &Order{Project: 1, Anchor: a.Ordinal, Session: session, Parts: parts}
		if i%2 == 0 {
			q.ReserveUntil = w.now + 1000 // what is held is used up by the next: no sum goes down
		}
		if r := w.apply(AppendOrder(w.header(journal.KindOrder, a.Slot, ""), q)); r.Outcome != coupon.OK {
			t.Fatalf("order %d: %+v", i, r)
		}
	}
	stop.Store(true)
	readers.Wait()
	select {
	case n := <-failed:
		t.Fatalf("one after the other: code A %d, code B %d, campaign %d, limit %d, code A %d", n[0], n[1], n[2], n[3], n[4])
	default:
	}
	if whole.Load() == 0 {
		t.Fatalf("none of %d looks was of one state", looks.Load())
	}
}

// Without it: where entries follow each other without a pause nobody could read several
// codes in one state, and a validation of them would never be answered.
func TestBetweenEntriesBlocksApply(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited})
	w.create("A", 1, tables.Spec{})
	a := w.look("A").View
	var applied sync.WaitGroup
	w.s.BetweenEntries(func() {
		isOneState := w.s.OneState(func() {
			applied.Go(func() { w.redeem("A", "key", Redeem{}) })
			for range 10_000 {
				runtime.Gosched()
			}
		})
		if !isOneState || w.look("A").View.Used != a.Used {
			t.Error("an entry was applied under a look")
		}
	})
	applied.Wait()
	if got := w.look("A").View.Used; got != a.Used+1 {
		t.Errorf("%d uses", got)
	}
}
