package test

import (
	"bytes"
	"context"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: memory that was taken far beyond the budget, by freed blocks that
// nothing fits, would go on growing with every change until the kernel ends the
// process. A crowded node answers capacity before the log sees anything, and goes
// on reading and refusing.
//
//test:norace
func TestACrowdedNodeGrowsNoMore(t *testing.T) {
	w := newWorld(t, 1, withoutEarlyArchiving)
	w.shop().Create("KEPT", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	w.crowd()
	g := w.core.Shards[0]
	if !g.State.Crowded() {
		t.Fatal("not crowded: the test has lost its subject")
	}
	ctx, before := context.Background(), g.Log.Applied()
	for n := range 50 {
		_, err := w.shop().Try(fmt.Sprint("k", n), "KEPT", "")
		w.wants(err, wire.KeyCapacity)
	}
	_, err := w.vouchers.CreateVoucher(ctx, w.c, "MORE", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"AMOUNT","amount_off":1}}`))
	w.wants(err, wire.KeyCapacity)
	if after := g.Log.Applied(); after != before {
		t.Errorf("%d entries were applied by a crowded node", after-before)
	}
	w.shop().Declined("NONE", "", wire.KeyNotFound)
	if w.shop().Voucher("KEPT").Redemption.RedeemedQuantity != 0 {
		t.Error("a refused redemption took a use")
	}
}

// crowd takes memory with large codes, then lowers the budget to next to nothing.
// The commands pass by the engine's own check of each.
func (w *world) crowd() {
	w.t.Helper()
	const codes, together = 8000, 12 // 12 codes of 8 KiB fit an entry
	ctx, p := context.Background(), domain.ProjectOf(&w.c, w.core.Catalog.View())
	large := bytes.Repeat([]byte(" "), coupon.MetadataBytesMax)
	for n := 0; n < codes; n += together {
		var cmds [][]byte
		for i := range together {
			code := fmt.Sprintf("LARGE-%d", n+i)
			ref := w.domain.Resolve(p, code, nil)
			q := shard.Create{Project: p.Ordinal, Rules: ref.Query.Rules, Code: tables.NewCode{Hash: ref.Query.Hash, Issued: []byte(code),
				Spec: tables.Spec{Mask: tables.SpecMetadata | tables.SpecInfo, Metadata: large, Info: large}}}
			cmds = append(cmds, shard.AppendCreate(w.core.Command(&w.c, journal.KindCreate, ref.Query.Hash.Slot(), core.Identity{}, w.core.Catalog.View().Index()), &q))
		}
		replies := make([]shard.Reply, len(cmds))
		_, err := w.core.ProposeAll(ctx, w.core.Shards[0], cmds, replies)
		w.ok(err)
		for _, r := range replies {
			if r.Outcome != coupon.OK {
				w.t.Fatalf("create: %v", r.Outcome)
			}
		}
	}
	w.node.Settings.MemoryBudgetBytes, w.node.Settings.BudgetDerived = 64<<10, false
	w.ok(w.node.ProposeSettings(ctx, false))
}
