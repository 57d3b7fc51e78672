package test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/delivery/eventtypes"
	"github.com/scrip-engine/scrip/wire"
)

// The clock of a world stands at 2027-01-15T08:00:00Z, an hour before customers are gone through.

func (w *world) hasTreats() {
	w.t.Helper()
	_, err := afterBarrier(w.core, w.campaigns.PutMetadataSchema)(w.t.Context(), w.c, "", bootstraptest.Decode[wire.MetadataSchemaPut](w.t,
		`{"related_object":"customer","properties":{"offers":{"type":"boolean","optional":true}}}`))
	w.ok(err)
	w.shop().TenPercent("Treats", `,"type":"AUTO_UPDATE"`, "")
}

func treatShop(t *testing.T, shards int) (*world, *inbox) {
	t.Helper()
	in := new(inbox)
	w := newWorld(t, shards, in.serves)
	w.hasTreats()
	return w, in
}

func (w *world) automateAs(c Call, body string) error {
	w.t.Helper()
	_, err := afterBarrier(w.core, w.automation.UpdateAutomations)(w.t.Context(), c, bootstraptest.Decode[wire.AutomationsUpdate](w.t, body))
	return err
}

func (w *world) automate(kinds string) {
	w.t.Helper()
	w.ok(w.automateAs(w.c, `{"consent":"offers",`+kinds+`}`))
}

// knows makes a customer whose address is her name at c.example.
func (w *world) knows(name, born, metadata string) {
	w.t.Helper()
	w.shop().Customer(fmt.Sprintf(`{"source_id":%q,"name":%[1]q,"email":"%[1]s@c.example","birthdate":%q,"metadata":{%s}}`, name, born, metadata))
}

const agrees = `"offers":true`

// after lets hours pass, and wants who has got a mail meanwhile, in the order of the alphabet.
func (w *world) after(hours int64, in *inbox, want string) {
	w.t.Helper()
	w.passHours(hours)
	w.settle()
	var got []string
	for _, m := range in.news() {
		name, _, _ := strings.Cut(m.To, "@")
		got = append(got, name)
	}
	slices.Sort(got)
	same(w.t, "mails to", strings.Join(got, " "), want)
}

// Without it somebody who has not agreed gets offers, a birthday comes twice or on another day, or a changed birthdate
// brings a code each day.
func TestBirthdayIssuesOneCodePerYear(t *testing.T) {
	bootstraptest.EachShards(t, func(t *testing.T, shards int) {
		w, in := treatShop(t, shards)
		w.setProject(`{"time_zone":"America/New_York"}`)
		w.knows("ann", "1990-01-15", agrees+`,"language":"de"`)
		w.knows("bob", "1990-01-15", "")
		w.knows("cleo", "1990-01-15", `"offers":false`)
		w.knows("dora", "1990-01-14", agrees)
		w.knows("eve", "1990-01-15", agrees)
		w.knows("finn", "1992-02-29", agrees)
		w.knows("gil", "1990-01-18", agrees)
		w.knows("hal", "1990-01-25", agrees)
		w.shop().Customer(`{"source_id":"nowhere","birthdate":"1990-01-15","metadata":{"offers":true}}`)
		w.automate(`"birthday":{"campaign":"Treats"}`)
		w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "eve"))
		w.after(5, in, "")
		w.after(1, in, "ann")
		m, told := in.to("")[0], w.eventsOf(wire.EventBirthday)[0]
		if !strings.Contains(m.Text, "Geburtstag") || !strings.Contains(m.Text, told.Code) || !strings.Contains(m.Text, "10 %") || m.Stop != told.StopURL || !strings.Contains(m.Text, m.Stop) {
			t.Errorf("%+v\n%+v", m, told)
		}
		same(t, "its holder", string(w.shop().Voucher(told.Code).HolderID), told.CustomerID)

		w.knows("ann", "1990-01-19", agrees)
		w.passDays()
		w.after(3*24, in, "gil") // nothing ran on his day
		w.after(39*24, in, "")   // nor on that of Hal, which is long over
		w.after(24, in, "finn")
		w.after(324*24, in, "ann dora gil")
		same(t, "codes", len(w.eventsOf(wire.EventVoucherPublished)), 6)
	})
}

// Without it a shop that switches something on writes to everybody for all that ever was.
func TestAutomationsAreNotRetroactive(t *testing.T) {
	w, in := treatShop(t, 1)
	w.member("olga@shop.example", staff.Owner)
	w.knows("ann", "1990-01-17", agrees)
	w.shop().TenPercent("Spent", `,"limits":[{"scope":"per_campaign","redemptions":1}]`, "")
	w.shop().Redeem(w.shop().Add("Spent", "", `{}`).Code, `,"order":{"amount":100}`)
	w.shop().Add("Treats", "SOON", `{"holder_id":"ann","expiration_date":"2027-01-20"}`)
	w.sell("17", `,"status":"PAID","amount":100`)
	w.after(2*24+2, in, "")
	const all = `"birthday":{"campaign":"Treats"},"after_order":{"campaign":"Treats"},"absence":{"campaign":"Treats","days":1},"code_ends":{"days":4},"budget":{}`
	w.automate(all)
	w.after(24, in, "")
	w.automate(`"after_order":null,"absence":null`)
	w.sell("18", `,"status":"PAID","amount":100`)
	w.after(2*24, in, "")
	w.automate(all)
	w.after(24, in, "")
	w.sell("19", `,"status":"PAID","amount":100`)
	w.after(0, in, "ann")
}

// Without it a cancelled or an old order brings a code, or one that is paid twice brings two.
func TestAutomationIssuesCodeAfterOrder(t *testing.T) {
	w, in := treatShop(t, 1)
	w.automate(`"after_order":{"campaign":"Treats","days":3}`)
	order := func(name, more string) {
		t.Helper()
		w.ok(w.orderAs(w.c, fmt.Sprintf(`{"source_id":%q,"amount":100,"customer":{"source_id":%[1]q,"email":"%[1]s@c.example"},%s}`, name, more)))
	}
	w.knows("dora", "", `"offers":false`)
	for _, name := range []string{"ann", "bob", "dora", "eve"} {
		order(name, `"status":"PAID"`)
	}
	order("cleo", `"past":true`)
	order("finn", `"status":"CREATED"`)
	order("bob", `"status":"CANCELED"`)
	order("ann", `"status":"CREATED"`)
	order("ann", `"status":"FULFILLED"`)
	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "eve"))
	w.passDays()
	order("finn", `"status":"PAID"`)
	w.after(21, in, "")
	w.after(1, in, "ann")
	w.after(50, in, "finn")
	o, err := w.Order(t.Context(), w.c, "ann")
	w.ok(err)
	same(t, "the order of the event", w.eventsOf(wire.EventAfterOrder)[0].OrderID, o.ID)
}

// Without it who has just ordered is missed, or all whom a shop has brought along are.
func TestAutomationIssuesCodeAfterInactivity(t *testing.T) {
	w, in := treatShop(t, 1)
	w.automate(`"absence":{"campaign":"Treats","days":30}`)
	order := func(id, name, more string) {
		t.Helper()
		w.ok(w.orderAs(w.c, fmt.Sprintf(`{"source_id":%q,"amount":100,"status":"PAID","customer":{"source_id":%q}%s}`, id, name, more)))
	}
	for name, metadata := range map[string]string{"ann": agrees, "bob": agrees, "cleo": agrees, "dora": "", "never": agrees} {
		w.knows(name, "", metadata)
	}
	order("1", "ann", "")
	order("2", "bob", "")
	order("3", "cleo", `,"past":true,"created_at":"2027-01-15T07:00:00Z"`)
	order("4", "dora", "")
	w.after(29*24+1, in, "")
	order("5", "bob", "")
	w.after(24, in, "ann")
	order("6", "ann", "")
	w.after(29*24, in, "bob")
	w.after(24, in, "ann")
	w.after(30*24, in, "")
}

// Without it a customer is reminded of what she cannot use, each day, or not at all.
func TestExpiryReminderIsSentOnce(t *testing.T) {
	w, in := treatShop(t, 1)
	for _, name := range []string{"code", "used", "off", "card", "empty", "points"} {
		w.knows(name, "", "")
	}
	const ends = `,"expiration_date":"2027-01-25"}`
	for _, name := range []string{"code", "used", "off"} {
		w.shop().Add("Treats", name, `{"holder_id":"`+name+`"`+ends)
	}
	w.shop().Redeem("used", `,"customer":{"source_id":"used"},"order":{"amount":100}`)
	_, err := w.vouchers.SetVoucherEnabled(t.Context(), w.c, "off", false)
	w.ok(err)
	w.shop().Create("card", `{"holder_id":"card","gift":{"amount":2550}`+ends)
	w.shop().Create("empty", `{"holder_id":"empty","gift":{"amount":0}`+ends)
	w.shop().Campaign(`{"name":"Club","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":5}}}`)
	w.shop().Add("Club", "points", `{"holder_id":"points"}`)
	_, err = w.vouchers.ChangeBalanceUntil(t.Context(), w.c, "points", &wire.BalanceChange{Amount: wire.Some[int64](70)},
		&wire.PointsChange{ExpirationDate: wire.Time(epoch + (10*24+16)*anHour)})
	w.ok(err)
	w.automate(`"code_ends":{"days":7},"balance_ends":{"days":5},"points_end":{"days":1}`)
	w.after(2*24+1, in, "")
	w.after(24, in, "code")
	w.after(2*24, in, "card")
	w.automate(`"code_ends":{"days":2}`)
	w.after(3*24, in, "")
	w.after(24, in, "points")
	w.after(9*24, in, "")
	for to, want := range map[string]string{"code": "until 25 January 2027", "card": "25.50 USD", "points": "70 of your points expire soon. You can spend them until 25 January 2027"} {
		if text := in.to(to + "@c.example")[0].Text; !strings.Contains(text, want) {
			t.Errorf("want %q in %s", want, text)
		}
	}
}

// Without it the schemas in docs say other fields than a receiver gets.
func TestEventsOfTheDayHaveTheirFields(t *testing.T) {
	w, _ := treatShop(t, 1)
	w.knows("ann", "1990-01-16", agrees)
	w.sell("17", `,"status":"PAID","amount":100`)
	const hers = `"holder_id":"ann","expiration_date":"2027-01-17"}`
	w.shop().Add("Treats", "CODE", `{`+hers)
	w.shop().Create("CARD", `{"gift":{"amount":100},`+hers)
	w.shop().Create("POINTS", `{"type":"LOYALTY_CARD","loyalty_card":{"points":5},`+hers)
	w.automate(`"birthday":{"campaign":"Treats"},"absence":{"campaign":"Treats","days":1},"code_ends":{"days":1},"balance_ends":{"days":1},"points_end":{"days":1}`)
	w.passHours(25)
	w.settle()
	for _, kind := range []string{wire.EventBirthday, wire.EventAbsence, wire.EventBalanceEnds, wire.EventPointsEnd, wire.EventCodeEnds} {
		all := w.eventsOf(kind)
		same(t, kind, len(all), 1)
		text, err := json.Marshal(&all[0])
		var fields map[string]any
		w.ok(errors.Join(err, json.Unmarshal(text, &fields)))
		described, _ := eventtypes.Of(kind)
		for _, name := range described.Always {
			if fields[name] == nil {
				t.Errorf("%s lacks %s: %s", kind, name, text)
			}
		}
		for name := range fields {
			if !slices.Contains(slices.Concat(described.Always, described.Sometimes), name) {
				t.Errorf("%s has %s, which is not described", kind, name)
			}
		}
	}
}

// Without it nobody hears that a budget runs out, or hears it with each redemption and rollback.
func TestBudgetAlertsAtThresholds(t *testing.T) {
	w, in := treatShop(t, 1)
	olga := w.member("olga@shop.example", staff.Owner)
	w.member("mia@shop.example", staff.Marketer)
	w.shop().TenPercent("Sale", `,"limits":[{"scope":"per_campaign","period":"day","discount_amount":1000}]`, `,"redemption":{"quantity":null}`)
	w.shop().Add("Sale", "SALE", `{}`)
	w.ok(w.automateAs(w.c, `{"budget":{}}`))
	take := func(off int, want string) string {
		t.Helper()
		id := w.shop().Redeem("SALE", fmt.Sprintf(`,"order":{"amount":%d}`, 10*off)).ID
		w.after(0, in, want)
		return id
	}
	take(499, "")
	take(1, "olga")
	last := take(299, "")
	take(1, "olga")
	w.rollBack(last)
	take(299, "")
	take(200, "olga")
	w.after(24, in, "")
	w.ok(w.access.SetStaffLanguage(t.Context(), olga, &wire.StaffLanguage{Language: "de"}))
	w.rollBack(take(900, "olga"))
	take(600, "")
	var steps []int64
	for _, d := range w.eventsOf(wire.EventBudget) {
		steps = append(steps, d.Percent.Value)
	}
	same(t, "steps", fmt.Sprint(steps), "[50 80 100 80]")
	if m := in.to("")[1]; !strings.Contains(m.Subject, "Sale has used 80 %") || !strings.Contains(m.Text, "8.00 USD of 10.00 USD") {
		t.Errorf("%+v", m)
	}
	if m := in.to("")[3]; !strings.Contains(m.Text, "9,00 USD von 10,00 USD") {
		t.Errorf("not in the language of her console: %+v", m)
	}
}

// Without it a mistake reaches all customers at once, or who has to wait is forgotten, or a gift card waits with them.
func TestHourlyLimitAppliesToAllAutomations(t *testing.T) {
	w, in := treatShop(t, 1)
	w.sellsPresents()
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		w.knows(name, "1990-01-15", agrees)
	}
	w.knows("ann", "", "")
	w.automate(`"messages_an_hour":2,"birthday":{"campaign":"Treats"},"after_order":{"campaign":"Treats"}`)
	w.after(1, in, "a b")
	w.sell("17", `,"status":"PAID","amount":100`)
	w.ok(w.orderAs(w.c, bobs("18", "PAID", present(1, 5000, `"email":"gift@c.example"`))))
	w.after(0, in, "gift")
	w.after(1, in, "ann c")
	w.after(1, in, "d e")
	w.after(1, in, "")
}

// Without it the link does nothing, does it when a mail program looks at it, or does it for somebody else.
func TestOneClickUnsubscribe(t *testing.T) {
	w, in := treatShop(t, 1)
	w.knows("ann", "", agrees+`,"size":"M"`)
	w.automate(`"after_order":{"campaign":"Treats"}`)
	orders := 0
	order := func(want int) {
		t.Helper()
		orders++
		w.sell(fmt.Sprint(orders), `,"status":"PAID","amount":100`)
		w.settle()
		same(t, "mails", len(in.to("")), want)
	}
	order(1)
	name := strings.TrimPrefix(in.to("")[0].Stop, "https://codes.example/stop/")
	page := func(stops bool, want string) {
		t.Helper()
		html, err := w.automation.StopPage(t.Context(), name, "de", stops)
		if w.ok(err); !strings.Contains(html, want) {
			t.Errorf("want %q in %s", want, html)
		}
	}
	page(false, `<form method="post">`)
	order(2)
	bob := w.shop().Customer(`{"source_id":"bob"}`).ID
	_, signature, _ := strings.Cut(name, "_")
	_, err := w.automation.StopPage(t.Context(), strings.TrimPrefix(bob, "cust_")+"_"+signature, "", true)
	w.wants(err, wire.KeyNotFound)
	page(true, "Erledigt")
	order(2)
	ann, err := w.customers.Customer(t.Context(), w.c, "ann")
	w.ok(err)
	same(t, "her metadata", string(ann.Metadata), `{"offers":false,"size":"M"}`)
	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "ann"))
	page(true, "Erledigt")
	_, err = w.customers.Customer(t.Context(), w.c, ann.ID)
	w.wants(err, wire.KeyNotFound)
}

// Without it an empty campaign holds up all other messages, or nobody learns why customers get nothing.
func TestAnAutomationReportsWhyItGaveNoCode(t *testing.T) {
	w, in := treatShop(t, 1)
	w.shop().TenPercent("One", `,"type":"STATIC"`, "")
	w.shop().Add("One", "ONLY", `{}`)
	w.knows("ann", "1990-01-15", agrees)
	w.knows("bob", "1990-01-15", agrees)
	w.automate(`"birthday":{"campaign":"One","channel":"event"}`)
	w.after(1, in, "")
	same(t, "events", len(w.eventsOf(wire.EventBirthday)), 1)
	a, err := w.automation.Automations(t.Context(), w.c)
	if w.ok(err); !strings.Contains(a.Birthday.Error, "All codes of the campaign One are assigned") || a.AfterOrder != nil {
		t.Errorf("%+v", a.Birthday)
	}
}

// Without it something is switched on that cannot work, or a marketer gives everybody money.
func TestInvalidAutomationsAreRejected(t *testing.T) {
	w, _ := treatShop(t, 1)
	f := func(body, field string) {
		t.Helper()
		if e := (*wire.Error)(nil); !errors.As(w.automateAs(w.c, body), &e) || e.Field != field || e.Code >= 500 {
			t.Errorf("%s: got %v, want a refusal of %s", body, e, field)
		}
	}
	f(`{"birthday":{"campaign":"Treats"}}`, "consent")
	f(`{"consent":"letters"}`, "consent")
	f(`{"consent":"offers","birthday":{}}`, "birthday.campaign")
	f(`{"consent":"offers","birthday":{"campaign":"None"}}`, "birthday.campaign")
	f(`{"consent":"offers","birthday":{"campaign":"Treats","days":1}}`, "birthday.days")
	f(`{"consent":"offers","absence":{"campaign":"Treats"}}`, "absence.days")
	f(`{"consent":"offers","code_ends":{"days":3651}}`, "code_ends.days")
	f(`{"consent":"offers","code_ends":{"days":1,"campaign":"Treats"}}`, "code_ends.campaign")
	f(`{"messages_an_hour":0}`, "messages_an_hour")
	f(`{"messages_an_hour":100001}`, "messages_an_hour")
	f(`{"hour":24}`, "hour")
	f(`{"language":"no such"}`, "language")
	w.automate(`"messages_an_hour":100000,"hour":23,"code_ends":{"days":3650}`)
	w.shop().Campaign(presents)
	marketer := w.member("mia@shop.example", staff.Marketer)
	w.wants(w.automateAs(marketer, `{"birthday":{"campaign":"Presents"}}`), wire.KeyForbidden)
	w.ok(w.automateAs(marketer, `{"birthday":{"campaign":"Treats"}}`))
	w = newWorld(t, 1)
	f(`{"budget":{}}`, "budget.channel")
}

// D1, D3. Without it two nodes that work at once give two codes for a birthday, or send its mail twice.
func TestTwoLeadersIssueOneCode(t *testing.T) {
	c := newCluster(t, 3, keepsMails)
	a := c.lead(0)
	a.hasTreats()
	const customers = 12
	for i := range customers {
		a.knows(fmt.Sprint("c", i), "1990-01-15", agrees)
	}
	a.automate(`"birthday":{"campaign":"Treats"},"after_order":{"campaign":"Treats"}`)
	c.advance(anHour)
	stop := c.allWork()
	for i := range customers {
		body := fmt.Sprintf(`{"source_id":"o%d","status":"PAID","amount":100,"customer":{"source_id":"c%[1]d"}}`, i)
		c.until("the order is written", func() bool { return a.orderAs(a.c, body) == nil })
	}
	a = c.lead(1)
	c.until("all have their codes", func() bool { return a.mailsTo("") >= 2*customers })
	stop()
	a.settle()
	for i := range customers {
		same(t, "mails to one customer", a.mailsTo(fmt.Sprint("c", i, "@c.example")), 2)
	}
	same(t, "codes", len(a.eventsOf(wire.EventVoucherPublished)), 2*customers)
}
