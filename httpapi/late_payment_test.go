package httpapi

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// quoteLate quotes lines with the code ONE-OFF, then ends the reservation and edits the code. It returns
// the request that sends the quote back.
func (s *cardShop) quoteLate(lines ...string) string {
	s.t.Helper()

	cart := func(status string) string {
		return withFields(redemptionOf("ONE-OFF", "ann", orderOf("o", status, lines...)), `"options":{"automatic_promotions":true},`+payingSession)
	}

	var quote struct{ Order json.RawMessage }
	if err := json.Unmarshal([]byte(s.want(200, "SHOP", post, "/v1/validations", cart(""))), &quote); err != nil {
		s.t.Fatal(err)
	}

	s.want(200, "SHOP", del, "/v1/sessions/cart", "")
	s.admin(put, "/v1/vouchers/ONE-OFF", `{"discount":{"type":"AMOUNT","amount_off":1}}`)

	return withFields(cart("PAID"), `"sold":true,"quote":`+string(quote.Order))
}

func TestLatePaymentKeepsTheDailyCardLimit(t *testing.T) {
	s := startCardShop(t, "2027-01")
	payment := s.quoteLate(mugLine, cardLine)

	s.admin(put, "/v1/project", `{"card_sales_a_day":100}`)
	s.post("/v1/redemptions", payment, jsonFields{"key": wire.KeyForbidden})
	s.get("/v1/orders/o", jsonFields{"code": "404"})

	s.admin(put, "/v1/project", `{"card_sales_a_day":50000}`)
	s.post("/v1/redemptions", payment, jsonFields{"paid": "true", "order.total_amount": "50900"})
}

func TestLatePaymentOfTheLargestCart(t *testing.T) {
	s := startCardShop(t, "2027-01")

	line := fmt.Sprintf(`{"source_id":"mug","price":1000,"quantity":1,"metadata":{"text":"%0300d"}}`, 0)

	payment := s.quoteLate(slices.Repeat([]string{line}, wire.OrderItemsMax)...)
	if len(payment) <= coupon.BodyBytesMax {
		t.Fatalf("body = %d bytes, want more than %d", len(payment), coupon.BodyBytesMax)
	}

	s.want(413, "CHECKOUT", post, "/v1/redemptions", payment)
	s.post("/v1/redemptions", payment, jsonFields{"paid": "true", "order.total_amount": "499900"})
}
