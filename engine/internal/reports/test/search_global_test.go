package test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// found is what a text leads to, as "object by" each.
func (w *world) found(c core.Call, text string) string {
	w.Helper()
	list, err := w.Reports.Find(w.Context(), c, text)
	w.OK(err)
	var requested []string
	for _, f := range list.Data {
		requested = append(requested, f.Object+" "+f.By)
	}
	return strings.Join(requested, ", ")
}

// Without it a customer on the phone is asked for one thing after another, while somebody opens
// list after list; or a role is shown what its pages hide.
func TestGlobalSearch(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.TenPercent("Spring letters", "", "")
		w.Add("Spring letters", "LETTER-2K7Q", `{}`)
		w.Campaign(`{"name":"Cards","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
		w.Customer(`{"source_id":"ann","name":"Ann","email":"ann@home.example","phone":"+49 30 1234567"}`)
		w.Add("Cards", "", `{"holder_id":"ann"}`)
		r := w.Redeem("LETTER-2K7Q", `,"customer":{"source_id":"ann"},"order":{"source_id":"B-17","amount":1000}`)
		c := w.Call
		c.RequestID = "req_0123456789abc"
		_, err := w.TryAs(c, "LETTER-2K7Q", `,"customer":{"source_id":"bob"},"order":{"source_id":"B-18","amount":1000}`)
		w.Wants(err, wire.KeyQuantityExceeded)
		w.OK(w.Customers.AwaitViews(t.Context()))

		f := func(text, want string) {
			t.Helper()
			if got := w.found(w.Call, text); got != want {
				t.Errorf("%q leads to %q, want %q", text, got, want)
			}
		}
		f("letter-2k7q", "voucher code")
		f("2k7q", "voucher last_four")
		f("2k 7q", "voucher last_four")
		f("… 2-K-7-Q", "voucher last_four")
		for _, shown := range []string{"…2K7Q", "...2K7Q", "•••• 2K7Q"} {
			f(shown, "voucher last_four")
		}
		f("…", "")
		f("ann", "customer source_id, voucher customer")
		f("B-17", "order source_id")
		f(r.ID, "redemption id")
		f("LETTERS", "campaign name")
		f("létters", "campaign name")
		f("req_0123456789abc", "refusal request_id")
		f("nobody", "")
		f(" ANN@home.example ", "customer email, voucher customer")
		f("0049 30 1234567", "customer phone, voucher customer")
		_, err = w.Reports.Find(t.Context(), w.Call, "  ")
		w.Wants(err, wire.KeyInvalidPayload)

		person := w.Call
		for role, want := range map[staff.Role]string{
			staff.Support: "customer source_id, voucher customer", staff.Marketer: "", staff.Finance: "", staff.Till: "", staff.Auditor: "",
		} {
			person.Caller.Staff = role
			if got := w.found(person, "ann"); got != want {
				t.Errorf("a %s finds %q, want %q", role, got, want)
			}
		}
		person.Caller.Staff = staff.Till // needs the whole code, and not its dashes
		for text, want := range map[string]string{"letter 2k7q": "voucher code", "2K7Q": "", "LETTER": "", "ann@home.example": ""} {
			if got := w.found(person, text); got != want {
				t.Errorf("%q leads a till to %q, want %q", text, got, want)
			}
		}
	})
}

func TestSearchPrefersTheExactCampaign(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"Tea (W1-2)","display_name":"Tea","source_id":"W1-2","campaign_type":"PROMOTION"}`)
	w.Campaign(`{"name":"Renamed","source_id":"W1","campaign_type":"PROMOTION"}`)

	for i := range lists.FoundMax {
		w.Campaign(fmt.Sprintf(`{"name":"Teapot (W1-2%d)","campaign_type":"PROMOTION"}`, i))
	}

	for text, want := range map[string]string{"W1-2": "Tea (W1-2)", "w1-2": "Tea (W1-2)", "tea": "Tea (W1-2)", "W1": "Renamed"} {
		list, err := w.Reports.Find(t.Context(), w.Call, text)
		w.OK(err)

		if got := list.Data[0].Name; got != want {
			t.Errorf("first match of %q = %q, want %q", text, got, want)
		}
	}
}

// Without it the box shows a code that is gone, or hides the newest behind old ones.
func TestSearchByCodeSuffix(t *testing.T) {
	w := newWorld(t, 1)
	for i := range 12 {
		w.Create(fmt.Sprintf("SPRING%02d-SAME", i), `{"discount":{"type":"PERCENT","percent_off":10}}`)
		w.Advance(time.Millisecond)
	}
	w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Call, "SPRING11-SAME"))
	w.Create("A-SAME", `{"discount":{"type":"PERCENT","percent_off":10}}`) // half of it would be told
	w.OK(w.Customers.AwaitViews(t.Context()))
	list, err := w.Reports.Find(t.Context(), w.Call, "SAME")
	w.OK(err)
	if len(list.Data) != lists.FoundMax || list.Data[0].Code != "SPRING10-SAME" {
		t.Errorf("%+v", list.Data)
	}
}

// Without it a card in the file of a closed day leads nowhere once it is deleted, or programs read a card that is gone.
func TestAnAccountantTracesADeletedCard(t *testing.T) {
	w := newWorld(t, 1)
	ctx, page := t.Context(), queries.Page{Limit: 10}
	w.Create("ALONE-TRP9", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.Campaign(`{"name":"Cards","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Add("Cards", "AMONG-7KQM", `{}`)
	w.Create("OTHER-3HY8", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	ids := map[string]string{}
	for _, code := range []string{"ALONE-TRP9", "AMONG-7KQM", "OTHER-3HY8"} {
		list, err := w.Reports.Find(ctx, w.Call, code)
		w.OK(err)
		ids[code] = list.Data[0].ID
	}
	w.OK(w.Vouchers.DeleteVoucher(ctx, w.Forced(), "ALONE-TRP9"))
	w.OK(w.Vouchers.DeleteVoucher(ctx, w.Forced(), "OTHER-3HY8"))
	_, err := w.Campaigns.DeleteCampaign(ctx, w.Forced(), "Cards")
	w.OK(err)
	w.OK(w.Customers.AwaitViews(ctx))

	finance, till := w.Call, w.Call
	finance.Caller.Staff, till.Caller.Staff = staff.Finance, staff.Till
	f := func(c core.Call, text, want string, entries int) {
		t.Helper()
		if got := w.found(c, text); got != want {
			t.Errorf("%q leads %v to %q, want %q", text, c.Caller.Staff, got, want)
		}
		ledger, err := w.Vouchers.Transactions(ctx, c, text, page)
		if entries == 0 {
			w.Wants(err, wire.KeyNotFound)
		} else if w.OK(err); len(ledger.Data) != entries || ledger.Data[0].Details.Balance.Balance != 5000 {
			t.Errorf("the ledger of %q is %+v", text, ledger.Data)
		}
	}
	f(finance, ids["ALONE-TRP9"], "voucher id", 1)
	f(finance, ids["AMONG-7KQM"], "voucher id", 1)
	f(finance, "…TRP9", "voucher last_four", 0)
	f(finance, "ALONE-TRP9", "", 0)
	f(finance, ids["OTHER-3HY8"], "", 0)
	f(till, ids["ALONE-TRP9"], "", 0)
	f(w.Call, ids["ALONE-TRP9"], "", 0)
	life, err := w.Reports.Timeline(ctx, finance, ids["ALONE-TRP9"], page)
	if w.OK(err); life.Data[0].Type != wire.EventVoucherDeleted {
		t.Errorf("the last that happened is %s", life.Data[0].Type)
	}
}
