package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// encodingCaller encodes a response before Answered returns, as the HTTP server does.
type encodingCaller struct {
	out     wire.RedeemResponse
	encoded string
	done    chan error
}

func (*encodingCaller) BorrowsResponse() {}

func (c *encodingCaller) Answered(err error) {
	c.encoded = string(c.out.AppendJSON(nil))
	c.done <- err
}

// borrowingRequests returns requests of different shapes, so that each reuses another's memory.
func (s storefront) borrowingRequests() (requests []*wire.RedeemRequest) {
	s.promotion("shoes", percentOffItems(20, "shoe both sock"))
	s.promotion("brand", percentOffItems(30, "both"))
	s.promotion("large", amountOffOrder(500), s.minimum(20000))
	s.promotion("gift", `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`, s.minimum(50000))
	s.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000000},"redemption":{"quantity":null}}`)

	for _, lines := range []string{"3*shoe@9999 1*both@777 2*shoe@9999", "1*hat@500", "7*both@9000 1*hat@101", "1*sock@300"} {
		for _, offers := range []string{
			automatically,
			automatically + "," + withCodes("CARD", s.offer(percentOffOrder(10))),
			withCodes(s.offer(percentOffItems(5, "shoe hat sock"))),
		} {
			customer := fmt.Sprintf(`"customer":{"source_id":"ann","name":"Ann %d"}`, len(requests)/2)
			requests = append(requests, s.request(offers, customer, orderOf(s.newName(), lines)))
		}
	}

	return requests
}

func TestBorrowedValidationEqualsOwned(t *testing.T) {
	s := newStorefront(t)

	for i, req := range s.borrowingRequests() {
		var owned, borrowed wire.ValidationResponse
		s.OK(s.Redemption.Validate(s.Context(), s.Call, req, &owned))

		var got string

		s.OK(s.Redemption.ValidateBorrowed(s.Context(), s.Call, req, &borrowed, func() error {
			borrowed.AsOf = owned.AsOf
			got = string(borrowed.AppendJSON(nil))

			return nil
		}))

		if want := string(owned.AppendJSON(nil)); got != want || !owned.Valid {
			t.Fatalf("request %d: response = %s, want the valid %s", i, got, want)
		}

		listsAdjustments := strings.Count(got, `"adjustments":[`) == len(owned.Order.Items)
		if listsAdjustments != req.Options.AutomaticPromotions {
			t.Errorf("request %d: every line has adjustments = %t", i, listsAdjustments)
		}
	}
}

// A borrowed response takes its steps, tiers and customer from the request, and a replay from storage.
func TestBorrowedSaleEqualsReplay(t *testing.T) {
	s := newStorefront(t)

	for i, req := range s.borrowingRequests() {
		call, caller := s.Keyed(s.newName()), &encodingCaller{done: make(chan error, 1)}
		if later, err := s.Redemption.RedeemLater(s.Context(), call, req, &caller.out, caller); !later {
			t.Fatalf("request %d was not committed: %v", i, err)
		}

		s.OK(<-caller.done)

		var replay wire.RedeemResponse
		s.OK(s.Redemption.Redeem(s.Context(), call, req, &replay))

		if want := strings.ReplaceAll(string(replay.AppendJSON(nil)), `,"replayed":true`, ""); caller.encoded != want {
			t.Errorf("request %d: response = %s, want %s", i, caller.encoded, want)
		}

		if !strings.Contains(caller.encoded, req.Customer.Name) {
			t.Errorf("request %d: the response lacks the name %q", i, req.Customer.Name)
		}
	}
}
