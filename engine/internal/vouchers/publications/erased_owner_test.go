package publications

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

func TestErasedCustomersCardIsNotPublishedAgain(t *testing.T) {
	w := newWorld(t, 1)
	w.Lead([]func(context.Context){w.Vouchers.RunErasedOwners})
	w.Campaign(`{"name":"Wallet","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}}}`)

	card := w.publish(`{"customer":{"source_id":"ann"},"campaign":"Wallet"}`).Voucher.Code
	w.OK(w.Customers.DeleteCustomer(t.Context(), w.Call, "ann"))
	await.Until(t, "the card to be released", func() bool { return w.Voucher(card).HolderID == "" })

	wantOtherCard := func(when string) {
		t.Helper()

		if got := w.publish(`{"customer":{"source_id":"bob"},"campaign":"Wallet"}`).Voucher.Code; got == card {
			t.Fatalf("after %s, Bob got Ann's card", when)
		}
	}
	wantOtherCard("the erasure")

	edit := bootstraptest.Decode[wire.VoucherUpdate](t, `{"holder_id":null,"additional_info":"unclaimed"}`)
	_, err := w.Vouchers.UpdateVoucher(t.Context(), w.Call, card, edit)
	w.OK(err)
	wantOtherCard("an edit")

	w.reopen()
	wantOtherCard("a restart")

	if named := w.publish(`{"customer":{"source_id":"ann"},"voucher":"` + card + `"}`); named.Voucher.HolderID == "" {
		t.Error("the card cannot be assigned by its code")
	}
}
