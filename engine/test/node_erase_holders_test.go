package test

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without it the money on a gift card is lost with its holder's data: nobody can prove any more to be her, and the shop owes it still.
func TestTheGiftCardOfAnErasedCustomerPays(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	for _, identity := range []string{"ann", "bob"} {
		_, err := w.put("", `{"source_id":"`+identity+`"}`)
		w.ok(err)
		w.shop().Create("CARD-"+identity, `{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_id":"`+identity+`"}`)
		w.shop().Create("ONLY-"+identity, `{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_only":true,"holder_id":"`+identity+`"}`)
		w.shop().Create("TEN-"+identity, `{"discount":{"type":"PERCENT","percent_off":10},"holder_id":"`+identity+`"}`)
	}
	owed := func() int64 {
		t.Helper()
		l, err := w.reports.Liability(ctx, w.c, LiabilityQuery{})
		w.ok(err)
		return l.Data[0].Closing
	}
	pays := func(code string) bool {
		t.Helper()
		var out wire.ValidationResponse
		w.ok(w.redemption.Validate(ctx, w.c, bootstraptest.Decode[wire.RedeemRequest](t, `{"redeemables":[{"object":"voucher","id":"`+code+`"}],"order":{"amount":100}}`), &out))
		return out.Valid
	}
	before := owed()
	if pays("CARD-ann") {
		t.Error("a card pays for somebody who is not its holder")
	}
	w.ok(w.forget("", "ann"))
	await.Until(t, "the cards of the erased customer", func() bool { return w.shop().Voucher("ONLY-ann").HolderID+w.shop().Voucher("CARD-ann").HolderID == "" })
	if !pays("CARD-ann") || !pays("ONLY-ann") || pays("TEN-ann") || pays("CARD-bob") {
		t.Errorf("cards of the erased customer pay %v and %v, her discount %v, the card of another one %v", pays("CARD-ann"), pays("ONLY-ann"), pays("TEN-ann"), pays("CARD-bob"))
	}
	if got := owed(); got != before {
		t.Errorf("%d are owed, before the customer was erased %d", got, before)
	}
	w.ok(w.forget("", "bob"))
	w.reopen() // the process before it may have ended at once
	await.Until(t, "the card of who was erased before the restart", func() bool { return w.shop().Voucher("CARD-bob").HolderID == "" })
	w.shop().Redeem("CARD-bob", `,"order":{"amount":100}`)
}

// Without it each new leader looks at everybody who was ever erased, and needs longer from year to year. Or one that was
// restored does not look at those whose cards it still has.
func TestErasedOwnersAreCheckedOnce(t *testing.T) {
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	_, err := w.put("", `{"source_id":"ann"}`)
	w.ok(err)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_id":"ann"}`)
	w.ok(w.forget("", "ann"))
	await.Until(t, "the card of the erased customer", func() bool { return w.shop().Voucher("CARD").HolderID == "" })
	looked := func(w *world, want uint32) bool {
		done, in := w.vouchers.ErasureProgress()
		for _, inLog := range done {
			want -= inLog
		}
		return in != nil && want == 0
	}
	w.advance(30_000)
	if looked(w.world, 1) {
		t.Error("a card that comes with the erasure is left to nobody")
	}
	w.advance(90_000)
	await.Until(t, "the mark of the leader", func() bool { return looked(w.world, 1) })
	w.round()
	w = w.restarted("kept")
	if !looked(w.world, 1) {
		t.Error("the next leader begins anew")
	}
	r := w.restored("kept", "r1", 0)
	await.Until(t, "the mark of the restored server", func() bool {
		_, in := r.vouchers.ErasureProgress()
		return looked(r, 1) && strings.Contains(string(in.Body), r.core.Host.ClusterID())
	})
}
