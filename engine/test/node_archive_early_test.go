package test

import (
	"fmt"
	"math"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const (
	singleUseCode = `{"discount":{"type":"AMOUNT","amount_off":100}}`
	largeGiftCard = `{"type":"GIFT_VOUCHER","gift":{"amount":50000}}`
	tenDollars    = `,"order":{"amount":1000}`
)

// withoutEarlyArchiving lets the journal fill memory, as it does until an upgrade is finalized.
func withoutEarlyArchiving(c *Config) { nodeConfig(c).ArchiveAboveBytes = math.MaxInt64 }

func (w *world) archiveEarly() {
	w.t.Helper()
	w.shop().ArchiveEarly()
}

func (w *world) restartFromSnapshot() {
	w.t.Helper()
	_, err := w.core.Shards[0].Log.Snapshot(w.t.Context())
	w.ok(err)
	w.reopen()
}

// keyedOperations returns one request of each kind that has a receipt.
func keyedOperations(t *testing.T, w *world) map[string]func(c Call) (any, error) {
	ctx := t.Context()
	for _, code := range []string{"ONCE", "A", "B", "BATCH", "GONE", "EDIT", "OFF", "SOLD", "CHANGED", "C", "D"} {
		w.shop().Create(code, singleUseCode)
	}
	w.shop().Create("CARD", largeGiftCard)
	w.shop().TenPercent("auto", `,"type":"AUTO_UPDATE"`, "")
	w.shop().Customer(`{"source_id":"gone"}`)
	const items = `"items":[{"product_id":"x","quantity":1,"price":900}]`
	paid, stack := w.shop().Redeem("CARD", tenDollars), w.redeemStack("C D", tenDollars)
	sold := w.shop().Redeem("SOLD", `,"order":{`+items+`}`)
	w.shop().Redeem("CHANGED", `,"order":{"source_id":"changed",`+items+`}`)
	return map[string]func(c Call) (any, error){
		"redeem": func(c Call) (any, error) { return w.shop().TryAs(c, "ONCE", tenDollars) },
		"pay":    func(c Call) (any, error) { return w.shop().TryAs(c, "CARD", tenDollars) },
		"stack":  func(c Call) (any, error) { return w.tryStack(c.Key, "A B", tenDollars) },
		"batch": func(Call) (any, error) {
			req, out := new(wire.BatchRequest), new(wire.BatchResponse)
			w.ok(req.Decode([]byte(`{"redemptions":[{"idempotency_key":"b","redeemables":[{"object":"voucher","id":"BATCH"}]}]}`)))
			w.ok(w.redemption.RedeemBatch(ctx, w.c, req, out))
			if e := out.Results[0].Error; e != nil {
				return nil, e
			}
			return out, nil
		},
		"refund": func(c Call) (any, error) {
			return w.Rollback(ctx, c, paid.ID, &wire.RollbackRequest{Amount: wire.Some[int64](1)})
		},
		"undo stack": func(c Call) (any, error) { return w.Rollbacks(ctx, c, stack.Parent.ID, new(wire.RollbackRequest)) },
		"return": func(c Call) (any, error) {
			return w.Return(ctx, c, sold.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"items":[{"line":0,"quantity":1}]}`))
		},
		"change": func(c Call) (any, error) {
			req := bootstraptest.Decode[wire.OrderChange](t, `{"order":{"items":[{"product_id":"x","quantity":2,"price":900}]}}`)
			return nil, w.ChangeOrder(ctx, c, "changed", req, new(wire.RedeemResponse))
		},
		"top up": func(c Call) (any, error) {
			return w.vouchers.ChangeBalance(ctx, c, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](5)})
		},
		"create": func(c Call) (any, error) {
			return w.vouchers.CreateVoucher(ctx, c, "NEW", bootstraptest.Decode[wire.VoucherCreate](t, largeGiftCard))
		},
		"draw": func(c Call) (any, error) {
			return w.vouchers.CreateVoucher(ctx, c, "", bootstraptest.Decode[wire.VoucherCreate](t, largeGiftCard))
		},
		"update": func(c Call) (any, error) {
			return w.vouchers.UpdateVoucher(ctx, c, "EDIT", bootstraptest.Decode[wire.VoucherUpdate](t, `{"metadata":{"a":1}}`))
		},
		"disable":  func(c Call) (any, error) { return w.vouchers.SetVoucherEnabled(ctx, c, "OFF", false) },
		"delete":   func(c Call) (any, error) { return nil, w.vouchers.DeleteVoucher(ctx, c, "GONE") },
		"publish":  func(c Call) (any, error) { return w.publishAs(c, `{"customer":{"source_id":"ann"},"campaign":"auto"}`) },
		"customer": func(c Call) (any, error) { return w.customers.PutCustomer(ctx, c, &wire.Customer{SourceID: "bo"}) },
		"forget":   func(c Call) (any, error) { return nil, w.customers.DeleteCustomer(ctx, c, "gone") },
		"order": func(c Call) (any, error) {
			req := new(wire.OrderPut)
			w.ok(req.Decode([]byte(`{"amount":500}`)))
			return w.orders.PutOrder(ctx, c, req)
		},
	}
}

func TestEarlyArchiveReplaysEveryOperation(t *testing.T) {
	w := newWorld(t, 1)
	operations := keyedOperations(t, w)
	for name, do := range operations {
		if _, err := do(w.shop().Keyed(name)); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	for i, step := range []func(){w.archiveEarly, w.reopen, w.restartFromSnapshot, func() { w.advance(day - 1) }} {
		step()
		for name, do := range operations {
			state := w.core.Shards[0].State
			before := state.LastSeq()
			if _, err := do(w.shop().Keyed(name)); err != nil || state.LastSeq() != before {
				t.Errorf("step %d, %s: %v, %d new records", i, name, err, state.LastSeq()-before)
			}
		}
	}
	_, err := w.shop().Try("pay", "CARD", `,"order":{"amount":7}`)
	w.wants(err, wire.KeyIdempotencyKeyConflict)
	w.shop().Redeem("CARD", tenDollars)
	w.archiveEarly()
	w.advance(1)
	_, err = w.shop().Try("redeem", "ONCE", tenDollars)
	w.wants(err, wire.KeyQuantityExceeded) // the key has expired
}

func TestEarlyArchiveReleasesKeysAfterRollback(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.access.UpdateProject(t.Context(), w.c, &wire.ProjectUpdate{IdempotencySource: core.SourceTracking})
	w.ok(err)
	w.shop().Create("A", tenPercentManyTimes)
	redeem := func(replayed bool) string {
		t.Helper()
		r, err := w.shop().Try("", "A", tenDollars+`,"tracking_id":"cart-1"`)
		w.ok(err)
		if r.Replayed != replayed || w.used("A") != 1 {
			t.Fatalf("replayed %v, %d uses", r.Replayed, w.used("A"))
		}
		return r.ID
	}
	redeem(false)
	for _, afterRollback := range []func(){func() {}, w.archiveEarly} {
		w.archiveEarly()
		w.rollBack(redeem(true))
		afterRollback()
		redeem(false)
	}
}

// The log can deliver the same command twice, under a minted key or inside a queue message.
func TestEarlyArchiveRejectsDuplicateCommands(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", largeGiftCard)
	_, card, err := w.domain.FindCode(t.Context(), &w.c, "CARD")
	w.ok(err)
	g, v := w.core.Shards[0], &card.View
	for _, message := range []*shard.Message{nil, w.core.MessageOf(v.Project, "m", nil).For(w.core, g, v.Project)} {
		h := w.core.Header(&w.c, journal.KindRedeem, v.Slot, w.core.Identify(&w.c, core.OpRedeem, 1), w.core.Catalog.View().Index())
		h.Message = message
		cmd := shard.AppendRedeem(core.StartCommand(&h), &shard.Redeem{Project: v.Project, Ordinal: v.Ordinal, Currency: v.Currency, Order: 9, GiftMax: 9})
		outdated := shard.WithKeyCheck(cmd, g.State.LastSeq(), nil)
		first, err := w.core.Propose(t.Context(), g, cmd)
		w.ok(err)
		w.archiveEarly()
		for _, duplicate := range [][]byte{cmd, outdated} {
			if r, _, err := g.Log.Log.Propose(t.Context(), duplicate); err != nil || r.Outcome != coupon.LookAgain {
				t.Fatalf("without a current key check: %+v, %v", r, err)
			}
		}
		replies := make([]shard.Reply, 1)
		_, err = w.core.ProposeAll(t.Context(), g, [][]byte{cmd}, replies)
		if r := replies[0]; err != nil || !r.Replayed || r.ID != first.ID {
			t.Fatalf("got %+v, %v; want a replay of %+v", r, err, first)
		}
	}
}

func TestEarlyArchiveFailsClosed(t *testing.T) {
	suite.Parallel(t)
	var broken atomic.Bool
	w := newWorldOn(t, errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
		if broken.Load() && strings.HasSuffix(op.Path, ".segment") {
			return errorfs.ErrInjected
		}
		return nil
	})), 1)
	for code, body := range map[string]string{"ONCE": singleUseCode, "CARD": largeGiftCard} {
		w.shop().Create(code, body)
		_, err := w.shop().Try("k", code, tenDollars)
		w.ok(err)
		w.ok(w.customers.AwaitViews(t.Context()))
		w.archiveEarly()
		broken.Store(true)
		_, err = w.shop().Try("k", code, tenDollars)
		broken.Store(false)
		w.wants(err, wire.KeyInternalError)
		w.usedTimes(map[string]int64{code: 1})
	}
}

func TestEarlyArchiveSustainsASale(t *testing.T) {
	w := newWorld(t, 1, func(c *Config) { c.MemoryBudgetBytes = 1 << 20 })
	w.shop().Create("HOT", tenPercentManyTimes)
	metadata := `"metadata":{"note":"` + strings.Repeat("x", 3000) + `"}`
	const checkouts = 600 // twice the budget
	var clients sync.WaitGroup
	for range 3 { // all send the same keys
		clients.Go(func() {
			for i := range checkouts {
				if _, err := w.shop().Try(fmt.Sprint("k", i), "HOT", tenDollars+","+metadata); err != nil {
					t.Errorf("checkout %d: %v", i, err)
					return
				}
			}
		})
	}
	clients.Wait()
	w.usedTimes(map[string]int64{"HOT": checkouts})

	var err error
	for i := 0; err == nil && i < checkouts; i++ {
		_, err = w.shop().Try("", "HOT", fmt.Sprintf(`%s,"customer":{"source_id":"c%d",%s}`, tenDollars, i, metadata))
	}
	w.wants(err, wire.KeyCapacity)
	if !w.core.Shards[0].State.Pressure().PermanentFull || !strings.Contains(core.AsWire(&w.c, err).Details, "--memory-budget") {
		t.Fatalf("customers did not fill the budget: %v", err)
	}
	for range 50 {
		w.shop().Redeem("HOT", tenDollars+`,"customer":{"source_id":"c0"},`+metadata)
	}
}

func TestEarlyArchiveKeepsJobTotalsInTheAuditLog(t *testing.T) {
	w := newWorld(t, 1, func(c *Config) { nodeConfig(c).ArchiveAboveBytes = 1 })
	w.shop().Campaign(`{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":7}}}`)
	_, err := w.bulk.Generate(t.Context(), w.c, "cards", 11_111, new(wire.GenerateRequest))
	w.ok(err)
	w.awaitJobs()
	list, err := w.access.Audit(t.Context(), w.c, AuditQuery{Event: "vouchers"})
	w.ok(err)
	if got := jsonOf(t, list); !strings.Contains(got, "77777") {
		t.Errorf("the audit log lacks the total: %s", got)
	}
}
