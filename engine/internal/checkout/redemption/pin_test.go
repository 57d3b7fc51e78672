package redemption_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const (
	cardWithPIN = `{"gift":{"amount":5000},"pin":"4711"}`
	forTen      = `,"order":{"amount":1000}`
	wasScanned  = `,"scanned":true`
)

func withPIN(pin any) string { return fmt.Sprintf(`,"pin":"%v"`, pin) }

// waysToPay are all that tell whether a PIN is right. Each returns the key of its refusal.
func waysToPay(w *world) map[string]func(req *wire.RedeemRequest) string {
	validate := func(req *wire.RedeemRequest) string {
		var out wire.ValidationResponse
		if w.OK(w.Redemption.Validate(w.Context(), w.Call, req, &out)); out.Valid {
			return ""
		}
		return out.Redeemables[0].Result.Error.Key
	}
	redeem := func(req *wire.RedeemRequest) string {
		return bootstraptest.KeyOf(w.Redemption.Redeem(w.Context(), w.Call, req, new(wire.RedeemResponse)))
	}
	return map[string]func(*wire.RedeemRequest) string{
		"redeem": redeem, "validate": validate,
		"dry, in a week": func(req *wire.RedeemRequest) string {
			req.Dry, req.Now = true, wire.Time(w.Clock.Now().AddDate(0, 0, 7).UnixMilli())
			return redeem(req)
		},
		"reserve": func(req *wire.RedeemRequest) string {
			req.Session = &wire.Session{Type: "LOCK", Key: "cart"}
			return validate(req)
		},
		"several": func(req *wire.RedeemRequest) string {
			req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: "BESIDE"})
			return redeem(req)
		},
		"explain": func(req *wire.RedeemRequest) string {
			out, err := w.Redemption.Explain(w.Context(), w.Call, req)
			w.OK(err)
			return out.Key
		},
		"older validation": func(req *wire.RedeemRequest) string {
			out, err := w.Redemption.ValidateVoucher(w.Context(), w.Call, req.Redeemables[0].ID, req)
			if w.OK(err); out.Valid {
				return ""
			}
			if out.Gift != nil {
				w.Errorf("the balance is told without the PIN: %s", jsonOf(w, out))
			}
			return out.Error.Key
		},
		"batch": func(req *wire.RedeemRequest) string {
			var out wire.BatchResponse
			items := []wire.BatchItem{{RedeemRequest: wire.RedeemRequest{Redeemables: req.Redeemables, Order: req.Order}}}
			if w.OK(w.Redemption.RedeemBatch(w.Context(), w.Call, &wire.BatchRequest{Redemptions: items}, &out)); out.Results[0].Error == nil {
				return ""
			}
			return out.Results[0].Error.Key
		},
	}
}

// Without it one of the ways pays with the number alone, or lets a guesser try for free.
func TestEveryOperationChecksPIN(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("BESIDE", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	for name, way := range waysToPay(w) {
		card := w.Create("", cardWithPIN).Code
		f := func(more, want string) {
			t.Helper()
			if got := way(bootstraptest.Request(t, card, forTen+more)); got != want {
				t.Errorf("%s with %s: %q, want %q", name, more, got, want)
			}
		}
		f("", wire.KeyPINRequired)
		f(withPIN(1111), wire.KeyWrongPIN)
		f(withPIN(" 4711 "), "")
		f(withPIN(1111), wire.KeyWrongPIN)
		f(withPIN("x"), wire.KeyWrongPIN)
		f(withPIN("04711"), wire.KeyWrongPIN)
		f(withPIN(4711), wire.KeyPINAttemptsExceeded)
		f(wasScanned, "")
		w.Clock.Advance(10*time.Minute - time.Millisecond)
		f(withPIN(4711), wire.KeyPINAttemptsExceeded)
		w.Clock.Advance(time.Millisecond)
		f(withPIN(4711), "")
	}
}

// Without it all PINs that are sent at once are compared before the first wrong one is counted.
func TestConcurrentPINGuessesAreLimited(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", cardWithPIN)
	var all sync.WaitGroup
	keys := make([]string, 200)
	for i := range keys {
		all.Go(func() {
			_, err := w.TryAs(w.Call, "CARD", forTen+withPIN(1000+i))
			keys[i] = bootstraptest.KeyOf(err)
		})
	}
	all.Wait()
	told := strings.Join(keys, " ")
	if strings.Count(told, wire.KeyWrongPIN) != 3 || strings.Count(told, wire.KeyPINAttemptsExceeded) != len(keys)-3 {
		t.Error(told)
	}
	w.reopen()
	w.Declined("CARD", forTen+withPIN(4711), wire.KeyPINAttemptsExceeded)
	if until := w.Voucher("CARD").PINWaitUntil; until != wire.Time(bootstraptest.Epoch+600_000) {
		t.Errorf("the card waits until %v", until)
	}
	freed, err := w.Vouchers.EndPINWait(t.Context(), w.Call, "CARD")
	if w.OK(err); freed.PINWaitUntil != 0 || !freed.HasPIN {
		t.Error(jsonOf(t, freed))
	}
	w.Redeem("CARD", forTen+withPIN(4711))
}

// Without it a guesser has three tries at each node, or a node that lags lets a card pay that has got a PIN.
func TestPINsAreCountedAtAllNodes(t *testing.T) {
	c := bootstraptest.NewCluster(t, 3)
	first := c.Lead(0)
	first.Create("CARD", `{"gift":{"amount":5000}}`)
	_, err := (&world{first}).update("CARD", `{"pin":"4711"}`)
	first.OK(err)
	for i := range c.Nodes {
		w := c.Nodes[len(c.Nodes)-1-i]
		w.Declined("CARD", forTen, wire.KeyPINRequired)
		_, err := w.Try(fmt.Sprint("guess", i), "CARD", forTen+withPIN(1000+i))
		w.Wants(err, wire.KeyWrongPIN)
	}
	for _, w := range c.Nodes {
		w.Declined("CARD", forTen+withPIN(4711), wire.KeyPINAttemptsExceeded)
	}
	_, err = c.Nodes[1].Vouchers.EndPINWait(t.Context(), c.Nodes[1].Call, "CARD")
	first.OK(err)
	c.Nodes[2].Redeem("CARD", forTen+withPIN(4711))
}

// Without it a campaign asks for the PIN at other times than it says, or a refusal tells a stranger about the card.
func TestCampaignPINPolicy(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"cards","ask_pin":"ALWAYS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":9000}}}`)
	w.Add("cards", "CARD", `{"pin":"ab12"}`)
	w.Add("cards", "PLAIN", `{}`)
	w.Add("cards", "OFF", `{"pin":"ab12","active":false}`)
	asks := func(when string) {
		t.Helper()
		now, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "cards", &wire.CampaignUpdate{AskPIN: when})
		if w.OK(err); now.AskPIN != when {
			t.Errorf("the campaign asks %q", now.AskPIN)
		}
	}
	w.Declined("CARD", forTen+wasScanned, wire.KeyPINRequired)
	w.Redeem("CARD", forTen+wasScanned+withPIN("AB12"))
	w.Redeem("PLAIN", forTen+withPIN("any"))
	w.Declined("OFF", forTen, wire.KeyPINRequired)
	w.Declined("OFF", forTen+withPIN("ab12"), wire.KeyVoucherDisabled)
	asks(wire.AskPINNever)
	w.Redeem("CARD", forTen)
	asks(wire.AskPINTyped)
	w.Declined("CARD", forTen, wire.KeyPINRequired)
	w.Redeem("CARD", forTen+wasScanned)
}

// Without it a shop has to keep PINs, or what was paid with the PIN opens the rest of the card.
func TestPINIsNotRequiredAgainAfterPayment(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", cardWithPIN)
	const cart, order = `,"session":{"type":"LOCK","key":"cart"}`, `,"order":{"source_id":"17","amount":3000}`
	if !w.Validate("CARD", forTen+cart+withPIN(4711)).Valid || w.Validate("CARD", forTen+cart).Valid {
		t.Error("a session begins with the PIN, and goes on with it")
	}
	w.Declined("CARD", order+cart+paidBy(1001), wire.KeyPINRequired)
	paid, err := w.Try("once", "CARD", order+cart)
	w.OK(err)
	again, err := w.Try("once", "CARD", order+cart+withPIN(1111))
	if w.OK(err); again.ID != paid.ID {
		t.Error("a retry is another redemption")
	}
	change := func(card, key string, balance int64) {
		t.Helper()
		body := `{"order":{"amount":2000},"redeemables":[{"object":"voucher","id":"CARD"` + card + `}]}`
		w.Wants(w.Changes.ChangeOrder(t.Context(), w.Keyed(card+"."), "17", bootstraptest.Decode[wire.OrderChange](w, body), new(wire.RedeemResponse)), key)
		w.Ledger("CARD", balance)
	}
	change("", "", 4000)
	change(paidBy(1500), wire.KeyPINRequired, 4000)
	change(withPIN(1111), wire.KeyWrongPIN, 4000)
	change(withPIN(4711), "", 3000)
}

// Without it a drawn PIN is lost with its answer, is told to others, or somebody who may not give money opens a card.
func TestPINGenerateChangeRemove(t *testing.T) {
	w := newWorld(t, 1)
	create := func(code string) *wire.Voucher {
		t.Helper()
		out, err := w.Vouchers.CreateVoucher(t.Context(), w.Keyed("new"), code, bootstraptest.Decode[wire.VoucherCreate](w, `{"gift":{"amount":9000},"draw_pin":true}`))
		w.OK(err)
		return out
	}
	for _, code := range []string{"", "CARD"} {
		made := create(code)
		if again := create(code); len(*made.PIN) != 6 || *again.PIN != *made.PIN || !made.HasPIN || w.Voucher(made.Code).PIN != nil {
			t.Fatalf("%s, then %s", jsonOf(t, made), jsonOf(t, again))
		}
		if requested := jsonOf(t, w.Redeem(made.Code, forTen+withPIN(*made.PIN))); strings.Contains(requested, `"pin"`) || !strings.Contains(requested, `"has_pin":true`) {
			t.Error(requested)
		}
	}
	draw := func() string {
		t.Helper()
		out, err := w.Vouchers.UpdateVoucher(t.Context(), w.Keyed("draw"), "CARD", &wire.VoucherUpdate{DrawPIN: true})
		w.OK(err)
		if out.PIN == nil {
			return ""
		}
		return *out.PIN
	}
	pin := draw()
	if w.Redeem("CARD", forTen+withPIN(pin)); draw() != pin {
		t.Error("a retry draws again")
	}
	f := func(body, key string) {
		t.Helper()
		_, err := w.update("CARD", body)
		w.Wants(err, key)
	}
	f(`{"pin":"0042"}`, "")
	if late := draw(); late != "" {
		t.Errorf("a late retry is told %q", late)
	}
	f(`{"pin":"42"}`, wire.KeyInvalidVoucher)
	f(`{"pin":""}`, wire.KeyInvalidVoucher)
	f(`{"pin":null,"draw_pin":true}`, wire.KeyInvalidVoucher)
	f(`{"has_pin":true,"pin_wait_until":"2027-01-15T08:10:00.000Z","category":"sent back as it was read"}`, "")
	w.Redeem("CARD", forTen+withPIN("0042"))
	marketer := w.Call
	marketer.Caller.Staff = staff.Marketer
	for _, body := range []string{`{"pin":null}`, `{"pin":"1234"}`, `{"draw_pin":true}`} {
		_, err := w.Vouchers.UpdateVoucher(t.Context(), marketer, "CARD", bootstraptest.Decode[wire.VoucherUpdate](w, body))
		w.Wants(err, wire.KeyForbidden)
	}
	f(`{"pin":null}`, "")
	w.Redeem("CARD", forTen)
	_, err := w.Vouchers.CreateVoucher(t.Context(), w.Call, "COPY", bootstraptest.Decode[wire.VoucherCreate](w, `{"gift":{"amount":1},"has_pin":true}`))
	w.Wants(err, wire.KeyInvalidVoucher)
}
