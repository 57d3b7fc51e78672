package test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Without it nobody finds in the log who gave a card of 50,000, or the cards that programs sell push everything else out.
func TestCardIssuanceIsAudited(t *testing.T) {
	w := newWorld(t, 1)
	owner := w.member("olga@shop.example", staff.Owner)
	ann, err := w.customers.PutCustomer(t.Context(), owner, &wire.Customer{SourceID: "ann"})
	w.ok(err)
	made, err := w.vouchers.CreateVoucher(t.Context(), owner, "CHEF", bootstraptest.Decode[wire.VoucherCreate](t, `{"type":"GIFT_VOUCHER","gift":{"amount":5000000,"currency":"HUF"}}`))
	w.ok(err)
	_, err = w.vouchers.CreateVoucher(t.Context(), owner, "PLAIN", bootstraptest.Decode[wire.VoucherCreate](t, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`))
	w.ok(err)
	w.shop().Create("SOLD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`) // by a program
	give := bootstraptest.Decode[wire.PublicationCreate](t, `{"customer":{"source_id":"ann"},"voucher":"CHEF"}`)
	for range 2 { // the second time she has it already
		_, err = w.publications.Publish(t.Context(), owner, give)
		w.ok(err)
	}
	camp, err := w.campaigns.CreateCampaign(t.Context(), owner, bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":700,"currency":"EUR"}}}`))
	w.ok(err)
	_, err = w.bulk.Generate(t.Context(), owner, camp.ID, 3, &wire.GenerateRequest{})
	w.ok(err)
	w.awaitJobs()
	w.clock.Set(w.clock.Now().Add(40 * time.Second))
	w.ok(w.noteAgain()) // who leads finds nothing that is missing

	told := func(event, object string) (lines []string) {
		list, err := w.access.Audit(t.Context(), owner, AuditQuery{Event: event, Resource: object, Limit: 100})
		w.ok(err)
		for _, a := range list.Data {
			line := a.By + " " + a.Event
			for _, c := range a.Changes {
				line += fmt.Sprintf(" %s=%s%s", c.Field, []byte(c.After), c.Currency)
			}
			lines = append(lines, line)
		}
		return lines
	}
	by := "olga@shop.example"
	if got, want := told("voucher", ""), []string{by + ` voucher.published balance=5000000HUF holder_id="` + ann.ID + `"`, by + " voucher.created balance=5000000HUF"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
	if got := told("voucher", made.ID); len(got) != 2 {
		t.Errorf("of the card there is %q", got)
	}
	if got, want := told("vouchers", camp.ID), []string{by + ` vouchers.created balance=2100EUR codes=3 name="Cards"`}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}
