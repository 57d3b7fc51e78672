package test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: a caller who asks for less could be told something else.
func TestMinimalRedemptionIsSubsetOfFull(t *testing.T) {
	cases := []struct{ name, voucher, more string }{
		{"order without anything", `{"discount":{"type":"AMOUNT","amount_off":5}}`, `,"order":{"amount":3}`},
		{"order", `{"discount":{"type":"PERCENT","percent_off":10}}`,
			`,"order":{"amount":999,"source_id":"o-1","metadata":{"a":1}},"metadata":{"b":2}`},
		{"items", `{"discount":{"type":"PERCENT","percent_off":10}}`,
			`,"order":{"items":[{"price":500,"quantity":3},{"price":7}]}`},
		{"free unit", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"P","product":{"id":"P","price":300},"effect":"ADD_NEW_ITEMS"}}`,
			`,"order":{"items":[{"product_id":"Q","price":500,"quantity":3}]}`},
		{"customer", `{"discount":{"type":"AMOUNT","amount_off":100}}`,
			`,"order":{"amount":50},"customer":{"source_id":"x","name":"X"}`},
		{"card", `{"type":"GIFT_VOUCHER","gift":{"amount":1000,"currency":"USD"}}`, `,"order":{"amount":300}`},
	}
	eachShards(t, func(t *testing.T, w *world) {
		for _, c := range cases {
			w.shop().Create(c.name, c.voucher)
			whole, err := w.shop().Try(c.name, c.name, c.more)
			w.ok(err)
			w.sameInBrief(c.name, c.more, whole, false)
			w.sameInBrief(c.name, c.more, whole, true)
		}
	})
}

// sameInBrief compares the replay of a redemption under its own name as key: the
// whole's minimal form, and what is made for a caller who wants no more.
func (w *world) sameInBrief(code, more string, first *wire.Redemption, rolledBack bool) {
	w.t.Helper()
	if rolledBack {
		_, err := w.orders.Rollback(context.Background(), w.c, first.ID, new(wire.RollbackRequest))
		w.ok(err)
	}
	call := w.shop().Keyed(code)
	whole, err := w.shop().TryAs(call, code, more)
	call.Minimal = true
	brief, briefErr := w.shop().TryAs(call, code, more)
	if rolledBack {
		w.wants(err, wire.KeyAlreadyRolledBack)
		w.wants(briefErr, wire.KeyAlreadyRolledBack)
		return
	}
	w.ok(errors.Join(err, briefErr))
	if !brief.Replayed || brief.Status != wire.StatusSucceeded {
		w.t.Errorf("%s: not the same redemption: %+v", code, brief)
	}
	if got, want := string(brief.AppendMinimal(nil)), string(whole.AppendMinimal(nil)); got != want {
		w.t.Errorf("%s\n got %s\nwant %s", code, got, want)
	}
}

// Without it: the first answer and its repetition could differ.
func TestMinimalResponseIsReplayed(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CODE", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	call := w.shop().Keyed("k")
	call.Minimal = true
	first, err := w.shop().TryAs(call, "CODE", `,"order":{"amount":999}`)
	w.ok(err)
	again, err := w.shop().TryAs(call, "CODE", `,"order":{"amount":999}`)
	w.ok(err)
	if first.Replayed || !again.Replayed {
		t.Fatalf("replayed: %v, then %v", first.Replayed, again.Replayed)
	}
	again.Replayed = false
	if a, b := string(first.AppendMinimal(nil)), string(again.AppendMinimal(nil)); a != b {
		t.Errorf("first %s\nthen  %s", a, b)
	}
}

// Without it: what several codes answer in brief could differ from the whole, the first time or later.
func TestMinimalStackIsSubsetOfFull(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TENTH", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.shop().Create("FIXED", `{"discount":{"type":"AMOUNT","amount_off":50},"redemption":{"quantity":null}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000,"currency":"USD"}}`)
	for i, more := range []string{
		`,"order":{"amount":999}`,
		`,"order":{"source_id":"o-1","items":[{"price":500,"quantity":3},{"price":7}]},"customer":{"source_id":"x"}`,
	} {
		req := stack(t, "TENTH FIXED CARD", more)
		var consents []string
		for _, minimal := range []bool{true, true, false} {
			call, out := w.shop().Keyed(fmt.Sprint("several-", i)), new(wire.RedeemResponse)
			call.Minimal = minimal
			w.ok(w.Redeem(context.Background(), call, req, out))
			consents = append(consents, strings.ReplaceAll(string(out.AppendMinimal(nil)), `,"replayed":true`, ""))
		}
		if consents[0] != consents[1] || consents[1] != consents[2] {
			t.Errorf("first\n%s\nthen\n%s\nwhole\n%s", consents[0], consents[1], consents[2])
		}
	}
}
