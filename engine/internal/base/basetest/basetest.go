package basetest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/base"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/clock"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Epoch is where the clock stands at first.
const Epoch = int64(1_800_000_000_000)

// World is an open base with a clock that only its test moves.
type World struct {
	testing.TB
	*base.Base
	Clock *clock.Fake
	Call  core.Call     // may do everything in the project default
	Keys  *atomic.Int64 // counts the keys of Redeem, which no two requests share

	fs     vfs.FS
	shards int
	change []func(*base.Config)
	open   bool
}

// New opens a new directory, and closes it when the test ends. It makes the test parallel.
func New(t testing.TB, shards int, change ...func(*base.Config)) *World {
	t.Helper()
	suite.Parallel(t)
	w := &World{TB: t, Clock: clock.NewFakeMilli(Epoch), Keys: new(atomic.Int64), fs: vfs.NewMem(), shards: shards, change: change}
	w.Open()
	suite.Cleanup(t, w.Close)
	return w
}

// Older makes the node one of a release that supports no newer version of the logs.
func Older(version uint32) func(*base.Config) {
	return func(c *base.Config) { c.Supports = version }
}

// Open opens the directory again after Close. The test makes its part anew.
func (w *World) Open() {
	w.Helper()
	const room = 256 << 20
	cfg := base.Config{
		Config:   node.Config{Dir: "data", FS: w.fs, MemoryBudgetBytes: room, DiskLowBytes: 1, Supports: catalog.NewestVersion, Logs: w.shards, MemoryShards: 1},
		Currency: "USD",
		Logger:   slog.New(slog.DiscardHandler),
		Clock:    w.Clock,
		Exit:     func(code int, reason string) { w.Errorf("the process would end with %d: %s", code, reason) },

		HeartbeatTimeout: 20 * time.Millisecond, QueueAge: time.Hour,
	}
	for _, f := range w.change {
		f(&cfg)
	}
	w.Base = base.New(cfg)
	w.open = true
	w.OK(w.Base.Open())
	w.Node.FollowNodes()
	w.Call = w.Offers.Default()
}

// Close ends the work of the part, and closes the directory.
func (w *World) Close() {
	w.Helper()
	if !w.open {
		return
	}
	w.open = false
	w.Stop()
	if err := w.Base.Close(); err != nil {
		w.Errorf("close: %v", err)
	}
}

// Lead begins the work that a part does on the node that leads.
func (w *World) Lead(work []func(context.Context)) {
	for _, f := range work {
		w.Core.LeaderWork(f)
	}
}

// Advance moves the clock, and has the shards notice.
func (w *World) Advance(d time.Duration) {
	w.Helper()
	w.Clock.Set(w.Clock.Now().Add(d))
	for _, g := range w.Core.Shards {
		w.OK(w.Offers.Tick(w.Context(), &w.Call, g))
	}
}

// OK ends the test on an error.
func (w *World) OK(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// Wants ends the test unless err is the refusal with the key.
func (w *World) Wants(err error, key string) {
	w.Helper()
	if KeyOf(err) != key {
		w.Fatalf("got %v, want %s", err, key)
	}
}

// KeyOf is the key of a refusal, and the text of another error.
func KeyOf(err error) string {
	var e *wire.Error
	if errors.As(err, &e) {
		return e.Key
	}
	if err != nil {
		return err.Error()
	}
	return ""
}

// Campaign makes one, as POST /v1/campaigns does.
func (w *World) Campaign(body string) *wire.Campaign {
	w.Helper()
	out, err := w.Offers.CreateCampaign(w.Context(), w.Call, Decode[wire.CampaignCreate](w, body))
	w.OK(err)
	return out
}

// TenPercent makes a campaign of discounts. more are fields of it, and voucher fields of its codes, each with a comma
// before them.
func (w *World) TenPercent(name, more, voucher string) *wire.Campaign {
	w.Helper()
	return w.Campaign(fmt.Sprintf(`{"name":%q%s,"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}%s}}`,
		name, more, voucher))
}

// Add gives a campaign a code.
func (w *World) Add(campaign, code, body string) *wire.Voucher {
	w.Helper()
	out, err := w.Offers.AddVoucher(w.Context(), w.Call, campaign, code, Decode[wire.VoucherCreate](w, body))
	w.OK(err)
	return out
}

// Create makes a code without a campaign.
func (w *World) Create(code, body string) *wire.Voucher {
	w.Helper()
	out, err := w.Offers.CreateVoucher(w.Context(), w.Call, code, Decode[wire.VoucherCreate](w, body))
	w.OK(err)
	return out
}

// Voucher reads a code.
func (w *World) Voucher(code string) *wire.Voucher {
	w.Helper()
	out, err := w.Offers.Voucher(w.Context(), w.Call, code)
	w.OK(err)
	return out
}

// Customer makes one, or changes it.
func (w *World) Customer(body string) *wire.CustomerAnswer {
	w.Helper()
	out, err := w.Offers.PutCustomer(w.Context(), w.Call, Decode[wire.Customer](w, body))
	w.OK(err)
	return out
}

// Project makes another one, and returns a call with a role in it.
func (w *World) Project(name, role string) core.Call {
	w.Helper()
	made, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, &catalog.CreateProject{
		Name: name, Currency: "USD", CodeVersion: coupon.CodeRulesVersion, IdempotencySource: "header"})
	w.OK(err)
	return core.Call{Caller: core.Caller{Project: made.Ordinal, Role: role}}
}

// Redeem redeems a code under a key of its own. more are fields of the request, with a comma before them.
func (w *World) Redeem(code, more string) *wire.Redemption {
	w.Helper()
	out, err := w.Try(w.ownKey(), code, more)
	w.OK(err)
	return out
}

func (w *World) ownKey() string { return "own-" + strconv.FormatInt(w.Keys.Add(1), 10) }

// Try is Redeem under a key, and may be refused.
func (w *World) Try(key, code, more string) (*wire.Redemption, error) {
	w.Helper()
	return w.TryAs(w.Keyed(key), code, more)
}

// TryAs is Try for another caller.
func (w *World) TryAs(c core.Call, code, more string) (*wire.Redemption, error) {
	w.Helper()
	var out wire.RedeemResponse
	if err := w.Offers.Redeem(w.Context(), c, Request(w, code, more), &out); err != nil {
		return nil, err
	}
	return &out.Redemptions[0], nil
}

// Validate asks what a redemption would say.
func (w *World) Validate(code, more string) *wire.ValidationResponse {
	w.Helper()
	out := new(wire.ValidationResponse)
	w.OK(w.Offers.Validate(w.Context(), w.Call, Request(w, code, more), out))
	return out
}

// Keyed is the test's call with an idempotency key.
func (w *World) Keyed(key string) core.Call {
	c := w.Call
	c.Key = key
	return c
}

// Decode reads a body as the API does.
func Decode[T any](t testing.TB, body string) *T {
	t.Helper()
	v := new(T)
	if err := wire.Decode([]byte(body), v); err != nil {
		t.Fatalf("%s: %v", body, err)
	}
	return v
}

// Request is one for a code. more are fields of it, with a comma before them.
func Request(t testing.TB, code, more string) *wire.RedeemRequest {
	t.Helper()
	r := new(wire.RedeemRequest)
	if err := r.Decode(fmt.Appendf(nil, `{"redeemables":[{"object":"voucher","id":%q}]%s}`, code, more)); err != nil {
		t.Fatalf("%s: %v", more, err)
	}
	return r
}

// InZone gives the first project a time zone.
func InZone(name string) func(*base.Config) { return func(c *base.Config) { c.TimeZone = name } }

// CaseSensitive has the first project tell codes apart by their capitals.
func CaseSensitive(c *base.Config) { c.CaseSensitive = true }
