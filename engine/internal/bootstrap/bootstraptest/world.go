package bootstraptest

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

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// Epoch is the initial time of the fake clock.
const Epoch = int64(1_800_000_000_000)

// World is an open data directory with a fake clock.
type World struct {
	testing.TB
	*bootstrap.Base
	Clock *clock.Fake
	Call  core.Call     // administrator of the default project
	Keys  *atomic.Int64 // counter for unique idempotency keys

	fs     vfs.FS
	change []func(*bootstrap.Config)
	open   bool
}

// New opens a new directory, and closes it when the test ends. It makes the test parallel.
func New(t testing.TB, shards int, change ...func(*bootstrap.Config)) *World {
	t.Helper()
	if shards > 1 {
		t.Fatal("a data directory has one log")
	}
	suite.Parallel(t)
	w := &World{TB: t, Clock: clock.NewFakeMilli(Epoch), Keys: new(atomic.Int64), fs: vfs.NewMem(), change: change}
	w.Open()
	suite.Cleanup(t, w.Close)
	return w
}

// Older simulates a release that supports log versions only up to version.
func Older(version uint32) func(*bootstrap.Config) {
	return func(c *bootstrap.Config) { c.Supports = version }
}

// Open reopens the directory after Close. The test must recreate its feature.
func (w *World) Open() {
	w.Helper()
	const room = 256 << 20
	cfg := bootstrap.Config{
		Config:   node.Config{Dir: "data", FS: w.fs, MemoryBudgetBytes: room, DiskLowBytes: 1, Supports: catalog.NewestVersion, MemoryShards: 1},
		Currency: "USD",
		Logger:   slog.New(slog.DiscardHandler),
		Clock:    w.Clock,
		Exit:     func(code int, reason string) { w.Errorf("the process would end with %d: %s", code, reason) },

		HeartbeatTimeout: 20 * time.Millisecond, QueueAge: time.Hour,
	}
	cfg.NewSecret = suite.Secrets(w.TB)
	for _, f := range w.change {
		f(&cfg)
	}
	w.Base = bootstrap.New(cfg)
	w.open = true
	w.OK(w.Base.Open())
	w.Node.FollowNodes()
	w.Call = w.Campaigns.Default()
}

// Close stops background work and closes the directory.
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

// Lead starts a feature's leader tasks.
func (w *World) Lead(work []func(context.Context)) {
	for _, f := range work {
		w.Core.LeaderWork(f)
	}
}

// Advance advances the clock and the shards' replicated time.
func (w *World) Advance(d time.Duration) {
	w.Helper()
	w.Clock.Set(w.Clock.Now().Add(d))
	for _, g := range w.Core.Shards {
		w.OK(w.Domain.Tick(w.Context(), &w.Call, g))
	}
}

// OK fails the test if err is not nil.
func (w *World) OK(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// Wants fails the test unless err has the error key.
func (w *World) Wants(err error, key string) {
	w.Helper()
	if KeyOf(err) != key {
		w.Fatalf("got %v, want %s", err, key)
	}
}

// KeyOf returns the key of an API error, or the text of any other error.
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

// Campaign creates a campaign, like POST /v1/campaigns.
func (w *World) Campaign(body string) *wire.Campaign {
	w.Helper()

	// Tests of shared limits stack the codes of one campaign.
	req := Decode[wire.CampaignCreate](w, body)
	req.OneCodePerOrder = wire.Some(req.OneCodePerOrder.Or(false))

	out, err := w.Campaigns.CreateCampaign(w.Context(), w.Call, req)
	w.OK(err)
	return out
}

// TenPercent creates a 10% discount campaign. more and voucher are extra JSON fields, each with a
// leading comma.
func (w *World) TenPercent(name, more, voucher string) *wire.Campaign {
	w.Helper()
	return w.Campaign(fmt.Sprintf(`{"name":%q%s,"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}%s}}`,
		name, more, voucher))
}

// Add adds a code to a campaign.
func (w *World) Add(campaign, code, body string) *wire.Voucher {
	w.Helper()
	out, err := w.Vouchers.AddVoucher(w.Context(), w.Call, campaign, code, Decode[wire.VoucherCreate](w, body))
	w.OK(err)
	return out
}

// Create creates a standalone code.
func (w *World) Create(code, body string) *wire.Voucher {
	w.Helper()
	out, err := w.Vouchers.CreateVoucher(w.Context(), w.Call, code, Decode[wire.VoucherCreate](w, body))
	w.OK(err)
	return out
}

// Voucher reads a code.
func (w *World) Voucher(code string) *wire.Voucher {
	w.Helper()
	out, err := w.Vouchers.Voucher(w.Context(), w.Call, code)
	w.OK(err)
	return out
}

// Customer creates or updates a customer.
func (w *World) Customer(body string) *wire.CustomerAnswer {
	w.Helper()
	out, err := w.Customers.PutCustomer(w.Context(), w.Call, Decode[wire.Customer](w, body))
	w.OK(err)
	return out
}

// Project creates a project and returns a call with the role in it.
func (w *World) Project(name, role string) core.Call {
	w.Helper()
	created, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, &catalog.CreateProject{
		Name: name, Currency: "USD", CodeVersion: coupon.CodeRulesVersion, IdempotencySource: "header"})
	w.OK(err)
	return core.Call{Caller: core.Caller{Project: created.Ordinal, Role: role}}
}

// Redeem redeems a code under a unique key. more holds extra JSON fields with a leading comma.
func (w *World) Redeem(code, more string) *wire.Redemption {
	w.Helper()
	out, err := w.Try(w.uniqueKey(), code, more)
	w.OK(err)
	return out
}

// uniqueKey returns a new idempotency key. Each node of a cluster counts on its own, so the key
// includes the node.
func (w *World) uniqueKey() string {
	key := "own-" + strconv.FormatInt(w.Keys.Add(1), 10)
	if w.Core.IsStandalone() {
		return key
	}

	return key + "-" + w.Core.Host.NodeID()
}

// Try is like Redeem but takes a key and returns errors.
func (w *World) Try(key, code, more string) (*wire.Redemption, error) {
	w.Helper()
	return w.TryAs(w.Keyed(key), code, more)
}

// TryAs is Try for another caller.
func (w *World) TryAs(c core.Call, code, more string) (*wire.Redemption, error) {
	w.Helper()
	var out wire.RedeemResponse
	if err := w.Redemption.Redeem(w.Context(), c, Request(w, code, more), &out); err != nil {
		return nil, err
	}
	return &out.Redemptions[0], nil
}

// Validate validates a code without redeeming it.
func (w *World) Validate(code, more string) *wire.ValidationResponse {
	w.Helper()
	out := new(wire.ValidationResponse)
	w.OK(w.Redemption.Validate(w.Context(), w.Call, Request(w, code, more), out))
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

// Request builds a redemption request. more holds extra JSON fields with a leading comma.
func Request(t testing.TB, code, more string) *wire.RedeemRequest {
	t.Helper()
	r := new(wire.RedeemRequest)
	if err := r.Decode(fmt.Appendf(nil, `{"redeemables":[{"object":"voucher","id":%q}]%s}`, code, more)); err != nil {
		t.Fatalf("%s: %v", more, err)
	}
	return r
}

// InZone gives the first project a time zone.
func InZone(name string) func(*bootstrap.Config) {
	return func(c *bootstrap.Config) { c.TimeZone = name }
}

// CaseSensitive makes the first project's codes case-sensitive.
func CaseSensitive(c *bootstrap.Config) { c.CaseSensitive = true }

// Forced returns a call whose deletions may destroy gift card balances.
func (w *World) Forced() core.Call {
	c := w.Call
	c.Force = true

	return c
}
