package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a stack that is changed or deleted between a redemption and its retry is redeemed
// twice, or a redemption follows the stack as it was.
func TestStacksExpandToTiers(t *testing.T) {
	w := newWorld(t, 1)
	tiers := w.promotion("Autumn", "", off(1000, ""), off(500, ""), off(200, ""))
	ids := func(at ...int) (text string) {
		for _, i := range at {
			text += fmt.Sprintf(",%q", tiers[i].ID)
		}
		return `"tiers":{"ids":[` + text[1:] + `]}`
	}
	stack, err := w.campaigns.CreatePromotionStack(t.Context(), w.c, "Autumn", bootstraptest.Decode[wire.PromotionStackCreate](t, `{"name":"both",`+ids(0, 1)+`}`))
	w.ok(err)
	redeemed := func(out *wire.RedeemResponse, err error, off int64, at ...int) {
		t.Helper()
		w.ok(err)
		if out.Order.TotalAppliedDiscountAmount != off || len(out.Redemptions) != len(at) || out.Parent == nil {
			t.Fatalf("redeemed %+v", out)
		}
		for i, k := range at {
			if got := out.Redemptions[i].PromotionTier; got == nil || got.ID != tiers[k].ID {
				t.Errorf("redemption %d is of %+v", i, got)
			}
		}
	}
	first, err := w.together("1", order100, stack.ID)
	redeemed(first, err, 1500, 0, 1)

	_, err = w.campaigns.UpdatePromotionStack(t.Context(), w.c, "Autumn", stack.ID, bootstraptest.Decode[wire.PromotionStackUpdate](t, `{`+ids(2, 1)+`}`))
	w.ok(err)
	out, err := w.together("2", order100, stack.ID)
	redeemed(out, err, 700, 2, 1)
	again, err := w.together("1", order100, stack.ID)
	redeemed(again, err, 1500, 0, 1)

	_, err = w.together("3", order100, stack.ID, tiers[1].ID)
	w.wants(err, wire.KeyInvalidPayload)
	_, err = w.campaigns.SetPromotionTierEnabled(t.Context(), w.c, tiers[1].ID, false)
	w.ok(err)
	_, err = w.together("4", order100, stack.ID)
	w.wants(err, wire.KeyVoucherDisabled)
	some, err := w.together("5", order100+someWith, stack.ID)
	redeemed(some, err, 200, 2)

	w.ok(w.campaigns.DeletePromotionStack(t.Context(), w.c, "Autumn", stack.ID))
	again, err = w.together("1", order100, stack.ID)
	redeemed(again, err, 1500, 0, 1)
	if !again.Redemptions[0].Replayed || again.Parent.ID != first.Parent.ID {
		t.Errorf("after the deletion a retry got %+v", again.Parent)
	}
	_, err = w.together("6", order100, stack.ID)
	w.wants(err, wire.KeyNotFound)
	_, err = w.together("1", order100, tiers[0].ID, tiers[1].ID)
	if err == nil {
		t.Error("the key of a stack redeemed its tiers")
	}
	if n := w.tier(tiers[0].ID).Summary.Redemptions.Total; n != 1 {
		t.Errorf("the first tier was redeemed %d times", n)
	}
}

// Without this a stack has tiers of another campaign, whose changes it does not follow.
func TestInvalidStacks(t *testing.T) {
	w := newWorld(t, 1)
	one := w.promotion("Autumn", "", off(100, ""), off(200, ""))
	other := w.promotion("Winter", "", off(100, ""))
	f := func(name, field string, ids ...string) {
		t.Helper()
		_, err := w.campaigns.CreatePromotionStack(t.Context(), w.c, "Autumn", &wire.PromotionStackCreate{Name: name, Tiers: &wire.StackTiers{IDs: ids}})
		w.wants(err, wire.KeyInvalidPayload)
		if got := err.(*wire.Error).Field; got != field {
			t.Errorf("refused %q, want %q", got, field)
		}
	}
	f("", "name", one[0].ID, one[1].ID)
	f("x", "tiers.ids", one[0].ID)
	f("x", "tiers.ids[1]", one[0].ID, other[0].ID)
	f("x", "tiers.ids[1]", one[0].ID, one[0].ID)
}
