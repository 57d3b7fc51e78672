package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) update(code, body string) (*wire.Voucher, error) {
	w.t.Helper()
	return w.vouchers.UpdateVoucher(w.t.Context(), w.c, code, bootstraptest.Decode[wire.VoucherUpdate](w.t.(*testing.T), body))
}

// Without this a discount that was mistyped is there for good, or a redemption is shown with
// another discount than it had.
func TestADiscountIsCorrected(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Of", "", `,"redemption":{"quantity":null}`)
	w.shop().Add("Of", "OF", `{}`)
	w.shop().Create("OWN", `{"discount":{"type":"PERCENT","percent_off":2},"redemption":{"quantity":null}}`)
	for code, was := range map[string]int64{"OWN": 20, "OF": 100} {
		first := w.shop().Redeem(code, `,"order":{"amount":1000}`)
		before := jsonOf(t, first.Voucher.Discount)
		got, err := w.update(code, `{"discount":{"percent_off":20}}`)
		if w.ok(err); string(wire.AppendPercent(nil, got.Discount.PercentOff.Value)) != "20" || got.Notices != nil {
			t.Errorf("%s: %s", code, jsonOf(t, got))
		}
		if second := w.shop().Redeem(code, `,"order":{"amount":1000}`); second.Order.TotalDiscountAmount != 200 || first.Order.TotalDiscountAmount != was {
			t.Errorf("%s: %d, then %d", code, first.Order.TotalDiscountAmount, second.Order.TotalDiscountAmount)
		}
		read, err := w.orders.Redemption(t.Context(), w.c, first.ID)
		if w.ok(err); jsonOf(t, read.Redemption.Voucher.Discount) != before {
			t.Errorf("%s: redeemed with %s, shown with %s", code, before, jsonOf(t, read.Redemption.Voucher.Discount))
		}
	}
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	_, err := w.update("CARD", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.wants(err, wire.KeyInvalidVoucher)
}

// Without this limits are fixed; or one that ends a code does so without a word.
func TestLimitsAreChanged(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("LIMITED", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":2}}`)
	for range 2 {
		w.shop().Redeem("LIMITED", `,"order":{"amount":1000}`)
	}
	says := func(body, want string) {
		t.Helper()
		got, err := w.update("LIMITED", body)
		if w.ok(err); strings.Join(got.Notices, " ") != want {
			t.Errorf("%s: %q, want %q", body, got.Notices, want)
		}
	}
	says(`{"redemption":{"quantity":3}}`, "")
	first := w.shop().Redeem("LIMITED", `,"order":{"amount":1000}`)
	says(`{"redemption":{"quantity":1}}`, "The code was redeemed 3 times and can be redeemed only once: it has no uses left.")
	says(`{"redemption":{"quantity":null,"per_customer":1}}`, "Earlier uses of the code do not count toward the new per-customer limit.")
	says(`{"redemption":{"per_customer":null}}`, "")
	read, err := w.orders.Redemption(t.Context(), w.c, first.ID)
	if w.ok(err); read.Redemption.Voucher.Redemption.Quantity != wire.Some[int64](3) {
		t.Errorf("redeemed with a limit of 3, shown with %s", jsonOf(t, read.Redemption.Voucher.Redemption))
	}
	for _, body := range []string{`{"redemption":{"quantity":0}}`, `{"redemption":{"per_customer":0}}`} {
		_, err := w.update("LIMITED", body)
		w.wants(err, wire.KeyInvalidVoucher)
	}
}

// Without this a program that sends a code back as it read it undoes what somebody else changed
// meanwhile: here the end of a code that leaked.
func TestStaleCopyRevertsNothing(t *testing.T) {
	w := newWorld(t, 1)
	was := w.shop().Create("SHARED", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":100}}`)
	_, err := w.update("SHARED", `{"redemption":{"quantity":50},"expiration_date":"2098-01-01T00:00:00Z"}`)
	w.ok(err)
	now := w.shop().Voucher("SHARED")
	for _, more := range []string{`{"redemption":{"quantity":200}}`, `{"additional_info":"x"}`, `{"expiration_date":"2097-01-01T00:00:00Z"}`, `{"discount":{"type":"AMOUNT","amount_off":1}}`} {
		_, err := w.update("SHARED", edited(t, was, more))
		w.wants(err, wire.KeyOutdatedCopy)
	}
	wantSame(t, w.shop().Voucher("SHARED"), now)
	next, err := w.update("SHARED", edited(t, now, `{"redemption":{"quantity":200}}`))
	if w.ok(err); next.Redemption.Quantity.Value != 200 || next.UpdatedAt <= now.UpdatedAt {
		t.Errorf("%s", jsonOf(t, next))
	}
	// What describes the code is merged, however old the copy is.
	_, err = w.update("SHARED", `{"updated_at":"2020-01-01T00:00:00Z","metadata":{"a":1},"redemption":{"quantity":200}}`)
	w.ok(err)
}

// Without this who deletes a new code with a mistake cannot make it again for a day; or a retry of
// the first creation makes a second code.
func TestDeletedCodeIsRecreated(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		make := func(key string) *wire.Voucher {
			t.Helper()
			made, err := w.vouchers.CreateVoucher(t.Context(), w.shop().Keyed(key), "SPRING", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"PERCENT","percent_off":2}}`))
			w.ok(err)
			return made
		}
		first := make("one")
		w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "SPRING"))
		second := make("two")
		for range 2 {
			if again := make("one"); again.ID != first.ID || !again.Deleted || second.ID == first.ID {
				t.Errorf("the first creation again: %+v", again)
			}
			w.reopen()
		}
		w.shop().Redeem("SPRING", `,"order":{"amount":100}`)
		w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "SPRING"))
		_, err := w.vouchers.CreateVoucher(t.Context(), w.c, "SPRING", bootstraptest.Decode[wire.VoucherCreate](t, `{"discount":{"type":"PERCENT","percent_off":2}}`))
		w.wants(err, wire.KeyCodeBlocked)
	})
}

// Without this a code that is made again, by a request or a file, is for any order.
func TestRecreatedCodeHasItsConditions(t *testing.T) {
	w := newWorld(t, 1)
	file := "Code,Discount,Min Order\nMINIMUM,15%,$41\n"
	for range 2 {
		job := w.importJob(w.c, &ImportRequest{Format: FormatCSV}, file)
		w.shop().Declined("MINIMUM", `,"order":{"amount":1000}`, wire.KeyOrderRulesViolated)
		rule := w.shop().Voucher("MINIMUM").ValidationAssignment
		if rule.Total != 1 {
			t.Fatalf("its rules: %+v", rule)
		}
		_, err := w.bulk.UndoJob(t.Context(), w.c, job.AsyncActionID)
		w.ok(err)
		w.awaitJobs()
	}
}
