package httpapi

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestRefundsOfTheTeamAreAuditedOnce(t *testing.T) {
	for name, c := range map[string]struct{ action, body, event, field, amount string }{
		"return":       {"returns", returnOfShirt, "order.returned", "refund_amount", "1800"},
		"goodwill":     {"returns", `{"amount":500}`, "order.refunded", "refund_amount", "500"},
		"smaller cart": {"changes", `{"returned_items":[{"line":0}]}`, "order.changed", "refund_amount", "5400"},
		"larger cart": {"changes", `{"returned_items":[{"line":0}],"order":{"items":[{"product_id":"coat","price":7000}]}}`,
			"order.changed", "due_amount", "900"},
		"cancellation": {"cancellation", `{}`, "order.canceled", "refund_amount", "9000"},
		"rollback":     {"rollbacks", `{}`, "order.rolled_back", "refund_amount", "9000"},
	} {
		t.Run(name, func(t *testing.T) {
			s := startRecommendedShop(t)
			order := s.pay(false, "TEN")["order.id"]

			for range 2 {
				s.want(200, "olga", post, "/v1/orders/o/"+c.action, c.body, "Idempotency-Key", "once")
			}

			s.has(s.call("olga", get, "/staff/v1/audit?event=order", ""), jsonFields{
				"total": "1", "data.0.event": c.event, "data.0.resource_id": order, "data.0.resource_name": "o", "data.0.by_type": wire.AuditByStaff,
				"data.0.changes.0.field": c.field, "data.0.changes.0.after": c.amount, "data.0.changes.0.currency": "USD", "data.0.changes.1.field": "",
			})
		})
	}
}

func TestPreviewsAndRefundsOfKeysAreNotAudited(t *testing.T) {
	s := startRecommendedShop(t)
	s.pay(false, "TEN")

	s.want(200, "olga", post, "/v1/orders/o/returns", `{"dry":true,"items":[{"line":0}]}`)
	s.want(200, "olga", post, "/v1/orders/o/changes", `{"dry":true,"returned_items":[{"line":0}]}`)
	s.refunds(returnOfShirt, 1800)
	s.cancels(jsonFields{"refund_amount": "7200"})

	s.has(s.call("olga", get, "/staff/v1/audit?event=order", ""), jsonFields{"total": "0"})
}

func TestCashiersRefundsAreEventsOnly(t *testing.T) {
	s := startStore(t)
	order := s.ringUp(redeemTen)

	s.want(200, "tina", post, "/v1/orders/"+order+"/returns", returnOfShirt)
	s.has(s.call("olga", get, "/v1/redemptions?with_rollbacks=true", ""), jsonFields{"redemptions.0.channel.channel_id": s.ids["tina"]})

	s.want(200, "tina", post, "/v1/orders/"+order+"/changes", `{"returned_items":[{"line":0}]}`)
	s.has(s.call("olga", get, "/v1/redemptions", ""), jsonFields{"redemptions.0.channel.channel_id": s.ids["tina"]})

	s.has(s.call("olga", get, "/staff/v1/audit?event=order", ""), jsonFields{"total": "0"})
}
