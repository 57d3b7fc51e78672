package httpapi

import (
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func TestOrderKeepsItsIdentityAfterAFailedPayment(t *testing.T) {
	s := startRecommendedShop(t)

	first := s.post("/v1/redemptions", sneakerCart("o", "CREATED", "TEN"), nil, "Idempotency-Key", "payment-1")
	undone := s.post("/v1/orders/o/rollbacks", "", jsonFields{"parent_rollback.redemption": first["parent_redemption.id"]}, "Idempotency-Key", "undo")

	s.post("/v1/orders/o/rollbacks", "", jsonFields{"key": wire.KeyAlreadyRolledBack})
	s.post("/v1/orders/o/returns", returnOfCap, jsonFields{"key": wire.KeyAlreadyRolledBack})
	s.wantEvents("o", wire.EventRollbackSucceeded, 3)

	s.post("/v1/redemptions", sneakerCart("o", "PAID", "TEN"), jsonFields{"order.id": first["order.id"]}, "Idempotency-Key", "payment-2")

	// A late retry of the rollback spares the second payment.
	s.post("/v1/orders/o/rollbacks", "", jsonFields{"parent_rollback.id": undone["parent_rollback.id"]}, "Idempotency-Key", "undo")
	s.get("/v1/orders/o", jsonFields{"id": first["order.id"], "total_amount": "8100"})
	s.post("/v1/orders/"+first["order.id"]+"/returns", returnOfCap, jsonFields{"amount": "1800"})
}

func TestRedemptionShowsTheIDOfARecordedOrder(t *testing.T) {
	s := startRecommendedShop(t)

	order := s.post("/v1/orders", `{"source_id":"o","amount":12000}`, jsonFields{"status": "CREATED"})
	s.post("/v1/orders/o/returns", returnOfCap, jsonFields{"key": wire.KeyInvalidRollbackParams})
	s.post("/v1/orders/unknown/returns", returnOfCap, jsonFields{"code": "404"})

	sale := s.post("/v1/redemptions", sneakerCart("o", "PAID", "TEN"), jsonFields{"order.id": order["id"]})
	s.get("/v1/orders/o", jsonFields{"customer_id": sale["parent_redemption.customer_id"], "total_amount": "8100"})
}

func TestReversalsByOrderCoverAllRequests(t *testing.T) {
	s := startRecommendedShop(t)

	s.post("/v1/redemptions", sneakerCart("o", "CREATED", "TEN"), jsonFields{"order.total_amount": "8100"})
	s.post("/v1/redemptions", withoutPromotions(sneakerCart("o", "PAID", "CARD")), jsonFields{"order.total_amount": "5600", "paid": "true"})

	refund := s.post("/v1/orders/o/returns", returnOfCap, jsonFields{"amount": "1244"}, "Idempotency-Key", "return")

	s.post("/v1/orders/o/rollbacks", `{"amount":100}`, jsonFields{"field": "amount"})
	s.post("/v1/orders/o/rollbacks", "", jsonFields{"rollbacks.2.result": "SUCCESS"})
	s.get("/v1/vouchers/CARD", jsonFields{"gift.balance": "2500"})
	s.get("/v1/vouchers/TEN", jsonFields{"redemption.redeemed_quantity": "0"})

	// A late retry of the return refunds nothing of the next purchase.
	s.post("/v1/redemptions", sneakerCart("o", "PAID", "TEN"), jsonFields{"paid": "true"})
	s.post("/v1/orders/o/returns", returnOfCap, jsonFields{"id": refund["id"], "replayed": "true"}, "Idempotency-Key", "return")
}

func TestCashierRollsBackOnlyOwnOrders(t *testing.T) {
	n := startTeam(t, "null")

	cashier, err := n.e.Access.EnterStaff(t.Context(), engine.Call{}, auth.Visitor{}, &auth.Identity{Email: "till@shop.example", Role: staff.Till})
	if err != nil {
		t.Fatal(err)
	}
	n.sessions["cashier"] = cashier.Token

	for seller, status := range map[string]int{"olga": 403, "cashier": 200} {
		n.want(200, seller, post, "/v1/vouchers/CARD-0001/redemption", `{"order":{"source_id":"`+seller+`","items":[{"product_id":"cap","price":100,"quantity":2}]}}`)
		n.want(status, "cashier", post, "/v1/orders/"+seller+"/rollbacks", "")
	}
}
