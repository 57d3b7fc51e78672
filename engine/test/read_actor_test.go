package test

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// told is who did what to a code, the first first, as somebody reads it.
func (w *world) told(c Call, code string) (all []string) {
	w.t.Helper()
	list, err := w.reports.Timeline(w.t.Context(), c, code, Page{Limit: 100})
	w.ok(err)
	for _, ev := range list.Data {
		identity := "nobody"
		if ev.By != nil {
			identity = strings.TrimSpace(ev.By.Type + " " + ev.By.Name)
		}
		all = append(all, identity+": "+ev.Type)
	}
	slices.Reverse(all)
	return all
}

// Without it a dishonest colleague makes a card with money, or has a code used a thousand times, and nobody finds out
// who it was, at the latest when she has left the team.
func TestCodeChangesRecordActor(t *testing.T) {
	w := newWorld(t, 1)
	owner := w.member("olga@shop.example", staff.Owner)
	ida, sam := w.member("ida@shop.example", staff.Admin), w.member("sam@shop.example", staff.Support)
	key, err := w.access.CreateKey(t.Context(), w.c, &wire.APIKeyCreate{Name: "shop", Role: RoleUser})
	w.ok(err)
	caller, ok := w.access.Authenticate([]byte(key.AppID), []byte(key.Secret))
	if !ok {
		t.Fatal("the key does not open")
	}
	program := Call{Caller: caller}
	wants := func(c Call, code string, want ...string) {
		t.Helper()
		if got := w.told(c, code); !slices.Equal(got, want) {
			t.Errorf("%s:\nis  %q\nnot %q", code, got, want)
		}
	}

	_, err = w.vouchers.CreateVoucher(t.Context(), ida, "RICH", bootstraptest.Decode[wire.VoucherCreate](t, `{"type":"GIFT_VOUCHER","gift":{"amount":90000}}`))
	w.ok(err)
	_, err = w.vouchers.ChangeBalance(t.Context(), ida, "RICH", &wire.BalanceChange{Amount: wire.Some[int64](100)})
	w.ok(err)
	_, err = w.vouchers.CreateVoucher(t.Context(), program, "ONE", bootstraptest.Decode[wire.VoucherCreate](t, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":50}}`))
	w.ok(err)
	_, err = w.vouchers.UpdateVoucher(t.Context(), ida, "ONE", bootstraptest.Decode[wire.VoucherUpdate](t, `{"redemption":{"quantity":1000}}`))
	w.ok(err)
	_, err = w.vouchers.SetVoucherEnabled(t.Context(), ida, "ONE", false)
	w.ok(err)
	_, err = w.vouchers.SetVoucherEnabled(t.Context(), program, "ONE", true)
	w.ok(err)
	_, err = w.publications.Publish(t.Context(), ida, bootstraptest.Decode[wire.PublicationCreate](t, `{"customer":{"source_id":"ann"},"voucher":{"code":"ONE"}}`))
	w.ok(err)
	var out wire.RedeemResponse
	w.ok(w.Redeem(t.Context(), ida, bootstraptest.Decode[wire.RedeemRequest](t, `{"redeemables":[{"object":"voucher","id":"ONE"}],"customer":{"source_id":"ann"}}`), &out))
	_, err = w.orders.Rollback(t.Context(), sam, out.Redemptions[0].ID, &wire.RollbackRequest{})
	w.ok(err)

	all := []string{"key shop: voucher.created", "staff ida@shop.example: voucher.updated", "staff ida@shop.example: voucher.disabled", "key shop: voucher.enabled",
		"staff ida@shop.example: voucher.published", "staff ida@shop.example: redemption.succeeded", "staff sam@shop.example: redemption.rollback.succeeded"}
	wants(owner, "ONE", all...)
	wants(owner, "RICH", "staff ida@shop.example: voucher.created", "staff ida@shop.example: voucher.gift.transaction.created")

	// Support reads her own name, and a program none.
	unnamed := func(named string) (all2 []string) {
		for _, line := range all {
			if identity, what, _ := strings.Cut(line, ": "); identity != named {
				line = strings.Fields(identity)[0] + ": " + what
			}
			all2 = append(all2, line)
		}
		return all2
	}
	wants(sam, "ONE", unnamed("staff sam@shop.example")...)
	wants(program, "ONE", unnamed("key shop")...)

	red, err := w.orders.Redemption(t.Context(), sam, out.Redemptions[0].ID)
	w.ok(err)
	her, err := w.access.StaffSession(t.Context(), ida)
	w.ok(err)
	if got := red.Redemption.Channel.ID; got != her.Member.ID {
		t.Errorf("the redemption names %q", got)
	}

	// She leaves, the server starts anew, and what she has done is still hers.
	w.ok(w.access.DeleteStaff(t.Context(), owner, her.Member.ID))
	w.reopen()
	wants(w.c, "ONE", all...)
	wants(owner, "RICH", "staff ida@shop.example: voucher.created", "staff ida@shop.example: voucher.gift.transaction.created")
}

// Without it nobody knows who paused the sale, or who deleted a code.
func TestCampaignChangesAndDeletionsRecordActor(t *testing.T) {
	w := newWorld(t, 1)
	ctx := t.Context()
	owner, ida := w.member("olga@shop.example", staff.Owner), w.member("ida@shop.example", staff.Admin)
	w.shop().Create("GONE", `{"discount":{"type":"PERCENT","percent_off":50}}`)
	w.ok(w.vouchers.DeleteVoucher(ctx, ida, "GONE"))
	_, err := w.campaigns.CreateCampaign(ctx, ida, bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"Sale","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":5}}}`))
	w.ok(err)
	_, err = w.campaigns.UpdateCampaign(ctx, ida, "Sale", bootstraptest.Decode[wire.CampaignUpdate](t, `{"description":"of the summer"}`))
	w.ok(err)
	_, err = w.campaigns.SetCampaignEnabled(ctx, ida, "Sale", false)
	w.ok(err)
	_, err = w.campaigns.DeleteCampaign(ctx, ida, "Sale")
	w.ok(err)
	list, err := w.events.Events(ctx, owner, "", 100)
	w.ok(err)
	for _, kind := range []string{"voucher.deleted", "campaign.created", "campaign.updated", "campaign.disabled", "campaign.deleted"} {
		if !slices.ContainsFunc(list.Data, func(ev wire.Event) bool { return ev.Type == kind && ev.By != nil && ev.By.Name == "ida@shop.example" }) {
			t.Errorf("no event %s names Ida: %s", kind, jsonOf(t, list))
		}
	}
}

// Without it a thousand cards of a file, or codes that were switched on by a job, are nobody's doing; and what Scrip or
// a customer does looks like the work of a colleague.
func TestJobsRecordActor(t *testing.T) {
	w := newWorld(t, 1)
	owner := w.member("olga@shop.example", staff.Owner)
	ida := w.member("ida@shop.example", staff.Admin)
	w.shop().Create("OLD", `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`)
	_, err := w.bulk.Import(t.Context(), ida, "", FormatJSON, strings.NewReader(`[{"code":"FILE-1","type":"GIFT_VOUCHER","gift":{"amount":900}}]`))
	w.ok(err)
	w.awaitJobs()
	_, err = w.bulk.ChangeMatching(t.Context(), ida, bootstraptest.Decode[wire.MatchingChange](t, `{"all":true,"change":{"active":false}}`))
	w.ok(err)
	w.awaitJobs()
	for code, want := range map[string][]string{
		"FILE-1": {"staff ida@shop.example: campaign.vouchers.generation.completed", "staff ida@shop.example: voucher.updated"},
		"OLD":    {"program: voucher.created", "staff ida@shop.example: voucher.updated"},
	} {
		if got := w.told(owner, code); !slices.Equal(got, want) {
			t.Errorf("%s: %q", code, got)
		}
	}
	if own := core.SystemCall(1); w.core.ShardActor(&own) != core.ActorServer {
		t.Error("Scrip's own work is somebody else's")
	}
	c := Call{}
	if core.CallerState(&c.Caller).Shopper = (&core.CheckedShopper{InPortal: true}); w.core.ShardActor(&c) != core.ActorCustomer {
		t.Error("what a customer does on her page is somebody else's")
	}
}

// Without it somebody takes all codes along, or opens a customer's page, and leaves no trace.
func TestFullExportsAndAccessGrantsAreAudited(t *testing.T) {
	w := newWorld(t, 1)
	owner := w.member("olga@shop.example", staff.Owner)
	ida := w.member("ida@shop.example", staff.Admin)
	_, err := w.customers.PutCustomer(t.Context(), w.c, &wire.Customer{SourceID: "ann"})
	w.ok(err)
	w.ok(w.bulk.ExportCSV(t.Context(), ida, "", io.Discard))
	w.ok(w.bulk.ExportCSV(t.Context(), w.c, "", io.Discard))
	for _, c := range []Call{ida, w.c} { // a shop's programs ask for a link whenever she comes
		_, err = w.access.PortalLink(t.Context(), c, "ann", &wire.PortalLinkCreate{})
		w.ok(err)
		_, err = w.access.CustomerToken(t.Context(), c, "ann", &wire.CustomerTokenCreate{})
		w.ok(err)
	}
	list, err := w.access.Audit(t.Context(), owner, AuditQuery{Limit: 100})
	w.ok(err)
	got := []string{}
	for _, a := range list.Data {
		if strings.HasSuffix(a.Event, "exported") || strings.HasPrefix(a.Event, "customer.") {
			got = append(got, fmt.Sprintf("%s %s %s", a.ByType, a.By, a.Event))
		}
	}
	want := []string{"staff ida@shop.example customer.token_created", "staff ida@shop.example customer.page_link_created", "server  code_list.exported", "staff ida@shop.example code_list.exported"}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

// Without it support cannot tell a caller who has given her the goodwill, or a program learns who works in the shop.
func TestTeamMembersSeeActorOfManualAdjustments(t *testing.T) {
	w := newWorld(t, 1)
	w.member("olga@shop.example", staff.Owner)
	in, err := w.access.EnterStaff(t.Context(), Call{}, Visitor{}, &Identity{Email: "ida@shop.example", Name: "Ida", Role: staff.Admin})
	w.ok(err)
	ida, _ := w.access.StaffCaller([]byte(in.Token))
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100}}`)
	_, err = w.vouchers.ChangeBalance(t.Context(), Call{Caller: ida}, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](100)})
	w.ok(err)
	f := func(c Call, called, address string) {
		t.Helper()
		list, err := w.vouchers.Transactions(t.Context(), c, "CARD", Page{Limit: 1})
		w.ok(err)
		if by := list.Data[0].By; by.DisplayName != called || by.Name != address {
			t.Errorf("%+v, want %q and %q", by, called, address)
		}
	}
	f(w.member("sam@shop.example", staff.Support), "Ida", "")
	f(w.c, "", "ida@shop.example")
}
