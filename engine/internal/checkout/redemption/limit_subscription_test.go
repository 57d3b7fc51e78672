package redemption_test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	halfOffOrder = `{"type":"PERCENT","percent_off":50}`
	threeMonths  = `{"scope":"per_customer_per_campaign","duration_in_months":3}`
)

func (s limitedSale) merge(from, into string) {
	s.t.Helper()
	_, err := s.Customers.MergeCustomers(s.t.Context(), s.Call, into, &wire.CustomerMerge{From: from})
	s.OK(err)
}

func TestDurationLimitStartsAtFirstUse(t *testing.T) {
	s := newLimitedSale(t, halfOffOrder, threeMonths)
	const twoMonths = 61 * 24 * time.Hour
	s.Declined("SALE", `,"order":{"amount":2000}`, wire.KeyMissingCustomer)
	first := s.buy(saleCart("early", 1, 2000), 1000)
	s.rollBack(s.buy(saleCart("late", 1, 2000), 1000))
	s.Advance(twoMonths)
	s.change(first, 2000, 2, 2000) // does not restart the months
	renewal := s.buy(saleCart("early", 1, 2000), 1000)
	s.buy(saleCart("late", 1, 2000), 1000)
	s.restartFromSnapshot()
	s.Advance(twoMonths)
	if e := s.Declined("SALE", saleCart("early", 1, 2000), wire.KeyVoucherExpired); e.LimitMeasure != wire.MeasureMonths {
		t.Errorf("%+v", e)
	}
	s.change(renewal, 1000, 2, 2000)
	s.buy(saleCart("late", 1, 2000), 1000)
	s.merge("early", "late")
	s.Declined("SALE", saleCart("late", 1, 2000), wire.KeyVoucherExpired)
}

func TestDurationLimitEndsAtLocalMidnight(t *testing.T) {
	s := newLimitedSale(t, halfOffOrder, threeMonths)
	_, err := s.Campaigns.UpdateCampaign(t.Context(), s.Call, "sale", &wire.CampaignUpdate{TimeZone: wire.Some("Europe/Berlin")})
	s.OK(err)
	s.Redeem("SALE", `,"customer":{"source_id":"a"},"order":{"source_id":"old","amount":2000},"past":true,"created_at":"2023-11-30T10:00:00Z"`)
	for now, want := range map[string]string{"2024-02-28T22:59:59Z": "", "2024-02-28T23:00:00Z": wire.KeyVoucherExpired} {
		_, err := s.Try("", "SALE", saleCart("a", 1, 2000)+`,"dry":true,"now":"`+now+`"`)
		if bootstraptest.KeyOf(err) != want {
			t.Errorf("at %s: %v, want %q", now, err, want)
		}
	}
}

func TestCustomerLimitCountsEachCustomerOnce(t *testing.T) {
	s := newLimitedSale(t, halfOffOrder, `{"scope":"per_campaign","customers":2}`)
	cart := func(customer string) string { return saleCart(customer, 1, 2000) }
	s.Declined("SALE", `,"order":{"amount":2000}`, wire.KeyMissingCustomer)
	first := s.buy(cart("a"), 1000)
	s.Validate("SALE", cart("a")+saleSession("a"))
	s.Validate("SALE", cart("b")+saleSession("b"))
	s.restartFromSnapshot()
	s.wantUsage(1, 1)
	s.Declined("SALE", cart("c"), wire.KeyLockedBySession)
	erased := s.buy(cart("b")+saleSession("b"), 1000)
	s.Declined("SALE", cart("c"), wire.KeyQuantityExceeded)

	s.Customer(`{"source_id":"account"}`)
	s.merge("a", "account")
	renewal := s.buy(cart("account"), 1000)
	s.change(renewal, 2000, 2, 2000)
	s.ArchiveEarly()
	s.rollBack(first)
	s.wantUsage(2, 0)
	s.rollBack(renewal)
	s.wantUsage(1, 0)

	_, err := s.Customers.DeleteCustomerPermanently(t.Context(), s.Call, "b")
	s.OK(err)
	s.change(erased, 500, 1, 1000)
	s.wantUsage(1, 0)
	s.rollBack(erased)
	s.wantUsage(0, 0)
}

func TestInvalidUnitAndSubscriptionLimits(t *testing.T) {
	w := bootstraptest.New(t, 1)
	const discount = `{"type":"DISCOUNT_VOUCHER","discount":` + halfOffOrder + `}`
	for _, c := range []struct{ voucher, limit, field string }{
		{discount, `"per_code","units":0`, "units"},
		{discount, `"per_code","units":1,"customers":1`, "customers"},
		{`{"type":"GIFT_VOUCHER","gift":{"amount":100}}`, `"per_code","units":1`, "units"},
		{discount, `"per_customer_per_code","customers":1`, "scope"},
		{discount, `"per_code","customers":1,"period":"day"`, "period"},
		{discount, `"per_campaign","duration_in_months":1`, "scope"},
		{discount, `"per_customer_per_code","duration_in_months":1201`, "duration_in_months"},
	} {
		req := bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"sale","voucher":`+c.voucher+`,"limits":[{"scope":`+c.limit+`}]}`)
		_, err := w.Campaigns.CreateCampaign(t.Context(), w.Call, req)
		if e, ok := err.(*wire.Error); !ok || e.Key != wire.KeyInvalidCampaignParams || e.Field != "limits[0]."+c.field {
			t.Errorf("%s: %v, want an error in %s", c.limit, err, c.field)
		}
	}
}
