package test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Without early archiving, a full journal must refuse, forget nothing, go on reading,
// and be of use again by itself a day later (P3, P10).
//
//test:norace
func TestAFullJournalRejectsAndRecovers(t *testing.T) {
	ctx := context.Background()
	w := newWorld(t, 1, func(c *Config) { c.MemoryBudgetBytes = 1 << 20 }, withoutEarlyArchiving)
	w.shop().Create("MANY", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	more := `,"metadata":{"long":"` + strings.Repeat("x", 4000) + `"}`
	first, err := w.shop().Try("first", "MANY", more)
	w.ok(err)
	n := 0
	for err == nil {
		n++
		_, err = w.shop().Try(fmt.Sprintf("k-%d", n), "MANY", more)
	}
	w.wants(err, wire.KeyCapacity)
	if n < 100 {
		t.Fatalf("full after %d redemptions", n)
	}
	check := func(when string) {
		t.Helper()
		again, err := w.shop().Try("first", "MANY", more)
		w.ok(err)
		if again.ID != first.ID || !again.Replayed {
			t.Fatalf("%s: the first key answers with %s, want %s", when, again.ID, first.ID)
		}
		w.shop().Declined("NONE", "", wire.KeyNotFound)
		if got := w.shop().Voucher("MANY").Redemption.RedeemedQuantity; got != int64(n) {
			t.Fatalf("%s: %d uses, want %d", when, got, n)
		}
	}
	w.node.ArchiveDue(ctx)
	check("full")
	if w.archivedRecords() != 0 {
		t.Fatal("P3: young records were archived")
	}
	w.advance(day - 1)
	w.node.ArchiveDue(ctx)
	check("a millisecond before")
	w.advance(1)
	w.node.ArchiveDue(ctx)
	if w.archivedRecords() < uint64(n) {
		t.Fatalf("%d records of %d were archived", w.archivedRecords(), n)
	}
	_, err = w.shop().Try("next day", "MANY", more)
	w.ok(err)
	got, err := w.orders.Redemption(ctx, w.c, first.ID)
	w.ok(err)
	if got.Redemption.ID != first.ID {
		t.Fatalf("the first redemption is %+v", got)
	}
	if journal := w.core.Shards[0].State.Memory().Logical; journal > 100<<10 {
		t.Fatalf("%d bytes are counted after everything old was archived", journal)
	}
}

// An error between the two steps leaves everything as it was, and the next look goes
// on.
func TestArchivingIsRetried(t *testing.T) {
	p := newPast(t, 1)
	p.advance(day)
	want := p.answers()
	g := p.core.Shards[0]
	upTo, _ := g.State.Archivable(p.clock.UnixMilli())
	stopped, cancel := context.WithCancel(context.Background())
	cancel()
	if err := p.node.WriteHistory(stopped, g, upTo); !errors.Is(err, context.Canceled) {
		t.Fatalf("error %v", err)
	}
	p.same(want, "after a segment that failed")
	p.ok(p.node.WriteHistory(context.Background(), g, upTo/2)) // and no Archive: a stop between the two
	p.same(want, "before the Archive")
	p.reopen()
	p.same(want, "opened between segment and Archive")
	p.node.ArchiveDue(context.Background())
	if p.archivedRecords() < upTo {
		t.Fatalf("%d of %d records were archived", p.archivedRecords(), upTo)
	}
	p.same(want, "archived")
}

// What was written before the disk ran low is archived, and no more is written.
func TestALowDiskGetsNoMoreHistory(t *testing.T) {
	p := newPast(t, 1)
	p.advance(day)
	g := p.core.Shards[0]
	upTo, _ := g.State.Archivable(p.clock.UnixMilli())
	p.ok(p.node.WriteHistory(context.Background(), g, upTo/2))
	p.node.Disk.Low.Store(true)
	p.node.ArchiveDue(context.Background())
	if end, archived := g.History.Durable(), p.archivedRecords(); end != upTo/2 || archived != end {
		t.Fatalf("below the watermark: written up to %d, archived up to %d, want %d", end, archived, upTo/2)
	}
}

// A job that goes on after days asks for its newest chunk again, and must hear which
// rows had failed, or its list of rejects has a hole.
func TestAChunkIsReplayedFromTheHistory(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("ten", "", "")
	campaign := w.core.Catalog.View().Campaign(1)
	p := domain.ProjectOf(&w.c, w.core.Catalog.View())
	ref := w.domain.Resolve(p, "TWICE", nil)
	code := tables.NewCode{Hash: ref.Query.Hash, Issued: []byte("TWICE")}
	q := &shard.Import{Project: p.Ordinal, Campaign: campaign.Ordinal, Rules: ref.Query.Rules, Job: 99, Chunk: 1, Codes: []tables.NewCode{code, code}}
	ask := func() shard.Reply {
		t.Helper()
		r, err := w.bulk.Jobs.IssueChunk(context.Background(), 0, q)
		w.ok(err)
		if r.Outcome != coupon.OK || len(r.FailedRows) != 1 {
			t.Fatalf("%+v", r)
		}
		return r
	}
	ask()
	want := ask()
	w.advance(day)
	w.archiveAll()
	if got := ask(); !reflect.DeepEqual(got, want) || !got.Replayed {
		t.Fatalf("%+v, before it was archived %+v", got, want)
	}
}

// camera photographs the disk, as a power loss would leave it, before operations that
// change something.
type camera struct {
	crasher
	every int
}

func (c *camera) MaybeError(op errorfs.Op) error {
	if err := c.crasher.MaybeError(op); err != nil || !c.on.Load() || op.Kind.ReadOrWrite() == errorfs.OpIsRead {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !strings.Contains(op.Path, node.HistoryDir) && c.rng.IntN(c.every) != 0 {
		return nil
	}
	percent := [...]int{0, 50, 100}[c.rng.IntN(3)]
	c.taken = append(c.taken, crash{fs: c.mem.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: percent,
		RNG: rand.New(rand.NewPCG(c.rng.Uint64(), 2))})})
	return nil
}

// Power may go at any moment of the archiving, between the segment and the Archive too:
// everything answers as before, and what could be given back once still can, once.
func TestPowerLossWhileArchiving(t *testing.T) {
	rng := suite.Rand(t)
	mem := vfs.NewCrashableMem()
	c := &camera{crasher: crasher{mem: mem, rng: rng, was: new(claims)}, every: 6}
	p := newPastOn(t, errorfs.Wrap(mem, c), 1)
	p.advance(day)
	want := p.answers()
	c.on.Store(true)
	p.archiveAll()
	c.on.Store(false)
	c.mu.Lock() // a background write may still be taking one
	points := c.taken
	c.mu.Unlock()
	if len(points) < 8 {
		t.Fatalf("%d points", len(points))
	}
	for i, point := range points {
		t.Run(fmt.Sprintf("point=%d", i), func(t *testing.T) {
			again := &past{world: &world{t: t, fs: point.fs, clock: p.clock}, redemptions: p.redemptions, rollbacks: p.rollbacks, codes: p.codes}
			again.Engine = open(t, point.fs, func(c *Config) { c.Clock, c.HeartbeatTimeout = p.clock, 5*time.Millisecond })
			again.c = again.campaigns.Default()
			again.same(want, "after a power loss")
			again.archiveAll()
			again.same(want, "archived after a power loss")
			var mu sync.Mutex
			var wg sync.WaitGroup
			done := 0
			for range 3 {
				wg.Go(func() {
					_, err := again.orders.Rollback(context.Background(), again.c, p.redemptions[1], new(wire.RollbackRequest))
					mu.Lock()
					defer mu.Unlock()
					if err == nil {
						done++
					}
				})
			}
			wg.Wait()
			if done != 1 {
				t.Fatalf("P2: given back %d times", done)
			}
		})
	}
}
