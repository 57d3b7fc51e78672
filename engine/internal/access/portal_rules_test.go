package access

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// ruled gives Ann a gift card that follows rules, and returns its code.
func (w *world) ruled(code, rules string) string {
	w.Helper()
	rule, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, `{"name":"`+code+`","rules":{`+rules+`}}`))
	w.OK(err)
	w.Campaign(`{"name":"` + code + `","validation_rules":["` + rule.ID + `"],"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Add(code, code, `{"holder_id":"ann"}`)
	return code
}

func condition(key, name, operator, value string) string {
	return fmt.Sprintf(`%q:{"name":%q,"conditions":{%q:[%s]}}`, key, name, operator, value)
}

func (w *world) asJSON(v any) string {
	w.Helper()
	text, err := json.Marshal(v)
	w.OK(err)
	return string(text)
}

const annBuys = `,"customer":{"source_id":"ann"},"order":{"amount":1000}`

// Without it she reads "for certain customers only" where one more order would do, or learns what a rule wants of her address.
func TestPortalShowsRuleRequirements(t *testing.T) {
	w := newPortal(t)
	w.Create("PLAIN", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	w.Redeem("PLAIN", annBuys)
	n := 0
	f := func(rules, want string) {
		t.Helper()
		n++
		code := w.ruled(fmt.Sprint("CARD-", n), rules)
		if got := w.asJSON(w.enters("ann").sees(code).Unmet); got != want {
			t.Errorf("she is told %s, want %s", got, want)
		}
	}
	three, large := condition("1", "customer.orders.count", "$more_than", "2"), condition("0", "order.amount", "$more_than", "2000")
	const lacksTwo = `[{"kind":"orders","least":3,"actual":1}]`
	f(three, lacksTwo)
	f(large+","+three, lacksTwo)
	f(large+","+three+`,"logic":"0 or 1"`, `null`)
	f(condition("1", "customer.orders.count", "$less_than", "3")+`,"logic":"not 1"`, lacksTwo)
	f(three+","+condition("2", "customer.orders.amount", "$more_than_or_equal", "5000"), `[{"kind":"orders","least":3,"actual":1},{"kind":"spent","least":5000,"actual":1000}]`)
	f(condition("1", "customer.redemptions.count", "$less_than", "1"), `[{"kind":"redemptions","most":0,"actual":1}]`)
	f(condition("1", "customer.first_order", "$is", "true"), `[{"kind":"first_order"}]`)
	f(condition("1", "customer.age", "$more_than", "17"), `[{"kind":"birthdate"}]`)
	f(condition("1", "customer.address.city", "$is", `"Ulm"`), `[{"kind":"customer"}]`)
	f(three+","+condition("2", "customer.first_order", "$is", "true")+`,"logic":"1 or 2"`, `[{"kind":"customer"}]`)
	f(condition("1", "redemption.channel", "$is", `"web"`), `[{"kind":"channel"}]`)
	f(condition("1", "redemption.date", "$before", `"2001-01-01"`), `[{"kind":"ended"}]`)

	unshaped := w.ruled("DEAR", condition("1", "order.items.price_any", "$more_than", "900"))
	if got := w.asJSON(w.enters("ann").sees(unshaped).Terms); got != `{"needs":[{"kind":"other"}]}` {
		t.Errorf("a condition on the order that has no shape is told as %s", got)
	}
}

// Without it she is sent to the shop to ask about what passes tomorrow, or reads "No end" on a card that a rule ends.
func TestPortalShowsWhenRulesAreMet(t *testing.T) {
	w := newPortal(t)
	today := w.Clock.Now().UTC().Truncate(24 * time.Hour)
	f := func(code, kind string, until time.Time) wire.WalletCode {
		t.Helper()
		seen := w.enters("ann").sees(code)
		if seen.Unmet == nil || (*seen.Unmet)[0].Kind != kind || int64((*seen.Unmet)[0].Until) != until.UnixMilli() {
			t.Errorf("she is told %s, want %s until %v", w.asJSON(seen.Unmet), kind, until)
		}
		return seen
	}
	w.Redeem(w.ruled("DAILY", condition("1", "campaign.redemptions.customers_count.daily", "$less_than_or_equal", "1")), annBuys)
	f("DAILY", wire.UnmetLimit, today.AddDate(0, 0, 1))

	day, last := today.AddDate(0, 0, 3), today.AddDate(0, 0, 30)
	w.ruled("LATER", condition("1", "redemption.day_of_week", "$is", fmt.Sprint(int(day.Weekday())))+","+
		condition("2", "redemption.time", "$is", `{"start_time":"17:00","expiration_time":"18:30"}`)+","+
		condition("3", "redemption.date", "$before", last.Format(`"2006-01-02"`)))
	seen := f("LATER", wire.UnmetTime, day.Add(17*time.Hour))
	if s := seen.Times.Schedules; len(s) != 2 || s[0].ValidityDayOfWeek[0] != int64(day.Weekday()) || s[1].ValidityHours.Daily[0].ExpirationTime != "18:30" {
		t.Errorf("its times are %s", w.asJSON(s))
	}
	if int64(seen.Voucher.ExpirationDate) != last.UnixMilli() {
		t.Errorf("it ends at %v", seen.Voucher.ExpirationDate)
	}
}

// Without it she believes that the rest stays on a card which a rule lets pay once, and waits for an open order without knowing how long.
func TestPortalShowsUsesAndReservations(t *testing.T) {
	w := newPortal(t)
	w.Redeem(w.ruled("TWICE", condition("1", "redemption.count", "$less_than_or_equal", "2")), annBuys)
	if left := w.enters("ann").sees("TWICE").UsesLeft; left != wire.Some[int64](1) {
		t.Errorf("uses left: %+v", left)
	}
	w.Create("HELD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"holder_id":"ann"}`)
	w.Validate("HELD", annBuys+`,"session":{"type":"LOCK","ttl":10,"ttl_unit":"MINUTES"}`)
	seen := w.enters("ann").sees("HELD")
	if ttl := time.UnixMilli(int64(seen.ReservedUntil)).Sub(w.Clock.Now()); ttl.Round(time.Minute) != 10*time.Minute || seen.UsesLeft.Set {
		t.Errorf("it is reserved for %v, with uses %+v", ttl, seen.UsesLeft)
	}
}

// Without it a hundred newer codes push a card with money off her page, and out of her sum.
func TestPortalKeepsOldBalances(t *testing.T) {
	w := newPortal(t)
	const once = `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1},"holder_id":"ann"}`
	w.Create("MONEY", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"holder_id":"ann"}`)
	w.Create("USED", once)
	w.Redeem("USED", annBuys)
	if w.enters("ann").wallet().HasMore {
		t.Error("two codes are not all")
	}
	w.Advance(time.Second)
	for i := range 100 {
		w.Create(fmt.Sprint("NEWER-", i), once)
	}
	if all := w.enters("ann").wallet(); len(all.Codes) != 101 || all.Codes[100].Voucher.Code != "MONEY" || !all.HasMore {
		t.Errorf("she sees %d codes, and more: %v", len(all.Codes), all.HasMore)
	}
}
