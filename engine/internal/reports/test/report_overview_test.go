package test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const (
	aDay     = 24 * time.Hour
	anyTimes = `,"redemption":{"quantity":null}`
	anOrder  = `,"order":{"amount":1000}`
)

// overview returns the answer, and its rows as "name state attention".
func (w *world) overview(q queries.OverviewQuery) (*wire.CampaignOverview, string) {
	w.Helper()
	w.OK(w.Customers.AwaitViews(w.Context()))
	out, err := w.Reports.CampaignOverview(w.Context(), w.Call, q)
	w.OK(err)
	var rows []string
	for _, r := range out.Data {
		rows = append(rows, strings.TrimSpace(r.Campaign.Name+" "+r.State+" "+r.Attention))
	}
	return out, strings.Join(rows, ", ")
}

// sale makes a campaign of 10 % whose one code is its name.
func (w *world) sale(name, more string) {
	w.Helper()
	w.TenPercent(name, more, anyTimes)
	w.Add(name, name, `{}`)
}

func (w *world) dateIn(field string, d time.Duration) string {
	return fmt.Sprintf(`,%q:%q`, field, w.Core.Clock.Now().Add(d).UTC().Format(time.RFC3339))
}

// Without it a budget is gone before anybody saw it, or what needs somebody is on page 200.
func TestOverviewSortsByAttention(t *testing.T) {
	w := newWorld(t, 1)
	budget := `,"limits":[{"scope":"per_campaign","discount_amount":1000}]`
	w.sale("gone", `,"limits":[{"scope":"per_campaign","redemptions":1}]`)
	w.TenPercent("empty", `,"type":"STATIC"`, "")
	w.sale("quick", budget)
	w.sale("lasts", budget+w.dateIn("expiration_date", 12*aDay))
	w.sale("daily", `,"limits":[{"scope":"per_campaign","redemptions":1,"period":"day"}]`)
	w.sale("refused", "")
	w.Add("refused", "OLD", `{"active":true`+w.dateIn("expiration_date", aDay)+`}`)
	w.sale("closing", w.dateIn("expiration_date", 10*aDay))
	w.sale("over", w.dateIn("expiration_date", aDay))
	w.sale("later", w.dateIn("start_date", 30*aDay))
	w.sale("begun", `,"draft":true`)
	w.sale("stopped", "")
	_, err := w.Campaigns.SetCampaignEnabled(t.Context(), w.Call, "stopped", false)
	w.OK(err)
	w.Advance(8 * aDay)
	w.sale("flash", w.dateIn("expiration_date", time.Hour))
	for range 6 {
		w.Redeem("quick", anOrder)
		w.Redeem("lasts", anOrder)
	}
	w.Redeem("gone", anOrder)
	w.Redeem("daily", anOrder)
	for range 20 {
		_, err := w.TryAs(w.Call, "OLD", anOrder)
		w.Wants(err, wire.KeyVoucherExpired)
	}

	all, rows := w.overview(queries.OverviewQuery{Limit: 100})
	if want := "gone running used_up, empty running no_codes, quick running runs_out, refused running refused, closing running ends_soon, " +
		"flash running, lasts running, daily running, later scheduled, stopped paused, begun draft, over ended"; rows != want {
		t.Fatalf("%s\nwant\n%s", rows, want)
	}
	if want := (wire.CampaignStates{Running: 8, Attention: 5, Scheduled: 1, Paused: 1, Draft: 1, Ended: 1}); all.Counts != want {
		t.Errorf("%+v", all.Counts)
	}
	// 6.00 went in seven days, and 4.00 are left.
	quick := all.Data[2]
	if lasts := time.UnixMilli(int64(quick.Budget.EmptyAt)).Sub(w.Core.Clock.Now()).Round(time.Hour); lasts != 112*time.Hour || quick.Budget.Used != 600 || quick.Used != 6 || quick.ThisWeek != 6 {
		t.Errorf("%+v lasts %v: %+v", quick.Budget, lasts, quick)
	}
	if r := all.Data[3]; r.Refused != 20 || r.RefusedKey != wire.KeyVoucherExpired {
		t.Errorf("%+v", r)
	}

	f := func(q queries.OverviewQuery, total int64, want string) {
		t.Helper()
		if got, rows := w.overview(q); rows != want || got.Total != total {
			t.Errorf("%+v: %s of %d, want %s of %d", q, rows, got.Total, want, total)
		}
	}
	f(queries.OverviewQuery{State: wire.StateOpen, Limit: 5, Number: 3}, 11, "begun draft")
	f(queries.OverviewQuery{State: wire.StateOpen, Limit: 5, Number: 4}, 11, "")
	f(queries.OverviewQuery{State: wire.StateEnded}, 1, "over ended")
	f(queries.OverviewQuery{Search: "LA"}, 3, "flash running, lasts running, later scheduled")
	f(queries.OverviewQuery{CampaignType: wire.CampaignGiftVouchers}, 0, "")
	w.Add("over", "OLD-2K7Q-9XWP", `{}`)
	f(queries.OverviewQuery{Search: "old 2k7q9xwp"}, 1, "over ended")
	w.Call.Caller.Staff = staff.Analyst // who reads no codes learns of none
	f(queries.OverviewQuery{Search: "OLD-2K7Q-9XWP"}, 0, "")
}

// Without it a budget that was raised too little, or a campaign whose codes are all switched off, runs "as planned".
func TestAttentionUntilCampaignLastsToItsEnd(t *testing.T) {
	w := newWorld(t, 1)
	w.sale("winter", `,"limits":[{"scope":"per_campaign","discount_amount":1000}]`+w.dateIn("expiration_date", 29*aDay))
	w.Advance(8*aDay - time.Minute)
	for range 6 { // 6.00 a week, and three weeks to go
		w.Redeem("winter", anOrder)
	}
	f := func(budget int, want string, missing int64) {
		t.Helper()
		_, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "winter", bootstraptest.Decode[wire.CampaignUpdate](t, fmt.Sprintf(`{"limits":[{"scope":"per_campaign","discount_amount":%d}]}`, budget)))
		w.OK(err)
		got, rows := w.overview(queries.OverviewQuery{})
		if a := got.Data[0].Budget; rows != want || a.Missing < missing-1 || a.Missing > missing+1 {
			t.Errorf("%d: %s, %+v, want %s and %d missing", budget, rows, a, want, missing)
		}
	}
	f(600, "winter running used_up", 1800)
	f(1000, "winter running runs_out", 1400)
	f(2300, "winter running runs_out", 100)
	f(2410, "winter running", 0)
	w.Add("winter", "OFF", `{"active":false}`)
	f(2410, "winter running", 0)
	_, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "winter", false)
	w.OK(err)
	f(2410, "winter running codes_off", 0)
}

// Without it a budget seems to have time left while each order is refused for it.
func TestABudgetIsUsedUpWhenNoUseFits(t *testing.T) {
	w := newWorld(t, 1)
	w.sale("help", `,"limits":[{"scope":"per_campaign","discount_amount":1000}]`)
	w.Advance(2 * aDay)
	for range 6 { // 1.00 each
		w.Redeem("help", anOrder)
	}
	f := func(limit, discount string, want bool) {
		t.Helper()
		change := bootstraptest.Decode[wire.CampaignUpdate](t, `{"limits":[{"scope":"per_campaign",`+limit+`}],"voucher":{"type":"DISCOUNT_VOUCHER","discount":`+discount+`}}`)
		_, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "help", change)
		w.OK(err)
		got, rows := w.overview(queries.OverviewQuery{})
		a := got.Data[0].Budget
		if a.UsedUp != want || want && a.EmptyAt != 0 || strings.HasSuffix(rows, wire.AttentionUsedUp) != (want && a.Period == "") {
			t.Errorf("%s: %+v", rows, a)
		}
		prospect, err := w.Qualification.Prospect(t.Context(), w.Call, "help", "")
		if w.OK(err); prospect.Valid == want {
			t.Errorf("%s of %s: the prospect is %+v", limit, discount, prospect)
		}
	}
	const percent, amount = `{"type":"PERCENT","percent_off":10}`, `{"type":"AMOUNT","amount_off":500}`
	f(`"discount_amount":601`, percent, false) // a small order fits
	f(`"discount_amount":600`, percent, true)
	f(`"discount_amount":1100`, amount, false)
	f(`"discount_amount":1099`, amount, true)
	f(`"discount_amount":499,"period":"day"`, amount, true)
	f(`"discount_amount":650`, `{"type":"AMOUNT","amount_off":50}`, false)
}

// Without it the sum that is proposed is that of the old discount, and nobody is warned before she saves.
func TestForecastFollowsChangedDiscount(t *testing.T) {
	w := newWorld(t, 1)
	w.sale("winter", `,"limits":[{"scope":"per_campaign","discount_amount":1000}]`+w.dateIn("expiration_date", 29*aDay))
	w.Advance(8*aDay - time.Minute)
	for range 6 { // 6.00 a week, and three weeks to go
		w.Redeem("winter", anOrder)
	}
	f := func(discount string, missing int64, former bool) {
		t.Helper()
		w.OK(w.Customers.AwaitViews(t.Context()))
		changes := bootstraptest.Decode[wire.CampaignUpdate](t, `{"voucher":{"discount":`+discount+`}}`)
		before, err := w.Reports.Preflight(t.Context(), w.Call, "winter", &wire.PreflightRequest{Changes: changes})
		w.OK(err)
		_, err = w.Campaigns.UpdateCampaign(t.Context(), w.Call, "winter", changes)
		w.OK(err)
		after, _ := w.overview(queries.OverviewQuery{})
		if a := after.Data[0].Budget; *a != *before.Budget || a.Missing < missing-5 || a.Missing > missing+5 || a.FormerDiscount != former {
			t.Errorf("%s: %+v, foreseen %+v, want %d missing", discount, a, before.Budget, missing)
		}
	}
	f(`{"type":"PERCENT","percent_off":5}`, 500, false)
	f(`{"type":"AMOUNT","amount_off":500}`, 1400, true)
	f(`{"type":"PERCENT","percent_off":20}`, 3200, false)
	w.Advance(2 * time.Minute)
	w.Redeem("winter", anOrder) // at 20 % already: 14.00 a week, and 2.00 are free
	f(`{"type":"PERCENT","percent_off":20}`, 4000, false)
}

// Without it a campaign that was mended needs somebody for another week.
func TestFixClearsAttentionUntilNextDecline(t *testing.T) {
	w := newWorld(t, 1)
	w.sale("sale", "")
	w.Add("sale", "OFF", `{"active":false}`)
	f := func(refusals int, want string) {
		t.Helper()
		w.Advance(2 * time.Minute)
		for range refusals {
			_, err := w.TryAs(w.Call, "OFF", anOrder)
			w.Wants(err, wire.KeyVoucherDisabled)
		}
		if _, rows := w.overview(queries.OverviewQuery{}); rows != want {
			t.Errorf("%s, want %s", rows, want)
		}
	}
	f(20, "sale running refused")
	_, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "sale", bootstraptest.Decode[wire.CampaignUpdate](t, `{"exclusive":true}`))
	w.OK(err)
	f(0, "sale running")
	f(1, "sale running refused")
}

// Without it a half week stands beside a whole one, or the weeks part by an hour when the clocks change.
func TestWeeksEndAtTheSameMinute(t *testing.T) {
	w := &world{bootstraptest.New(t, 1, bootstraptest.InZone("Europe/Berlin"))}
	berlin, err := time.LoadLocation("Europe/Berlin")
	w.OK(err)
	w.sale("sale", "")
	to := func(day string) {
		at, err := time.ParseInLocation("2006-01-02 15:04", day, berlin)
		w.OK(err)
		w.Advance(at.Sub(w.Core.Clock.Now()))
	}
	// Summer time begins on Sunday, 28 March.
	for _, at := range []string{"21 23:59", "22 00:00", "24 14:38", "24 14:39", "28 23:59", "29 00:00", "31 09:00", "31 14:38"} {
		to("2027-03-" + at)
		w.Redeem("sale", anOrder)
	}
	_, err = w.TryAs(w.Call, "nothing", anOrder)
	w.Wants(err, wire.KeyNotFound)
	rows, _ := w.overview(queries.OverviewQuery{})
	got, err := w.Reports.WeekOverview(t.Context(), w.Call)
	w.OK(err)
	if a, b := got.ThisWeek, got.LastWeek; a.Redeemed != 3 || a.DiscountAmount != 300 || a.OrderAmount != 3000 || a.Refused != 1 || b.Redeemed != 2 || b.Refused != 0 {
		t.Errorf("%+v beside %+v", a, b)
	}
	if r := rows.Data[0]; r.ThisWeek != 3 || r.LastWeek != 2 {
		t.Errorf("%+v", r)
	}
	want := `[{"date":"2027-03-29","this_week":1,"last_week":1},{"date":"2027-03-30","this_week":0,"last_week":0},` +
		`{"date":"2027-03-31","this_week":2,"last_week":2,"last_week_so_far":1},{"date":"2027-04-01","last_week":0},` +
		`{"date":"2027-04-02","last_week":0},{"date":"2027-04-03","last_week":0},{"date":"2027-04-04","last_week":1}]`
	if days := jsonOf(t, got.Days); days != want {
		t.Error(days)
	}
}

// Without it support asks a customer where the dashes are; or a part of a code finds the whole one.
func TestCodeSearchIgnoresSeparators(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.TenPercent("rides", "", `,"code_config":{"pattern":"RIDE-####-####"}`)
		w.TenPercent("other", "", "")
		w.Add("rides", "RIDE-DC28-36EK", `{}`)
		for _, code := range []string{"SUN-4K-7QX-912", "SALE-20", "AB-CD1234", "ABCD-1234", "GRÜN-2027-X"} {
			w.Add("other", code, `{}`)
		}
		w.OK(w.Customers.AwaitViews(t.Context()))
		f := func(text, campaign, want string) {
			t.Helper()
			list, err := w.Vouchers.Vouchers(t.Context(), w.Call, queries.VoucherQuery{ReadOut: text, Campaign: campaign})
			w.OK(err)
			var codes []string
			for _, o := range list.Data {
				codes = append(codes, o.Code)
			}
			if got := strings.Join(codes, " "); got != want {
				t.Errorf("%q finds %q, want %q", text, got, want)
			}
		}
		f("ride dc28 36ek", "", "RIDE-DC28-36EK")
		f("ridedc2836ek", "rides", "RIDE-DC28-36EK")
		f("R I D E – DC 2836-EK", "", "RIDE-DC28-36EK")
		f("ridedc2836ek", "other", "")
		f("dc28 36ek", "", "")
		f("ride dc29 36ek", "", "")
		f("sun4k7qx912", "", "SUN-4K-7QX-912")
		f("sale20", "", "SALE-20")
		f("grün2027x", "", "GRÜN-2027-X")
		f("abcd-1234", "", "ABCD-1234 AB-CD1234")
		f(" - ", "", "")

		_, err := w.TryAs(w.Call, "abcd 1234", anOrder) // a checkout does not choose among several
		w.Wants(err, wire.KeyNotFound)
		person := w.Call
		for role, want := range map[staff.Role]string{staff.Support: "voucher code", staff.Till: "voucher code", staff.Analyst: ""} {
			person.Caller.Staff = role
			if got := w.found(person, "ride dc28 36ek"); got != want {
				t.Errorf("a %s finds %q, want %q", role, got, want)
			}
		}
	})
}

// Without it a code whose capitals are a part of its secret is guessed more quickly by who sees only its end.
func TestCodeSearchKeepsCaseSecret(t *testing.T) {
	w := &world{bootstraptest.New(t, 1, bootstraptest.CaseSensitive)}
	w.TenPercent("rides", "", "")
	w.Add("rides", "RIDE-DC28-36EK", `{}`)
	w.Add("rides", "rIdE-Ab12-99xY", `{}`)
	w.OK(w.Customers.AwaitViews(t.Context()))
	f := func(role staff.Role, text, want string) {
		t.Helper()
		person := w.Call
		person.Caller.Staff = role
		if got := w.found(person, text); got != want {
			t.Errorf("a %s finds %q by %q, want %q", role, got, text, want)
		}
	}
	f(staff.Support, "ridedc2836ek", "voucher code")
	f(staff.Support, "rIdEAb1299xY", "voucher code")
	f(staff.Support, "rideab1299xy", "")
	f(staff.Owner, "rideab1299xy", "voucher code")
}

// Without it a code is not found whose end leads nowhere.
func TestCodesAreFoundByThePatternOfTheirCampaign(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("year", "", `,"code_config":{"prefix":"NY-","pattern":"###-###","postfix":"-2-7"}`)
	w.Add("year", "NY-ABC-DEF-2-7", `{}`) // two dashes in its end, by which nobody looks
	if got := w.found(w.Call, "nyabcdef27"); got != "voucher code" {
		t.Error(got)
	}
}

func BenchmarkOverviewOfManyCampaigns(b *testing.B) {
	w := newWorld(b, 1)
	for i := range 10_000 {
		w.TenPercent(fmt.Sprint("sale-", i), `,"limits":[{"scope":"per_campaign","discount_amount":1000}]`, "")
	}
	for b.Loop() {
		w.overview(queries.OverviewQuery{Limit: 50})
	}
}

// Without it nobody can tell since when a sale stands still, or is told of an earlier pause.
func TestPausedCampaignReportsTime(t *testing.T) {
	w := newWorld(t, 1)
	w.sale("Sale", "")
	for _, on := range []bool{false, true, false} {
		w.Clock.Advance(time.Hour)
		_, err := w.Campaigns.SetCampaignEnabled(w.Context(), w.Call, "Sale", on)
		w.OK(err)
		out, _ := w.overview(queries.OverviewQuery{})
		if at := int64(out.Data[0].PausedAt); on && at != 0 || !on && at != w.Clock.UnixMilli() {
			t.Errorf("running %v, paused at %d", on, at)
		}
	}
}

// Without it three orders in the first minute say that a budget for two months ends tonight.
func TestNoForecastFromTooLittle(t *testing.T) {
	w := newWorld(t, 1)
	for _, name := range []string{"few", "many"} {
		w.sale(name, `,"limits":[{"scope":"per_campaign","discount_amount":10000}]`+w.dateIn("expiration_date", 60*aDay))
	}
	for range 4 {
		w.Redeem("few", anOrder)
		w.Redeem("many", anOrder)
	}
	w.Redeem("many", anOrder)
	f := func(name string, early bool) {
		t.Helper()
		got, _ := w.overview(queries.OverviewQuery{Search: name})
		if a := got.Data[0].Budget; a.TooEarly != early || (a.EmptyAt == 0) != early {
			t.Errorf("%s: %+v", name, a)
		}
	}
	f("many", true)
	w.Advance(aDay)
	f("many", false)
	f("few", true)
}
