package test

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

const unlimitedCode = `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`

func (w *world) wantRedeemedAs(text, want string) {
	w.t.Helper()

	if v := w.shop().Validate(text, order100); !v.Valid {
		w.t.Fatalf("%+q: %s", text, v.AppendJSON(nil))
	}

	same(w.t, "the code for "+text, w.shop().Redeem(text, order100).Voucher.Code, want)
}

// wantNoCodeFor also requires that the decline reveals no other spelling.
func (w *world) wantNoCodeFor(text string) {
	w.t.Helper()

	same(w.t, "resource_id", w.shop().Declined(text, order100, wire.KeyNotFound).ResourceID, text)
}

func TestCodeIsFoundWithOtherSeparators(t *testing.T) {
	w := newWorld(t, 1)

	texts := map[string][]string{
		"7KQ2-MPTF-9XW4": {"7KQ2MPTF9XW4", "7kq2 mptf 9xw4", "7KQ-2MP-TF9-XW4", " 7KQ2\u2013MPTF9XW4\u200b", "7KQ2--MPTF - 9XW4"},
		"TEN OFF":        {"TENOFF", "ten-off"},
		"SAVE20":         {"SAVE-20"},
		"GRÜN-5":         {"grün5"},
	}

	for code := range texts {
		w.shop().Create(code, unlimitedCode)
	}

	for range 2 {
		for code, forms := range texts {
			for _, text := range forms {
				w.wantRedeemedAs(text, code)
			}
		}

		w.reopen()
	}

	for _, text := range []string{"7KQ2MPTF9XW5", "7KQ2MPTF9XW", "7KQ2_MPTF_9XW4", "---"} {
		w.wantNoCodeFor(text)
	}

	w.wants(w.vouchers.DeleteVoucher(t.Context(), w.c, "SAVE-20"), wire.KeyNotFound)
}

func TestRetiredCodeIsFoundWithoutItsDashAfterRestart(t *testing.T) {
	m := newEndedMailing(t)
	same(t, "retired codes", m.retireDead(retireDelay), mailingCodes)

	m.restartFromSnapshot()
	same(t, "the declined code", m.shop().Declined("OLD00007", order100, wire.KeyVoucherExpired).ResourceType, "voucher")

	m.endIn("Mailing", time.Hour)
	same(t, "the code", m.shop().Redeem("OLD00007", `,"customer":{"source_id":"bob"}`+tenDollars).Voucher.Code, "OLD-00007")
}

func TestCodesThatDifferInSeparatorsStayDistinct(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("AB-CD", unlimitedCode)
	w.shop().Create("A-BCD", unlimitedCode)

	w.wantRedeemedAs("AB-CD", "AB-CD")
	w.wantRedeemedAs("A-BCD", "A-BCD")
	w.wantNoCodeFor("ABCD")

	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "A-BCD"))
	w.wantRedeemedAs("ABCD", "AB-CD")
	w.wantNoCodeFor("A-BCD") // it was deleted, and is no other
}

func TestCodeInTwoFormsCountsOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("AB-CD", `{"gift":{"amount":60}}`)

	_, asTwo := w.tryStack("forms", "AB-CD ABCD", order100)
	_, asSame := w.tryStack("same", "AB-CD AB-CD", order100)

	if asSame == nil || asTwo == nil {
		t.Errorf("errors = %v and %v, want both requests rejected", asTwo, asSame)
	}

	same(t, "balance", w.shop().Voucher("AB-CD").Gift.Balance.Value, 60)
}

func TestTooManyGroupingsAreNotGuessed(t *testing.T) {
	w := newWorld(t, 1)

	for dashes := 1; dashes < tables.GroupingsMax; dashes++ {
		w.shop().Create("X"+strings.Repeat("-", dashes)+"YZ", unlimitedCode)
	}

	w.shop().Create("AB-C", unlimitedCode)
	w.wantRedeemedAs("ABC", "AB-C")

	w.shop().Create("XYZ", unlimitedCode)
	w.wantNoCodeFor("ABC")
	w.wantRedeemedAs("AB-C", "AB-C")
}
