package access

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/wire"
)

func (v *visitor) adds(code, pin string) error {
	_, err := v.access.AddCard(v.ctx, v.call(), auth.Shopper{}, &wire.PortalCardAdd{Code: code, PIN: pin})
	return err
}

// Without it a customer takes a card that is another's, or that she could not spend, or learns why she gets none.
func TestPortalAddsGiftedCard(t *testing.T) {
	w := newPortal(t)
	ann, bob := w.enters("ann"), w.enters("bob")
	w.Campaign(`{"name":"Short","activity_duration_after_publishing":"P1D","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}}}`)
	w.Add("Short", "SHORT", `{"pin":"4711"}`)
	w.Create("SEEN", `{"gift":{"amount":1000}}`)
	given := w.Create("GIVEN", `{"gift":{"amount":1000},"pin":"1234"}`)
	w.Create("PIN", `{"gift":{"amount":1000},"pin":"4711"}`)
	refused := func(v *visitor, code, pin string) {
		t.Helper()
		err := v.adds(code, pin)
		if w.Wants(err, wire.KeyNotApplicable); err.Error() != v.adds("NONE", "").Error() {
			t.Errorf("%s is refused with %v", code, err)
		}
	}
	for code, terms := range map[string]string{"HIS": `{"gift":{"amount":1000},"holder_id":"bob","pin":"4711"}`, "BLANK": `{"gift":{"amount":0},"pin":"4711"}`,
		"OFF": `{"gift":{"amount":1000},"active":false,"pin":"4711"}`, "KEPT": `{"gift":{"amount":1000},"holder_only":true,"pin":"4711"}`, "TEN": `{"discount":{"type":"AMOUNT","amount_off":10}}`} {
		w.Create(code, terms)
		refused(ann, code, "4711")
	}
	refused(ann, "SHORT", "4711")
	refused(ann, "SEEN", "")
	refused(ann, given.ID, "1234")
	refused(ann, given.ID[:6]+" "+given.ID[6:], "1234")
	refused(ann, "PIN", "")
	refused(ann, "PIN", "0815")
	for range 2 { // and the retry
		w.OK(ann.adds(" given ", "1234"))
		w.OK(ann.adds("PIN", "4711"))
	}
	refused(bob, "GIVEN", "1234")
	refused(bob, "PIN", "4711")
	if owned, his := ann.wallet().Codes, bob.wallet().Codes; len(owned) != 2 || len(his) != 1 || his[0].Voucher.Code != "HIS" {
		t.Errorf("she has %+v, he has %+v", owned, his)
	}

	// She may have stolen it: the card for who has lost it is not on her page.
	for code, holder := range map[string]string{"GIVEN": "", "HIS": w.Voucher("HIS").HolderID} {
		_, l, err := w.Domain.FindCode(t.Context(), &w.Call, code)
		w.OK(err)
		next, err := w.Vouchers.ReplacementCardRequest(&l.View)
		if w.OK(err); next.HolderID != holder {
			t.Errorf("the card in the place of %s is for %q", code, next.HolderID)
		}
	}
}

// Without it the right code and PIN are refused for a blank, or a PIN is tried on a card that was not meant.
func TestAddCardNormalizesInput(t *testing.T) {
	w := newPortal(t)
	for _, code := range []string{"OMA-5521-XKPD", "OPA-7788-QRST", "AB-CDEFGH", "ABC-DEFGH"} {
		w.Create(code, `{"gift":{"amount":1000},"pin":"482913"}`)
	}
	ann := w.enters("ann")
	w.OK(w.Customers.AwaitViews(t.Context()))
	w.OK(ann.adds("oma 5521 xkpd", "482 913"))
	w.OK(ann.adds("opa7788qrst", "482–913"))
	w.Wants(ann.adds("oma 5521 xkpd", "482 914"), wire.KeyNotApplicable)
	w.Wants(ann.adds("ABCDEFGH", "482913"), wire.KeyNotApplicable)
	w.OK(ann.adds("AB-CDEFGH", "482913"))
	if owned := ann.wallet().Codes; len(owned) != 3 {
		t.Errorf("she has %+v", owned)
	}
}

// Without it her page promises days on which a till refuses the code.
func TestPortalClampsDatesToCampaign(t *testing.T) {
	w := newPortal(t)
	w.Campaign(`{"name":"Short","start_date":"2090-02-01T00:00:00Z","expiration_date":"2090-03-01T00:00:00Z","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1000}}}`)
	w.Add("Short", "LONG", `{"holder_id":"ann","start_date":"2090-01-01T00:00:00Z","expiration_date":"2091-01-01T00:00:00Z"}`)
	owned := w.enters("ann").wallet().Codes[0].Voucher
	from, until := time.Date(2090, 2, 1, 0, 0, 0, 0, time.UTC), time.Date(2090, 3, 1, 0, 0, 0, 0, time.UTC)
	if int64(owned.StartDate) != from.UnixMilli() || int64(owned.ExpirationDate) != until.UnixMilli() {
		t.Errorf("she has %+v", owned)
	}
}

// Without it a customer tries numbers and PINs until one fits.
func TestCardBruteForceIsBlocked(t *testing.T) {
	w := newPortal(t)
	w.Create("PIN", `{"gift":{"amount":1000},"pin":"4711"}`)
	w.Create("GIVEN", `{"gift":{"amount":1000},"pin":"1234"}`)
	ann, bob := w.enters("ann"), w.enters("bob")
	for i := range domain.WrongGuessesMax {
		w.Wants(ann.adds([]string{"PIN", fmt.Sprint("CARD-", i)}[i%2], fmt.Sprint(1000+i)), wire.KeyNotApplicable)
	}
	w.Wants(ann.adds("GIVEN", "1234"), wire.KeyTooManyRequests)
	w.Wants(bob.adds("PIN", "4711"), wire.KeyNotApplicable) // the card waits
	w.OK(bob.adds("GIVEN", "1234"))
}
