package shard

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// orderBench sends orders for codes that never end, a hundred an entry.
type orderBench struct {
	b       *testing.B
	s       *Shard
	now     int64
	h       Header
	places  []Part
	cmds    [][]byte
	buffers [][]byte // of the commands, lent again after each entry
	replies []Reply
}

func (o *orderBench) buffer() []byte {
	for len(o.buffers) <= len(o.cmds) {
		o.buffers = append(o.buffers, make([]byte, 0, 8<<10))
	}
	return o.buffers[len(o.cmds)][:0]
}

func newOrderBench(b *testing.B) *orderBench {
	o := &orderBench{b: b, s: New(Config{Last: coupon.Slots - 1, Epoch: 1}), now: 1_700_000_000_000, replies: make([]Reply, 100)}
	b.Cleanup(o.s.Close)
	secret := coupon.NewSecret([32]byte{1, 2, 3})
	o.h = Header{Kind: journal.KindCampaign, Epoch: 1, NotAfter: tables.AlwaysUntil, CatalogIndex: 100,
		ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil, FingerprintVersion: 1, Fingerprint: 7, Actor: 1}
	o.send(AppendCampaign(AppendHeader(nil, &o.h), &tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited}))
	o.flush()
	for i := range coupon.RedeemablesMax {
		text := fmt.Appendf(nil, "code-%d", i)
		hash := secret.Hash("proj", coupon.DomainCode, text)
		o.h.Kind, o.h.Slot = journal.KindCreate, hash.Slot()
		o.send(AppendCreate(AppendHeader(nil, &o.h), &Create{Project: 1, Campaign: 1, Rules: testRules, Code: tables.NewCode{Hash: hash, Issued: text}}))
		o.flush()
		o.places = append(o.places, Part{Slot: hash.Slot(), Ordinal: o.replies[0].Ordinal, Campaign: 1, Discount: 100, Applied: 100})
	}
	return o
}

func (o *orderBench) send(cmd []byte) {
	if o.cmds = append(o.cmds, cmd); len(o.cmds) == len(o.replies) {
		o.flush()
	}
}

func (o *orderBench) flush() {
	if err := o.s.Apply(o.now, o.cmds, o.replies[:len(o.cmds)]); err != nil {
		o.b.Fatal(err)
	}
	for i := range o.cmds {
		if o.replies[i].Outcome != coupon.OK {
			o.b.Fatalf("%+v", o.replies[i])
		}
	}
	o.cmds = o.cmds[:0]
}

func (o *orderBench) order(n uint64, q *Order) {
	o.h.Kind, o.h.Slot, q.Anchor = journal.KindOrder, q.Parts[0].Slot, q.Parts[0].Ordinal
	o.h.Key = coupon.Hash{Hi: n * 0x9E3779B97F4A7C15, Lo: n}
	o.send(AppendOrder(AppendHeader(o.buffer(), &o.h), q))
}

// BenchmarkApplyOrder is what each thing costs that a redemption of one code does
// without: beside BenchmarkApplyRedeem it is the price of a feature.
func BenchmarkApplyOrder(b *testing.B) {
	day := coupon.Hash{Hi: 0x9E3779B97F4A7C15, Lo: 1}
	f := func(name string, codes int, session bool, takes ...Take) {
		b.Run(name, func(b *testing.B) {
			o := newOrderBench(b)
			q := &Order{Project: 1, Currency: 840, Amount: 10_000, Parts: append([]Part(nil), o.places[:codes]...)}
			for i := range q.Parts {
				q.Parts[i].Takes = takes
			}
			b.ReportAllocs()
			n := uint64(0)
			for b.Loop() {
				n++
				if session {
					q.Session, q.ReserveUntil = coupon.Hash{Hi: n, Lo: 1}, o.now+60_000
					o.order(n, q)
					q.ReserveUntil = 0
				}
				o.order(n, q)
			}
		})
	}
	f("codes=1", 1, false)
	f("codes=2", 2, false)
	f("codes=5", 5, false)
	f("codes=30", 30, false)
	f("reserved-first", 1, true)
	f("campaign-limit", 1, false, Take{Measure: journal.MeasureUses, Scope: ScopeCampaign, Limit: money.AmountMax, Until: tables.AlwaysUntil})
	f("daily-limit", 1, false, Take{day, journal.MeasureUses, ScopeCampaign, false, money.AmountMax, 1_800_000_000_000, false, false})
	f("budget", 1, false, Take{day, journal.MeasureDiscount, ScopeCampaign, false, money.AmountMax, tables.AlwaysUntil, false, false})
}

// BenchmarkSessionsEnd is one reservation of a code under two limits that ends, when
// many do at one instant: what a night without a command leaves for the morning's
// first. ReservedUnitsMax bounds it.
func BenchmarkSessionsEnd(b *testing.B) {
	const size = 20_000
	o := newOrderBench(b)
	meter := coupon.Hash{Hi: 0x9E3779B97F4A7C15, Lo: 1}
	q := &Order{Project: 1, Parts: append([]Part(nil), o.places[0])}
	n := uint64(0)
	for b.Loop() {
		if n++; n%size != 0 {
			continue
		}
		b.StopTimer()
		for i := range uint64(size) {
			meter.Lo = i
			q.Parts[0].Takes = []Take{{meter, journal.MeasureUses, ScopeIdentifier, false, 1, tables.AlwaysUntil, false, false}, {o.places[1].key(), journal.MeasureUses, ScopeCampaign, false, size, tables.AlwaysUntil, false, false}}
			q.Session, q.ReserveUntil = coupon.Hash{Hi: i, Lo: 1}, o.now+60_000
			o.order(i, q)
		}
		o.flush()
		o.now += 60_000
		b.StartTimer()
		o.flush()
	}
}

// key is any meter's name that belongs to the code.
func (p *Part) key() coupon.Hash { return coupon.Hash{Hi: 1, Lo: 1}.In(p.Slot) }
