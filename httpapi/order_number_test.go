package httpapi

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestOrderNumberIsNeverAnID(t *testing.T) {
	s := startCardShop(t)

	for name, write := range map[string]struct{ path, body string }{
		"paid":       {"/v1/redemptions", redemptionOf("ONE-OFF", "bo", orderOf("NUMBER", "PAID", mugLine))},
		"over-limit": {"/v1/redemptions", `{"sold":true,"redeemables":[{"object":"voucher","id":"GONE","given":{"amount":100}}],` + orderOf("NUMBER", "PAID", mugLine) + `}`},
		"written":    {"/v1/orders", `{"source_id":"NUMBER","status":"PAID","amount":1000}`},
	} {
		id := s.post("/v1/redemptions", redemptionOf("OTHER", "ann", orderOf(name, "", mugLine)), nil)["order.id"]
		s.get("/v1/orders/"+id, jsonFields{"source_id": name})

		for range 2 {
			s.post(write.path, strings.ReplaceAll(write.body, "NUMBER", id), jsonFields{"key": ""})
		}

		s.get("/v1/orders/"+name, jsonFields{"status": "CREATED", "total_amount": "900"})

		for _, r := range allRoutes() {
			if strings.Contains(r.path, "{orderId}") {
				path := strings.NewReplacer("{orderId}", id, "{cardNumber}", "1").Replace(r.path)
				body := map[string]string{"orders.returns": `{"items":[{"line":0}]}`, "orders.change": `{"order":{"amount":5}}`}[r.name]

				s.wantAmbiguous(r, path, body)
			}
		}

		s.post("/v1/orders", `{"id":"`+id+`"}`, jsonFields{"source_id": name})
		s.post("/v1/orders", `{"source_id":"`+id+`"}`, jsonFields{"source_id": id, "status": "PAID"})
	}
}

func (s *cardShop) wantAmbiguous(r route, path, body string) {
	s.t.Helper()

	if body == "" && r.body == bodyJSON {
		body = "{}"
	}

	if got := s.call("first", r.method, path, body); got["key"] != wire.KeyInvalidOrder {
		s.t.Errorf("%s %s: key = %q %s, want invalid_order", r.method, r.path, got["key"], got["details"])
	}
}
