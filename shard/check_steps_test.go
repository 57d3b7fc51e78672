package shard

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without this a refusal that the engine finds could be told after others that come behind
// it in the order (P6), since no check asks for it in its place.
func TestEveryDeclineHasCheck(t *testing.T) {
	elsewhere := []coupon.Outcome{ // refusals of other changes, and those that are found before the checks or after them
		coupon.KeyConflict, coupon.DuplicateFound, coupon.CodeBlocked, coupon.ResourceNotFound, coupon.LastKey, coupon.BudgetExceeded,
		coupon.AlreadyRolledBack, coupon.InvalidRollback, coupon.InvalidAmount, coupon.CapacityExceeded,
		coupon.CustomerRules, // which nothing answers yet
	}
	var checked []coupon.Outcome
	facts := AllowAll()
	for _, v := range []tables.CodeView{{Found: true, Limit: tables.Unlimited}, {Found: true, Limit: tables.Unlimited, IsGift: true, Currency: uint16(money.Points)},
		{Found: true, Limit: tables.Unlimited, Referral: true, Holder: coupon.ID{Slot: 1, Seq: 1}}} {
		Examine(&v, &facts, func(c Check) { checked = append(checked, c.Outcome) })
	}
	for _, facts.PIN = range []coupon.Outcome{coupon.PINRequired, coupon.PINWait, coupon.WrongPIN} {
		checked = append(checked, Examine(&tables.CodeView{Found: true, Disabled: true}, &facts, nil).Outcome)
	}
	for _, o := range coupon.Precedence() {
		if slices.Contains(checked, o) == slices.Contains(elsewhere, o) {
			t.Errorf("%v: give it a check at its place in Examine (check.go), or say here that it needs none", o)
		}
	}
}
