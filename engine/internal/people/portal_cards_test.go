package people

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

func (v *visitor) adds(code, pin string) error {
	_, err := v.people.AddCard(v.ctx, v.call(), Shopper{}, &wire.PortalCardAdd{Code: code, PIN: pin})
	return err
}

// Without it a customer takes a card that is another's, or that she could not spend, or learns why she gets none.
func TestACustomerAddsACardThatSheWasGiven(t *testing.T) {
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
	refused(ann, "PIN", "")
	refused(ann, "PIN", "0815")
	for range 2 { // and the retry
		w.OK(ann.adds(" given ", "1234"))
		w.OK(ann.adds("PIN", "4711"))
	}
	refused(bob, "GIVEN", "1234")
	refused(bob, "PIN", "4711")
	if hers, his := ann.wallet().Codes, bob.wallet().Codes; len(hers) != 2 || len(his) != 1 || his[0].Voucher.Code != "HIS" {
		t.Errorf("she has %+v, he has %+v", hers, his)
	}

	// She may have stolen it: the card for who has lost it is not on her page.
	for code, holder := range map[string]string{"GIVEN": "", "HIS": w.Voucher("HIS").HolderID} {
		_, l, err := w.Offers.FindCode(t.Context(), &w.Call, code)
		w.OK(err)
		next, err := w.Offers.EmptyCopyOf(&l.View)
		if w.OK(err); next.HolderID != holder {
			t.Errorf("the card in the place of %s is for %q", code, next.HolderID)
		}
	}
}

// Without it a customer tries numbers and PINs until one fits.
func TestWhoGuessesCardsIsStopped(t *testing.T) {
	w := newPortal(t)
	w.Create("PIN", `{"gift":{"amount":1000},"pin":"4711"}`)
	w.Create("GIVEN", `{"gift":{"amount":1000},"pin":"1234"}`)
	ann, bob := w.enters("ann"), w.enters("bob")
	for i := range offers.WrongGuessesMax {
		w.Wants(ann.adds([]string{"PIN", fmt.Sprint("CARD-", i)}[i%2], fmt.Sprint(1000+i)), wire.KeyNotApplicable)
	}
	w.Wants(ann.adds("GIVEN", "1234"), wire.KeyTooManyRequests)
	w.Wants(bob.adds("PIN", "4711"), wire.KeyNotApplicable) // the card waits
	w.OK(bob.adds("GIVEN", "1234"))
}
