package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// newTieShop returns a shop with two products, whose generated IDs sort opposite to their source IDs.
func newTieShop(t *testing.T) (s termsShop, first, second string) {
	s = termsShop{newStorefront(t)}

	var previousID string

	for i := range 100 {
		first, second = second, fmt.Sprintf("p%02d", i)

		id := s.Product(`{"source_id":"` + second + `"}`).ID
		if id < previousID {
			return s, first, second
		}

		previousID = id
	}

	t.Fatal("the generated IDs are sorted")

	return s, "", ""
}

const halfOffOneUnit = `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1}`

func TestTiesFollowSourceIDs(t *testing.T) {
	t.Parallel()

	s, first, second := newTieShop(t)

	for name, tc := range map[string]struct {
		discount string
		quantity int
		saving   int64
	}{
		"cheapest":  {halfOffOneUnit, 1, 1000},
		"remainder": {amountOffOrder(1), 1, 1},
		"bundle":    {strings.Replace(bundlePrice(2, 3000, first+" "+second), "{", `{"aggregated_quantity_limit":2,`, 1), 2, 1000},
		"capped groups": {
			strings.Replace(cheapestFreeOf(2), "{", `{"same":"PRODUCT","aggregated_amount_limit":2000,`, 1), 2, 2000,
		},
	} {
		lines := fmt.Sprintf("%[1]d*%[2]s@2000 %[1]d*%[3]s@2000", tc.quantity, second, first)
		sale := s.sell(int64(tc.quantity)*4000-tc.saving, withCodes(s.offer(tc.discount)), orderOf(name, lines))

		if got := sale.Order.Items[1].TotalAppliedDiscountAmount.Value; got != tc.saving {
			t.Errorf("%s: discount on the first source ID = %d, want %d", name, got, tc.saving)
		}
	}
}

func TestSaleKeepsItsTies(t *testing.T) {
	s, first, second := newTieShop(t)
	code, lines := withCodes(s.offer(halfOffOneUnit)), "1*"+first+"@2000 1*"+second+"@2000 1*coat@5000"

	changed := s.sell(8000, code, orderOf("o", lines))
	returned := s.sell(8000, code, orderOf("returned", lines))
	s.price(8000, code, orderOf("quoted", lines), `"session":{"type":"LOCK","key":"cart","paying":true}`)

	s.wantTiesKept(code, lines, first, 1000, changed, returned)
}

// wantTiesKept pays the quoted order and changes order "o". It then returns the coat and the first product
// from that order and the given sales.
func (s termsShop) wantTiesKept(code, lines, first string, refundOfFirst int64, sales ...*wire.RedeemResponse) {
	s.Helper()

	quoted := s.sell(8000, code, orderOf("quoted", lines), `"session":{"type":"LOCK","key":"cart"}`)

	// The change has to find the source IDs in the terms of the sale.
	s.OK(s.Campaigns.DeleteProduct(s.Context(), s.Call, first))
	s.wantDue(0, orderOf("o", lines))

	for _, sale := range append(sales, quoted) {
		s.takeBack(5000, sale, "coat", wire.PolicyRecompute)
		s.takeBack(refundOfFirst, sale, first, wire.PolicyKeep)
	}
}
