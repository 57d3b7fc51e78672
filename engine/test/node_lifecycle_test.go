package test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// Close while everything is being asked: each call is answered, done, not done or
// unknown; what was acknowledged is there afterwards; nothing is left running
// (TestMain looks for goroutines).
func TestCloseUnderLoad(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Add(w.shop().TenPercent("Close", "", `,"redemption":{"quantity":null}`).ID, "CLOSE", `{}`)
	asks := []func(key string) error{
		func(key string) error {
			return w.Redeem(ctx, w.shop().Keyed(key), bootstraptest.Request(t, "CLOSE", ""), new(wire.RedeemResponse))
		},
		func(string) error {
			return w.redemption.Validate(ctx, w.c, bootstraptest.Request(t, "CLOSE", ""), new(wire.ValidationResponse))
		},
		func(string) error { _, err := w.vouchers.Voucher(ctx, w.c, "CLOSE"); return err },
		func(string) error {
			_, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Page: Page{Limit: 10}})
			return err
		},
		func(string) error {
			_, err := w.reports.VoucherRedemptions(ctx, w.c, "CLOSE", Page{Limit: 10})
			return err
		},
		func(key string) error {
			_, err := w.customers.PutCustomer(ctx, w.c, &wire.Customer{SourceID: key})
			return err
		},
		func(key string) error {
			_, err := w.vouchers.CreateVoucher(ctx, w.c, key, bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"AMOUNT","amount_off":1}}`))
			return err
		},
		func(string) error {
			return w.events.FollowEvents(ctx, w.c, "", func(wire.Event) error { return nil })
		},
		func(string) error { w.Status(); return nil },
	}
	var acked sync.Map
	var busy atomic.Int64
	warm := make(chan struct{})
	var wg sync.WaitGroup
	for i, ask := range asks {
		wg.Go(func() {
			for n := 0; ; n++ {
				key := fmt.Sprint("L", i, "-", n)
				if busy.Add(1) == 200 {
					close(warm)
				}
				err := ask(key)
				if err == nil {
					if i == 0 {
						acked.Store(key, true)
					}
					if i == len(asks)-1 && w.core.Draining.Load() {
						return // a status has no refusal
					}
					continue
				}
				k, known := wire.Lookup(bootstraptest.KeyOf(err))
				if !known || k.Family != wire.FamilyRetry && k.Family != wire.FamilyUnknown {
					t.Errorf("ask %d: %v", i, err)
				}
				return
			}
		})
	}
	<-warm
	if err := w.Close(); err != nil {
		t.Error(err)
	}
	wg.Wait()
	w.reopen()
	n := int64(0)
	acked.Range(func(key, _ any) bool {
		n++
		if r, err := w.shop().Try(key.(string), "CLOSE", ""); err != nil || !r.Replayed {
			t.Errorf("%s was acknowledged: %v", key, err)
		}
		return !t.Failed()
	})
	if used := w.shop().Voucher("CLOSE").Redemption.RedeemedQuantity; used < n {
		t.Errorf("used %d, acknowledged %d", used, n)
	}
}

// A second engine on one directory, in this process or another, gets one clear
// line, and leaves the first alone.
func TestSecondEngineIsRejected(t *testing.T) {
	w := newWorld(t, 1)
	if _, err := bare(t, w.fs, newExits()); !errors.Is(err, raftstore.ErrLocked) || strings.Contains(err.Error(), "\n") {
		t.Errorf("a second engine: %v", err)
	}
	w.shop().Create("STILL", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	w.shop().Redeem("STILL", "")
}

// A wrong secret or setting is reported at once.
func TestDirectoriesAreNotMistaken(t *testing.T) {
	w := newWorld(t, 1)
	w.ok(w.Close())
	reopen := func(change func(*Config)) error {
		e, err := bare(t, w.fs, newExits(), change)
		if err == nil {
			w.ok(e.Close())
		}
		return err
	}
	secret, err := durable.ReadFile(w.fs, "data/"+node.SecretFile)
	w.ok(err)
	for name, text := range map[string]string{"wrong": strings.Repeat("ab", 32), "garbage": "zz", "empty": "", "short": "abcd"} {
		w.ok(durable.WritePrivateFile(w.fs, w.fs.PathJoin("data", node.SecretFile), []byte(text)))
		if err := reopen(func(*Config) {}); err == nil || !strings.Contains(err.Error(), node.SecretFile) {
			t.Errorf("%s secret: %v", name, err)
		}
	}
	w.ok(w.fs.Remove("data/" + node.SecretFile))
	w.ok(reopen(func(*Config) {})) // the catalog knows it
	again, err := durable.ReadFile(w.fs, "data/"+node.SecretFile)
	w.ok(err)
	if string(again) != string(secret) {
		t.Error("another secret was written")
	}
	for name, change := range map[string]func(*Config){
		"no directory": func(c *Config) { c.Dir = "" },
		"currency":     func(c *Config) { c.Currency = "XQQ" },
		"half a key":   func(c *Config) { c.AppID = "a" },
	} {
		if err := reopen(change); err == nil {
			t.Errorf("%s: opened", name)
		}
	}
}

// A crash between the steps in which a directory is made is finished by the next
// start: the secret stays, the key is the one that was asked for.
//
//test:norace
func TestBootstrapIsFinished(t *testing.T) {
	suite.Parallel(t)
	rng := suite.Rand(t)
	for range 12 {
		mem := vfs.NewCrashableMem()
		c := &crasher{mem: mem, was: &claims{acked: map[deed]string{}}, rng: rand.New(rand.NewPCG(rng.Uint64(), 4)), left: 1}
		c.on.Store(true)
		fixed := func(cfg *Config) { cfg.AppID, cfg.AppToken = "till", "token-of-the-till" }
		open(t, errorfs.Wrap(mem, c), fixed)
		for _, next := range c.taken {
			e := open(t, next.fs, fixed)
			caller, ok := e.access.Authenticate([]byte("till"), []byte("token-of-the-till"))
			if !ok || caller.Role != RoleAdmin {
				t.Errorf("the first key opens nothing: %+v", caller)
			}
			w := &world{t: t, Engine: e, c: Call{Caller: caller}}
			w.shop().Create("B", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
			w.shop().Redeem("B", "")
			if n := len(e.core.Catalog.View().Keys(caller.Project)); n != 1 {
				t.Errorf("%d keys", n)
			}
		}
	}
}

// lowDisk is a file system that tells how much space is free.
type lowDisk struct {
	vfs.FS
	free atomic.Uint64
}

func (d *lowDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{AvailBytes: d.free.Load()}, nil
}

// Below the watermark changes are not done, while reads, refusals and replays go
// on; above it everything does again.
func TestDiskWatermark(t *testing.T) {
	suite.Parallel(t)
	disk := &lowDisk{FS: vfs.NewMem()}
	disk.free.Store(1 << 30)
	e := open(t, disk, func(c *Config) { c.DiskLowBytes = 1 << 20 })
	w := &world{t: t, Engine: e, c: e.campaigns.Default()}
	ctx := context.Background()
	camp := w.shop().TenPercent("Disk", "", "").ID
	w.shop().Add(camp, "USED", `{}`)
	w.shop().Add(camp, "LEFT", `{}`)
	first, err := w.shop().Try("k", "USED", "")
	w.ok(err)
	disk.free.Store(1 << 10)
	w.node.Disk.Refresh()
	_ = w.shop().Declined("USED", "", wire.KeyQuantityExceeded)
	_ = w.shop().Declined("NONE", "", wire.KeyNotFound)
	if r, err := w.shop().Try("k", "USED", ""); err != nil || r.ID != first.ID {
		t.Errorf("a replay below the watermark: %v", err)
	}
	if !w.shop().Validate("LEFT", "").Valid {
		t.Error("a validation below the watermark is refused")
	}
	w.shop().Voucher("LEFT")
	for name, ask := range map[string]func() error{
		"redeem":   func() error { _, err := w.shop().Try("", "LEFT", ""); return err },
		"rollback": func() error { _, err := w.orders.Rollback(ctx, w.c, first.ID, &wire.RollbackRequest{}); return err },
		"campaign": func() error {
			_, err := w.campaigns.CreateCampaign(ctx, w.c, bootstraptest.Decode[wire.CampaignCreate](t, deadCampaign))
			return err
		},
		"code": func() error {
			_, err := w.vouchers.AddVoucher(ctx, w.c, camp, "NEW", &wire.VoucherCreate{})
			return err
		},
		"switch":   func() error { _, err := w.campaigns.SetCampaignEnabled(ctx, w.c, camp, false); return err },
		"customer": func() error { _, err := w.customers.PutCustomer(ctx, w.c, &wire.Customer{SourceID: "x"}); return err },
		"update": func() error {
			_, err := w.vouchers.UpdateVoucher(ctx, w.c, "LEFT", bootstraptest.Decode[wire.VoucherUpdate](t, `{"category":"x"}`))
			return err
		},
		"delete": func() error { return w.vouchers.DeleteVoucher(ctx, w.c, "LEFT") },
		"import": func() error {
			_, err := w.bulk.Import(ctx, w.c, camp, FormatCSV, strings.NewReader("Code\nA\n"))
			return err
		},
		"generate": func() error {
			_, err := w.bulk.Generate(ctx, w.c, camp, 2, &wire.GenerateRequest{})
			return err
		},
	} {
		err := ask()
		if e := (*wire.Error)(nil); !errors.As(err, &e) || e.Key != wire.KeyDiskFull || e.Outcome != wire.NotDone {
			t.Errorf("%s below the watermark: %v", name, err)
		}
	}
	disk.free.Store(1 << 30)
	w.node.Disk.Refresh()
	w.shop().Redeem("LEFT", "")
}

// A shard whose memory is spent refuses what would make it grow, and still rolls
// back, switches and reads.
func TestMemoryBudget(t *testing.T) {
	w := newWorld(t, 1, func(c *Config) { c.MemoryBudgetBytes = 128 << 10 }, withoutEarlyArchiving)
	ctx := context.Background()
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	var last *wire.Redemption
	var err error
	for n := 0; ; n++ {
		r, e := w.shop().Try(fmt.Sprint("m", n), "MANY", "")
		if err = e; err != nil {
			break
		}
		last = r
		if n > 10_000 {
			t.Fatal("128 KiB hold ten thousand redemptions")
		}
	}
	w.wants(err, wire.KeyCapacity)
	_, err = w.vouchers.CreateVoucher(ctx, w.c, "MORE", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"AMOUNT","amount_off":1}}`))
	w.wants(err, wire.KeyCapacity)
	_, err = w.orders.Rollback(ctx, w.c, last.ID, &wire.RollbackRequest{})
	w.ok(err)
	_, err = w.vouchers.SetVoucherEnabled(ctx, w.c, "MANY", false)
	w.ok(err)
	w.shop().Declined("MANY", "", wire.KeyVoucherDisabled)
	if r, err := w.shop().Try("m0", "MANY", ""); err != nil || !r.Replayed {
		t.Errorf("a replay in a full shard: %v", err)
	}
}

// wallClock is a clock whose wall can be set beside its steady time.
type wallClock struct {
	clock.System
	shift atomic.Int64 // ms
}

func (c *wallClock) UnixMilli() int64 { return c.System.UnixMilli() + c.shift.Load() }

// A wall clock that leaps ahead of the time that has passed must not be stamped,
// or it would spend replicated time for ever: nothing is done until it is right
// again, while reads and replays go on.
func TestClockJump(t *testing.T) {
	suite.Parallel(t)
	wall := new(wallClock)
	e := open(t, vfs.NewMem(), func(c *Config) { c.Clock = wall })
	w := &world{t: t, Engine: e, c: e.campaigns.Default()}
	w.shop().Create("JUMP", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	first, err := w.shop().Try("k", "JUMP", "")
	w.ok(err)
	wall.shift.Store(2 * time.Hour.Milliseconds())
	_, err = w.shop().Try("", "JUMP", "")
	w.wants(err, wire.KeyClockJump)
	if r, err := w.shop().Try("k", "JUMP", ""); err != nil || r.ID != first.ID {
		t.Errorf("a replay: %v", err)
	}
	w.shop().Declined("NONE", "", wire.KeyNotFound)
	wall.shift.Store(0)
	after := w.shop().Redeem("JUMP", "")
	if after.Date > wire.Time(wall.UnixMilli()) {
		t.Errorf("stamped %d in the future", after.Date)
	}
}

// Without it: a machine that was suspended for a night, whose clock is right, would
// refuse every change until somebody restarts it; or the way out would accept a
// clock that is wrong, or all that come after it.
func TestAnOperatorAcceptsTheClockOnce(t *testing.T) {
	suite.Parallel(t)
	wall, reg := new(wallClock), prometheus.NewRegistry()
	e := open(t, vfs.NewMem(), func(c *Config) { c.Clock, c.Registerer = wall, reg })
	w := &world{t: t, Engine: e, c: e.campaigns.Default()}
	w.shop().Create("NIGHT", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	says := func(refused, accepted float64) {
		t.Helper()
		if a, b := metricOf(t, reg, "scrip_engine_clock_refused_total"), metricOf(t, reg, "scrip_engine_clock_accepted_total"); a < refused || b != accepted {
			t.Errorf("refused %v, accepted %v; want %v, %v", a, b, refused, accepted)
		}
	}
	says(0, 0)
	if s, err := w.node.AcceptClock(wire.Time(wall.UnixMilli())); err != nil || s.Accepted || s.Refused || s.Replicated == 0 {
		t.Errorf("accepted a clock that is right: %+v, %v", s, err)
	}
	const night = 9 * time.Hour
	wall.shift.Store(night.Milliseconds())
	_, err := w.shop().Try("", "NIGHT", "")
	w.wants(err, wire.KeyClockJump)
	if s := w.node.ClockStatus(); !s.Refused || s.AheadSeconds < int64(night.Seconds())-1 {
		t.Errorf("the clock is %+v", s)
	}
	if a := metricOf(t, reg, "scrip_engine_clock_ahead_seconds"); a < night.Seconds()-1 {
		t.Errorf("the gauge says %v", a)
	}
	_, err = w.node.AcceptClock(wire.Time(clock.System{}.UnixMilli())) // what time it really is
	w.wants(err, wire.KeyInvalidQueryParams)
	_, err = w.shop().Try("", "NIGHT", "")
	w.wants(err, wire.KeyClockJump)
	says(2, 0)
	s, err := w.node.AcceptClock(wire.Time(wall.UnixMilli() - (2 * time.Minute).Milliseconds() + 10_000))
	w.ok(err)
	if !s.Accepted || s.Refused || w.node.ClockStatus().Refused {
		t.Errorf("accepted: %+v", s)
	}
	says(2, 1)
	if r := w.shop().Redeem("NIGHT", ""); int64(r.Date) < int64(s.Now) {
		t.Errorf("redeemed at %v", r.Date)
	}
	w.shop().Create("MORE", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	wall.shift.Add(2 * time.Hour.Milliseconds()) // the next jump is one again
	_, err = w.shop().Try("", "NIGHT", "")
	w.wants(err, wire.KeyClockJump)
	says(3, 1)
}

// metricOf is the value of a counter or gauge without labels.
func metricOf(t *testing.T, reg *prometheus.Registry, name string) float64 {
	t.Helper()
	families, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range families {
		if f.GetName() == name {
			return f.GetMetric()[0].GetCounter().GetValue() + f.GetMetric()[0].GetGauge().GetValue()
		}
	}
	t.Fatalf("no metric %s", name)
	return 0
}

// A request that was under way when Close ended still reads the shard that it
// holds: the memory goes when the last of them has let go.
func TestRequestsOutliveClose(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Create("OUT", `{"discount":{"type":"AMOUNT","amount_off":1},"metadata":{"a":"b"}}`)
	c := w.shop().Keyed("k")
	r := w.redemption.NewRedemption(&c, bootstraptest.Request(t, "OUT", ""))
	defer r.Release()
	w.ok(r.Begin(ctx))
	if v, err := r.Attempt(ctx); err != nil || v != redemption.ActionCommit {
		t.Fatalf("verdict %d, %v", v, err)
	}
	w.ok(w.Close())
	r.Codes[0].Ref.Lookup(r.Codes[0].Look)
	if !r.Codes[0].Look.View.Found || string(r.Codes[0].Look.View.Metadata) != `{"a":"b"}` {
		t.Errorf("the shard forgot: %+v", r.Codes[0].Look.View)
	}
	_, err := r.Propose(ctx)
	if k, _ := wire.Lookup(bootstraptest.KeyOf(err)); k.Family != wire.FamilyRetry {
		t.Errorf("a proposal after Close: %v", err)
	}
	_, err = r.Run(ctx)
	if k, _ := wire.Lookup(bootstraptest.KeyOf(err)); k.Family != wire.FamilyRetry {
		t.Errorf("a redemption after Close: %v", err)
	}
}

// An engine that has closed cannot know what happened since, so it refuses nothing
// from memory: a refusal needs a read index that began after the request (P1).
func TestAClosedEngineRejectsNothing(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().Add(w.shop().TenPercent("Closed", "", "").ID, "USED", `{}`)
	w.shop().Redeem("USED", "")
	_ = w.shop().Declined("USED", "", wire.KeyQuantityExceeded)
	w.ok(w.Close())
	for name, ask := range map[string]func() error{
		"exhausted": func() error { _, err := w.shop().Try("", "USED", ""); return err },
		"not found": func() error { _, err := w.shop().Try("", "NONE", ""); return err },
		"order":     func() error { _, err := w.tryStack("", "USED \ue000", ""); return err },
		"reserving": func() error {
			return w.redemption.Validate(ctx, w.c, bootstraptest.Request(t, "USED", lock("x", 9)), new(wire.ValidationResponse))
		},
		"validation": func() error {
			return w.redemption.Validate(ctx, w.c, bootstraptest.Request(t, "USED", ""), new(wire.ValidationResponse))
		},
		"voucher":  func() error { _, err := w.vouchers.Voucher(ctx, w.c, "NONE"); return err },
		"customer": func() error { _, err := w.customers.Customer(ctx, w.c, "nobody"); return err },
		"redemption": func() error {
			_, err := w.orders.Redemption(ctx, w.c, w.core.Secret.FormatID(coupon.PrefixRedemption, coupon.ID{Slot: 1, Seq: 1}))
			return err
		},
		"campaign": func() error { _, err := w.campaigns.Campaign(ctx, w.c, "none"); return err },
	} {
		if k, _ := wire.Lookup(bootstraptest.KeyOf(ask())); k.Family != wire.FamilyRetry {
			t.Errorf("%s: answered with %q after Close", name, k.Key)
		}
	}
}

// Power loss right after the first success of a new directory, with everything
// gone that was not synced: the directory itself, its secret and the success are
// there (P4).
func TestPowerLossAfterTheFirstSuccess(t *testing.T) {
	suite.Parallel(t)
	fs := vfs.NewCrashableMem()
	deep := func(c *Config) { c.Dir = "srv/scrip/data" }
	e := open(t, fs, deep)
	w := &world{t: t, Engine: e, c: e.campaigns.Default()}
	w.shop().Create("FIRST", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	first, err := w.shop().Try("k", "FIRST", "")
	w.ok(err)
	w.Engine = open(t, fs.CrashClone(vfs.CrashCloneCfg{}), deep)
	w.c = w.campaigns.Default()
	again, err := w.shop().Try("k", "FIRST", "")
	w.ok(err)
	if again.ID != first.ID || !again.Replayed {
		t.Errorf("first %s, after the loss %s", first.ID, again.ID)
	}
}
