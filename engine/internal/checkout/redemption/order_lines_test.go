package redemption_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// writeLines stores order o with lines as for orderOf.
func (s storefront) writeLines(status, lines string) {
	s.Helper()
	s.PutOrder(strings.Replace(orderOf("o", lines), `"order":{`, `{"status":"`+status+`",`, 1))
}

// returnItem returns units of one of order o's items by its line, and checks the refund.
func (s storefront) returnItem(want int64, sale *wire.RedeemResponse, item int, units int64) {
	s.Helper()

	req := &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: s.order("o").Items[item].Line, Quantity: wire.Some(units)}}}
	out, err := s.Orders.Return(s.Context(), s.Keyed(s.newName()), sale.Redemptions[0].ID, req)
	s.OK(err)

	if out.Amount != want {
		s.Errorf("refund for item %d = %d, want %d", item, out.Amount, want)
	}
}

// wantLines checks the product, line and returned quantity of each item of order o.
func (s storefront) wantLines(want string) {
	s.Helper()

	var items []string
	for _, it := range s.order("o").Items {
		items = append(items, fmt.Sprintf("%s:%d:%d", it.SourceID, it.Line.Or(-1), it.ReturnedQuantity.Value))
	}

	if got := strings.Join(items, " "); got != want {
		s.Errorf("items = %s, want %s", got, want)
	}
}

// wantNothingDue previews an empty change of order o, and one that sends its items back.
func (s storefront) wantNothingDue() {
	s.Helper()

	items, err := json.Marshal(s.order("o").Items)
	s.OK(err)

	for _, order := range []string{`"order":{}`, fmt.Sprintf(`"order":{"items":%s}`, items)} {
		out, err := s.changeOrder("o", `"dry":true`, order)
		s.OK(err)

		if out.DifferenceDue.Value != 0 {
			s.Errorf("due for %s = %d, want 0", order, out.DifferenceDue.Value)
		}
	}
}

func TestReturnedUnitsStayOnTheirLines(t *testing.T) {
	const (
		separate = "1*shirt@4000 1*shirt@4000 1*cap@1000"
		together = "2*shirt@4000 1*cap@1000"
	)

	for name, tc := range map[string]struct {
		stored, sold, paid string
		items              []int
		units, refund      int64 // for each of items
		want               string
	}{
		"distinct products":       {"", "1*m@4000 1*l@4000 1*cap@1000", "", []int{0, 1}, 1, 3200, "m:0:1 l:1:1 cap:2:0"},
		"second of equal lines":   {"", separate, "", []int{1}, 1, 3200, "shirt:0:0 shirt:1:1 cap:2:0"},
		"both equal lines":        {"", separate, "", []int{0, 1}, 1, 3200, "shirt:0:1 shirt:1:1 cap:2:0"},
		"swapped before checkout": {"2*blouse@4000 1*cap@1000", together, "", []int{0}, 2, 6400, "shirt:0:2 cap:1:0"},
		"split at payment":        {"", together, separate, []int{0, 1}, 1, 3200, "shirt:0:1 shirt:0:1 cap:1:0"},
		"merged at payment":       {"", separate, together, []int{0}, 2, 6400, "shirt:0:2 cap:2:0"},
		"reordered at payment":    {"", "1*art@7000 1*art@2000", "1*art@2000 1*art@7000", []int{0}, 1, 1600, "art:1:1 art:0:0"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			if tc.stored != "" {
				s.writeLines(wire.OrderCreated, tc.stored)
			}

			sale := s.sell(7200, withCodes(s.offer(percentOffOrder(20))), orderOf("o", tc.sold))

			if tc.paid == "" {
				s.PutOrder(`{"source_id":"o","status":"PAID"}`)
			} else {
				s.writeLines(wire.OrderPaid, tc.paid)
			}

			for _, item := range tc.items {
				s.returnItem(tc.refund, sale, item, tc.units)
			}

			s.wantLines(tc.want)
			s.wantNothingDue()
		})
	}
}

// Returns refer to the first request, which the customer paid for, although it is rolled back.
func TestLinesFollowThePaidRequest(t *testing.T) {
	s := newStorefront(t)
	s.Create("CARD", `{"gift":{"amount":3200}}`)

	first := s.sell(6400, withCodes(s.offer(percentOffOrder(20))), orderOf("o", "1*coat@6000 1*cap@2000"))
	second := s.sell(3200, withCodes("CARD"), orderOf("o", "1*cap@2000 1*coat@6000"))
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)
	s.rollBack(first)

	s.returnItem(800, second, 0, 1)
	s.wantLines("cap:1:1 coat:0:0")
}

func TestRequestsIgnoreAnEchoedLine(t *testing.T) {
	s := newStorefront(t)
	codes, order := withCodes(s.offer(percentOffOrder(20))), orderOf("o", "1*cap@1000")

	var first, retry wire.RedeemResponse
	s.OK(s.Redemption.Redeem(t.Context(), s.Keyed("k"), s.request(codes, strings.Replace(order, `"price"`, `"line":7,"price"`, 1)), &first))
	s.OK(s.Redemption.Redeem(t.Context(), s.Keyed("k"), s.request(codes, order), &retry))

	if got, want := retry.Redemptions[0].ID, first.Redemptions[0].ID; got != want {
		t.Errorf("retry = %s, want %s", got, want)
	}
	s.wantLines("cap:0:0")
}

func TestCardAfterTheOnlyCardIsRolledBack(t *testing.T) {
	for name, tc := range map[string]struct {
		isStored, hasReturn bool
		want                int64
	}{
		"redeemed only":  {want: 6000},
		"stored":         {isStored: true, want: 6000},
		"after a return": {hasReturn: true, want: 1000},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.Create("FIRST", `{"gift":{"amount":4000}}`)
			s.Create("SECOND", `{"gift":{"amount":4000}}`)

			if tc.isStored {
				s.writeLines(wire.OrderCreated, "2*pot@5000")
			}

			first := s.sell(6000, withCodes("FIRST"), orderOf("o", "2*pot@5000"))
			if tc.hasReturn {
				s.takeBack(3000, first, "pot", wire.PolicyKeep)
			}
			s.rollBack(first)

			s.sell(tc.want, withCodes("SECOND"), `"order":{"source_id":"o"}`)
			s.Ledger("SECOND", 0)
		})
	}
}

// The gift shares the line of the purchased caps, so its return refunds a third of their tax.
func TestTaxRefundedWithAGiftIsNotChargedAgain(t *testing.T) {
	for _, isWritten := range []bool{false, true} {
		t.Run(fmt.Sprint("written=", isWritten), func(t *testing.T) {
			s := newStorefront(t)
			s.Product(`{"source_id":"cap","name":"Cap","price":1000}`)

			gift := s.offer(`{"type":"UNIT","unit_off":1,"unit_type":"cap","effect":"ADD_NEW_ITEMS"}`)
			sale := s.sell(2378, withCodes(gift),
				`"order":{"source_id":"o","amount":2378,"items":[{"source_id":"cap","quantity":2,"price":1000,"exclusive_tax_amount":378}]}`)

			if isWritten {
				s.PutOrder(`{"source_id":"o","status":"PAID"}`)
			}

			s.takeBack(126, sale, "cap", wire.PolicyRecompute)
			s.wantNothingDue()
		})
	}
}
