package redemption_test

import (
	"strings"
	"testing"
)

func TestOutlineHasTheTotalsOfTheLedger(t *testing.T) {
	t.Parallel()

	const gift = `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`

	for name, tc := range map[string]struct {
		discount, step string
		hasLines       bool
	}{
		"item discount":           {percentOffItems(30, "shoe"), "", false},
		"order discount":          {percentOffOrder(10), "", false},
		"no offer":                {percentOffItems(30, "boot"), "", false},
		"gift in the cart":        {`{"type":"UNIT","unit_off":1,"unit_type":"cap","effect":"ADD_MISSING_ITEMS"}`, "", false},
		"gift":                    {gift, "", true},
		"return":                  {percentOffItems(30, "shoe"), "KEEP shoe", true},
		"return without an offer": {percentOffItems(30, "boot"), "KEEP cap", true},
		"change":                  {percentOffItems(30, "shoe"), "select 2*shoe@10000", true},
		"rewritten":               {percentOffItems(30, "shoe"), `{"source_id":"o","amount":2000,"items":[]}`, true},
		"written again":           {percentOffItems(30, "shoe"), `{"source_id":"o","amount":12000}`, false},
	} {
		inTermsShop(t, name, func(s termsShop) {
			s.Product(`{"source_id":"mug","price":4000}`)
			s.promotion("offer", tc.discount)
			sale := s.sellPaid("1*shoe@10000 1*cap@2000")

			if strings.HasPrefix(tc.step, "{") {
				s.PutOrder(tc.step)
			} else if tc.step != "" {
				s.perform(sale, tc.step)
			}

			s.wantOutline(tc.hasLines)
		})
	}
}

func TestOutlineOfReportedSale(t *testing.T) {
	t.Parallel()

	five := gave("FIVE", 300, 200)

	for name, tc := range map[string]struct {
		codes    []string
		hasLines bool
	}{
		"card":            {[]string{five, "CARD" + paidBy(3000)}, false},
		"overdrawn card":  {[]string{five, "CARD" + paidBy(5000)}, true},
		"over-limit code": {[]string{five, gave("USED", 3000, 2000)}, true},
	} {
		inTermsShop(t, name, func(s termsShop) {
			newOverLimitShop(s).report(tc.codes...)
			s.wantOutline(tc.hasLines)
		})
	}
}

// wantOutline compares the outline of order "o" with its ledger.
func (s termsShop) wantOutline(wantLines bool) {
	s.Helper()

	order, err := s.Orders.ReadOrder(s.Context(), &s.Call, "o")
	s.OK(err)

	outline, err := order.Outline()
	s.OK(err)

	full, err := order.Ledger()
	s.OK(err)

	if outline.Totals() != full.Totals() || outline.Amount != full.Amount {
		s.Errorf("totals = %v of %d, want %v of %d", outline.Totals(), outline.Amount, full.Totals(), full.Amount)
	}

	if hasLines := len(outline.Lines) > 0; hasLines != wantLines {
		s.Errorf("has lines = %t, want %t", hasLines, wantLines)
	}
}
