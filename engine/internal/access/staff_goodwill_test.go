package access

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Without it support gives away as much as it likes, by two requests at once or by asking twice; or a
// retry takes from the day what no card got.
func TestGoodwillHasADailyLimit(t *testing.T) {
	w := newCrew(t)
	sam := w.as(w.invited(w.owner(), "sam@shop.example", "support"))
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	w.Create("POINTS", `{"type":"LOYALTY_CARD","loyalty_card":{"points":5}}`)
	f := func(key, code string, amount int64, reason, want string) {
		t.Helper()
		c := sam
		c.Key = key
		_, err := w.Vouchers.ChangeBalance(t.Context(), c, code, &wire.BalanceChange{Amount: wire.Some(amount), Reason: reason})
		if want == "" {
			w.OK(err)
			return
		}
		w.Wants(err, want)
	}
	f("a", "CARD", 100, "late", wire.KeyForbidden) // no limit was set
	_, err := w.access.UpdateProject(t.Context(), w.Call, &wire.ProjectUpdate{GoodwillADay: wire.Some[int64](500)})
	w.OK(err)
	f("b", "CARD", 501, "late", wire.KeyForbidden)
	f("c", "CARD", -1, "late", wire.KeyForbidden)
	f("d", "CARD", 100, "", wire.KeyInvalidAddBalanceParams)
	f("e", "POINTS", 100, "late", wire.KeyForbidden)
	f("f", "CARD", 100, "late", "")
	f("f", "CARD", 100, "late", "")

	var given atomic.Int64
	var all sync.WaitGroup
	for _, key := range []string{"g", "h", "i", "j"} {
		all.Go(func() {
			c := sam
			c.Key = key
			if _, err := w.Vouchers.ChangeBalance(t.Context(), c, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](200), Reason: "late"}); err == nil {
				given.Add(1)
			}
		})
	}
	all.Wait()
	v, err := w.Vouchers.Voucher(t.Context(), w.Call, "CARD")
	w.OK(err)
	if given.Load() != 2 || v.Gift.Balance.Value != 1500 {
		t.Errorf("%d of four were given, and the card has %d", given.Load(), v.Gift.Balance.Value)
	}
	session, err := w.access.StaffSession(t.Context(), sam)
	w.OK(err)
	if session.GoodwillLeft == nil || *session.GoodwillLeft != 0 {
		t.Errorf("%v are left", session.GoodwillLeft)
	}

	// Another project has a limit of its own, and the same team.
	admin, here := w.Project("second", core.RoleAdmin), sam
	_, err = w.Vouchers.CreateVoucher(t.Context(), admin, "CARD", &wire.VoucherCreate{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](1)}})
	w.OK(err)
	_, err = w.access.UpdateProject(t.Context(), admin, &wire.ProjectUpdate{GoodwillADay: wire.Some[int64](50)})
	w.OK(err)
	there, ok := w.access.InProject(sam.Caller, "second")
	if !ok {
		t.Fatal("support does not work in another project")
	}
	sam = core.Call{Caller: there}
	f("l", "CARD", 51, "late", wire.KeyForbidden)
	f("m", "CARD", 50, "late", "")
	f("n", "CARD", 1, "late", wire.KeyForbidden)
	sam = here
	f("o", "CARD", 1, "late", wire.KeyForbidden)

	w.Clock.Advance(24 * time.Hour)
	in, err := w.signIn("sam@shop.example", goodPassword, "")
	w.OK(err)
	sam = w.as(in)
	f("k", "CARD", 500, "late", "")
}
