package httpapi

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// cardCheckout returns a request for a mug and a card of 500.00, under a session with the order's number.
func cardCheckout(number, status string) string {
	return withFields(redemptionOf("ONE-OFF", "ann", orderOf(number, status, mugLine, cardLine)), `"session":{"key":"`+number+`","paying":true}`)
}

func TestQuoteHoldsTheDailyCardLimit(t *testing.T) {
	valid, forbidden := jsonFields{"valid": "true"}, jsonFields{"key": wire.KeyForbidden}

	for name, end := range map[string]func(s *cardShop){
		"released": func(s *cardShop) { s.want(200, "SHOP", del, "/v1/sessions/first", "") },
		"card removed": func(s *cardShop) {
			s.post("/v1/validations", withFields(redemptionOf("ONE-OFF", "ann", orderOf("first", "", mugLine)), `"session":{"key":"first","paying":true}`), valid)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := startCardShop(t)
			s.admin(put, "/v1/project", `{"card_sales_a_day":50000}`)

			for range 2 {
				s.post("/v1/validations", cardCheckout("first", ""), valid)
			}

			s.post("/v1/validations", cardCheckout("second", ""), forbidden)
			s.post("/v1/orders", `{"source_id":"unquoted","status":"PAID","items":[`+cardLine+`]}`, forbidden)

			end(s)

			s.post("/v1/validations", cardCheckout("second", ""), valid)
			s.admin(put, "/v1/project", `{"card_sales_a_day":100}`)

			for range 2 {
				s.post("/v1/redemptions", cardCheckout("second", "PAID"), jsonFields{"paid": "true"})
			}

			s.admin(put, "/v1/project", `{"card_sales_a_day":100000}`)
			s.post("/v1/validations", cardCheckout("third", ""), valid)
			s.post("/v1/validations", cardCheckout("fourth", ""), forbidden)
		})
	}
}

func TestHoldLastsUntilTheCapture(t *testing.T) {
	s := startCardShop(t)
	s.admin(put, "/v1/project", `{"card_sales_a_day":50000}`)

	s.post("/v1/validations", cardCheckout("first", ""), jsonFields{"valid": "true"})
	s.post("/v1/redemptions", cardCheckout("first", ""), jsonFields{"key": ""})
	s.post("/v1/validations", cardCheckout("second", ""), jsonFields{"key": wire.KeyForbidden})

	s.has(s.call("SHOP", put, "/v1/orders/first", `{"status":"PAID"}`), jsonFields{"status": "PAID"})
}

func TestConcurrentQuotesShareTheDailyCardLimit(t *testing.T) {
	s := startCardShop(t)
	s.admin(put, "/v1/project", `{"card_sales_a_day":100000}`)

	var (
		checkouts sync.WaitGroup
		quoted    atomic.Int32
	)

	for i := range 8 {
		checkouts.Go(func() {
			number := fmt.Sprint("o", i)

			if s.call("SHOP", post, "/v1/validations", cardCheckout(number, ""))["valid"] == "true" {
				quoted.Add(1)
				s.post("/v1/redemptions", cardCheckout(number, "PAID"), jsonFields{"paid": "true"})
			}
		})
	}
	checkouts.Wait()

	if got := quoted.Load(); got != 2 {
		t.Errorf("valid quotes = %d, want 2", got)
	}
}
