package test

import (
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// photographer takes a picture of the disk, as a crash would leave it, before every write.
type photographer struct {
	mem *vfs.MemFS

	mu    sync.Mutex // guards the fields below
	works bool
	taken []vfs.FS
}

// MaybeError satisfies errorfs.Injector; it fails nothing.
func (p *photographer) MaybeError(op errorfs.Op) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.works && op.Kind.ReadOrWrite() != errorfs.OpIsRead {
		p.taken = append(p.taken, p.mem.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 0, RNG: rand.New(rand.NewPCG(1, 2))}))
	}
	return nil
}

func (p *photographer) String() string { return "photographer" }

func (p *photographer) set(works bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.works = works
}

// Without it somebody puts money on a card, the server fails, and the audit log does not know who it was.
func TestCrashBetweenABalanceAndItsNote(t *testing.T) {
	suite.Parallel(t)
	p := &photographer{mem: vfs.NewCrashableMem()}
	now := clock.NewFakeMilli(epoch)
	at := func(c *Config) { c.Clock = now }
	w := &world{t: t, fs: p.mem, clock: now, Engine: open(t, errorfs.Wrap(p.mem, p), at)}
	w.c = w.campaigns.Default()
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	change := func(source string) {
		t.Helper()
		_, err := w.vouchers.ChangeBalance(w.t.Context(), w.c, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](250), SourceID: source})
		w.ok(err)
	}
	change("before") // the log has begun
	p.set(true)
	change("crash")
	p.set(false)
	change("after")
	w.ok(w.Close())

	noted := func(e *Engine) int64 {
		t.Helper()
		list, err := e.access.Audit(t.Context(), e.campaigns.Default(), AuditQuery{Event: "voucher"})
		w.ok(err)
		return list.Total
	}
	between := 0
	for _, fs := range p.taken {
		now := clock.NewFakeMilli(epoch)
		at := func(c *Config) { c.Clock = now }
		again := &world{t: t, fs: fs, clock: now, Engine: open(t, fs, at)}
		again.c = again.campaigns.Default()
		want := int64(1)
		if again.shop().Voucher("CARD").Gift.Balance.Value == 1000 {
			want = 2
		}
		if noted(again.Engine) < want {
			between++
		}
		if between%2 == 1 {
			again.archiveEarly() // recovery must also find the change in the archive
		}
		now.Set(now.Now().Add(40 * time.Second))
		for noted(again.Engine) < want {
			time.Sleep(time.Millisecond) // sleep: polls a state
		}
		again.ok(again.noteAgain())
		if got := noted(again.Engine); got != want {
			t.Errorf("%d changes are noted %d times", want, got)
		}
		again.ok(again.Close())
	}
	if between == 0 {
		t.Errorf("none of %d crashes came between the change and its note", len(p.taken))
	}
}

// noteAgain looks at the whole journal once more, as another leader does.
func (w *world) noteAgain() error {
	for _, g := range w.core.Shards {
		if _, err := w.reports.BackfillAudit(w.t.Context(), g, 0); err != nil {
			return err
		}
	}
	return nil
}
