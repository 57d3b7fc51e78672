package shard

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Ten million codes must fit a small machine: 48 bytes each, for single-use codes
// of 12 characters. A quarter of a million over a fortieth of the slots are
// as dense as that.
//
//test:norace
func TestBytesPerCode(t *testing.T) {
	const n = 250_000
	s := New(Config{First: 0, Last: coupon.Slots/40 - 1, Epoch: 1})
	defer s.Close()
	rng := rand.New(rand.NewPCG(1, 2))
	apply := func(cmd []byte) {
		replies := make([]Reply, 1)
		if err := s.Apply(1, [][]byte{cmd}, replies); err != nil || replies[0].Outcome != coupon.OK || replies[0].Failed != 0 {
			t.Fatalf("%+v, %v", replies[0], err)
		}
	}
	h := Header{Kind: journal.KindCampaign, Epoch: 1, NotAfter: 1, CatalogIndex: 1, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil}
	apply(AppendCampaign(AppendHeader(nil, &h), &tables.Campaign{Ordinal: 1, Project: 1, Limit: 1}))
	h.Kind = journal.KindImport
	codes := make([]tables.NewCode, coupon.ImportChunkCodesMax)
	for i := range codes {
		codes[i].Issued = make([]byte, 12)
	}
	for chunk := range uint32(n / coupon.ImportChunkCodesMax) {
		for i := range codes {
			for k := range codes[i].Issued {
				codes[i].Issued[k] = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789"[rng.IntN(32)]
			}
			codes[i].Hash = coupon.Hash{Hi: rng.Uint64N(coupon.Slots/40) << 52, Lo: rng.Uint64()}
		}
		apply(AppendImport(AppendHeader(nil, &h), &Import{Project: 1, Campaign: 1, Rules: testRules, Job: 1, Chunk: chunk + 1, Codes: codes}))
	}
	m := s.Memory()
	if m.Codes != n || m.Tables.Codes+m.Tables.Indexes+m.Tables.Journal+m.Tables.Extras > m.Live {
		t.Fatalf("%+v", m)
	}
	per := float64(m.Live-m.Tables.Journal) / n
	t.Logf("%.1f bytes a code: %.1f in rows and texts, %.1f in indexes; counted as %.1f", per,
		float64(m.Tables.Codes)/n, float64(m.Tables.Indexes)/n, float64(m.Logical)/n)
	if per > 48 {
		t.Fatalf("%.1f bytes a code, want at most 48", per)
	}
}

// What a redemption allocates the collector pays for, hundreds of thousands of
// times a second.
func TestRedeemAllocatesNothing(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: 1})
	w.campaign(tables.Campaign{Ordinal: 2, Project: 1, Limit: tables.Unlimited, PerCustomer: 1000})
	const slot, runs = 7, 2000
	create := func(code string, campaign uint32) {
		w.apply(AppendCreate(w.header(journal.KindCreate, slot, ""), &Create{Project: 1, Campaign: campaign, Rules: testRules,
			Code: tables.NewCode{Hash: coupon.Hash{Hi: slot<<52 | 1, Lo: w.hash(code).Lo}, Issued: []byte(code)}}))
	}
	create("many", 2)
	var cmds [][]byte
	for i := range uint32(runs) {
		key := fmt.Sprint(i)
		create("once-"+key, 1)
		cmds = append(cmds, AppendRedeem(w.header(journal.KindRedeem, slot, key), &Redeem{Ordinal: i + 1, Project: 1, Campaign: 1, Order: 10, Lines: []int64{1, 2}}))
		cmds = append(cmds, AppendRedeem(w.header(journal.KindRedeem, slot, key), &Redeem{Project: 1, Campaign: 2, Order: 10,
			Customer: coupon.ID{Slot: 1, Seq: uint64(i % 5)}, Details: journal.AppendDetail(nil, journal.TagTracking, []byte("t"))}))
	}
	replies, next := make([]Reply, 1), 0
	if n := testing.AllocsPerRun(len(cmds)-2, func() {
		if err := w.s.Apply(w.now, cmds[next:next+1], replies); err != nil || replies[0].Outcome.Refused() || replies[0].Replayed {
			t.Fatalf("%+v, %v", replies[0], err)
		}
		next++
	}); n != 0 {
		t.Fatalf("%.0f allocations a redemption", n)
	}
}

// Two replicas with different arenas must run out of room at the same command,
// and never hold more than the budget (P10).
//
//test:norace
func TestCapacityIsTheSameEverywhere(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		budget := rapid.Int64Range(66_000, 76_000).Draw(t, "budget")
		cfg := Config{Last: coupon.Slots - 1, Epoch: 1, BudgetBytes: budget}
		a, b := New(cfg), New(cfg)
		defer func() { a.Close(); b.Close() }()
		m := newModel() // draws only: it does not know of budgets
		g := newGenerator(t, m)
		apply := func(stamp int64, c *command) {
			cmd := c.encode()
			x, y := make([]Reply, 1), make([]Reply, 1)
			if err := a.Apply(stamp, [][]byte{cmd}, x); err != nil {
				t.Fatal(err)
			}
			if err := b.Apply(stamp, [][]byte{cmd}, y); err != nil {
				t.Fatal(err)
			}
			if err := differs(x[0], y[0]); err != nil {
				t.Fatalf("%v: %v", c.h.Kind, err)
			}
			if logicalOf(a) != logicalOf(b) || logicalOf(a) > budget {
				t.Fatalf("%v: %d and %d of %d bytes", c.h.Kind, logicalOf(a), logicalOf(b), budget)
			}
			if x[0].Outcome == coupon.OK && !x[0].Replayed {
				m.apply(stamp, c)
			}
		}
		for _, c := range g.campaigns() {
			apply(modelStart, c)
		}
		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			if rapid.IntRange(0, 39).Draw(t, "restore") == 0 {
				restored := New(cfg)
				if err := restored.Restore(bytes.NewReader(snapshotOf(t, b))); err != nil {
					t.Fatal(err)
				}
				b.Close()
				b = restored
			}
			stamp := g.stamp()
			apply(stamp, g.command(stamp))
		}
	})
}
