package access

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (w *crew) audit(c core.Call, q queries.AuditQuery) (entries []string) {
	w.Helper()
	q.Limit = 100
	list, err := w.access.Audit(w.ctx, c, q)
	w.OK(err)
	for _, a := range list.Data {
		entries = append(entries, fmt.Sprintf("%s %s %s", a.ByType, a.By, a.Event))
	}
	return entries
}

// Without it nobody can say who has put money on a card, or a marketer reads what others do.
func TestAuditLog(t *testing.T) {
	w := newCrew(t)
	owner := w.owner()
	mia := w.invited(owner, "mia@shop.example", "marketer")
	key, err := w.access.CreateKey(w.ctx, w.Call, &wire.APIKeyCreate{Name: "checkout", Role: core.RoleAdmin})
	w.OK(err)
	program, ok := w.access.Authenticate([]byte(key.AppID), []byte(key.Secret))
	if !ok {
		t.Fatal("the key does not open")
	}
	_, err = w.Campaigns.CreateCampaign(w.ctx, w.as(mia), bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"spring","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`))
	w.OK(err)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	_, err = w.Vouchers.ChangeBalance(w.ctx, core.Call{Caller: program}, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](250), SourceID: "once"})
	w.OK(err)
	_, err = w.Vouchers.ChangeBalance(w.ctx, core.Call{Caller: program}, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](250), SourceID: "once"})
	w.OK(err) // a retry, and no second entry
	customer, err := w.Customers.PutCustomer(w.ctx, w.as(owner), &wire.Customer{SourceID: "ann", Email: "ann@example.com"})
	w.OK(err)

	own := func(entry string) bool { return strings.HasPrefix(entry, "staff mia@shop.example ") }
	if got := w.audit(w.as(mia), queries.AuditQuery{}); !slices.Contains(got, "staff mia@shop.example campaign.created") ||
		slices.ContainsFunc(got, func(entry string) bool { return !own(entry) }) {
		t.Errorf("a marketer sees %q", got)
	}
	if got := w.audit(w.as(owner), queries.AuditQuery{Event: "voucher"}); !slices.Equal(got, []string{"key checkout voucher.balance_changed"}) {
		t.Errorf("%q", got)
	}
	if got := w.audit(w.as(owner), queries.AuditQuery{By: "MIA", Event: "campaign.created", After: wire.Time(w.Clock.UnixMilli() + 1)}); len(got) != 0 {
		t.Errorf("%q", got)
	}
	list, err := w.access.Audit(w.ctx, w.as(owner), queries.AuditQuery{Resource: customer.ID, Limit: 1})
	w.OK(err)
	if len(list.Data) != 1 || list.Data[0].Event != "customer.updated" || len(list.Data[0].Changes) == 0 {
		t.Errorf("%+v", list.Data)
	}
	var last *catalog.Record
	for after, more := uint64(0), true; more; {
		lines, err := w.access.AuditRecords(w.ctx, after)
		w.OK(err)
		more = len(lines) > 0
		for _, line := range lines {
			r, err := catalog.ReadRecord(line)
			w.OK(err)
			w.OK(r.VerifyChain(last))
			if last, after = r, r.Seq; strings.Contains(string(line), "ann@example.com") || strings.Contains(string(line), "argon2") {
				t.Errorf("the log tells %s", line)
			}
		}
	}
}

// Without it the pages of the log repeat entries, or leave some out.
func TestPagesOfTheAuditLog(t *testing.T) {
	w := newCrew(t)
	for i := range 5 {
		w.TenPercent(fmt.Sprint("c", i), "", "")
	}
	q, names := queries.AuditQuery{Event: "campaign", Limit: 2}, []string{}
	for {
		list, err := w.access.Audit(w.ctx, w.Call, q)
		w.OK(err)
		for _, a := range list.Data {
			names = append(names, a.ResourceName)
		}
		if q.Cursor = list.NextCursor; !list.HasMore {
			break
		}
	}
	if !slices.Equal(names, []string{"c4", "c3", "c2", "c1", "c0"}) {
		t.Errorf("%q", names)
	}
}

// Without it an owner seems to have signed out herself when she changes a role, and goodwill looks like any other change of a balance.
func TestAuditEntriesShowSubjectAndReason(t *testing.T) {
	w := newCrew(t)
	owner := w.owner()
	sam := w.as(w.invited(owner, "sam@shop.example", "support"))
	session, err := w.access.StaffSession(w.ctx, sam)
	w.OK(err)
	_, err = w.access.UpdateStaff(w.ctx, w.as(owner), session.Member.ID, bootstraptest.Decode[wire.StaffMemberUpdate](t, `{"role":"finance"}`))
	w.OK(err)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	_, err = w.Vouchers.ChangeBalance(w.ctx, w.as(owner), "CARD", &wire.BalanceChange{Amount: wire.Some[int64](250), Goodwill: true, Reason: "came late"})
	w.OK(err)
	f := func(event, want string) {
		t.Helper()
		list, err := w.access.Audit(w.ctx, w.as(owner), queries.AuditQuery{Event: event, Limit: 1})
		w.OK(err)
		got := list.Data[0].ResourceName
		for _, c := range list.Data[0].Changes {
			got += fmt.Sprintf(" %s=%s", c.Field, []byte(c.After))
		}
		if got != want {
			t.Errorf("%s: %s, want %s", event, got, want)
		}
	}
	f("staff_session.deleted", "sam@shop.example")
	f("voucher.balance_changed", ` balance=750 cause="GOODWILL" reason="came late"`)
}
