package test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a customer who copied a code out of a mail is told that there is none, or gets
// another one than that which has her very text.
func TestPastedCodes(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		const many = `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`
		w.shop().Create("Spring-26", many)
		w.shop().Create("TEN OFF", many)
		f := func(text, want string) {
			t.Helper()
			if got := w.shop().Redeem(text, order100).Voucher.Code; got != want {
				t.Errorf("%+q redeemed %s", text, got)
			}
			if v := w.shop().Validate(text, order100); !v.Valid || w.shop().Voucher(text).Code != want {
				t.Errorf("%+q: %s", text, v.AppendJSON(nil))
			}
		}
		for _, text := range []string{"SPRING-26", "\ufeffSpring-26\u200b", "Spring\u200b-\u206026", "Spr\u00ading-26", "Spring\u2013" + "26", "spring\u2011" + "26", "SPRING\u2212" + "26",
			"ＳＰＲＩＮＧ－２６", "\u3000Spring-26\u2003", "Spring -\u00a026", "\u202aSpring-26\u202c", "Spring-26\ufe0f", "Spring-\t26", "Spring\u2028-26", "\u3164Spring-26", "Springー26", "Springｰ26", "Spring─26"} {
			f(text, "Spring-26")
		}
		for _, text := range []string{"ten\u00a0off", "TEN\u2009OFF", "TEN\u200b OFF", "ten  off", " Ten \u00a0 off"} {
			f(text, "TEN OFF")
		}
		w.wantNoCodeFor("\u200b")
		w.shop().Create("Spring\u2013"+"26", many) // from now on this is a code of its own
		f("Spring\u2013"+"26", "Spring\u2013"+"26")
		f("Spring\u2014"+"26", "Spring-26")
		w.shop().Create("TENOFF", many)
		w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "TEN OFF"))
		w.shop().Declined("TEN OFF", order100, wire.KeyNotFound) // it was deleted, and is no other
		w.wants(w.vouchers.DeleteVoucher(t.Context(), w.c, "TEN O FF"), wire.KeyNotFound)
		f("TENO FF", "TENOFF")
	})
}
