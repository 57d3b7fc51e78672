package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// The order is marked as paid after a return. Its card is then rolled back, and another one pays.
func TestReturnAfterThePaidOrderIsPlacedAgain(t *testing.T) {
	order := orderOf("o", "4*mug@1000")

	s := newStorefront(t)
	s.Create("FIRST", `{"gift":{"amount":4000}}`)
	s.Create("SECOND", `{"gift":{"amount":3000}}`)

	first := s.sell(0, withCodes("FIRST"), order)
	s.takeBack(0, first, "mug", wire.PolicyKeep)
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)

	_, err := s.Orders.Rollback(t.Context(), s.Call, first.Redemptions[0].ID, new(wire.RollbackRequest))
	s.OK(err)

	second := s.sell(1000, withCodes("SECOND"), order)
	s.takeBack(250, second, "mug", wire.PolicyKeep)

	s.Ledger("FIRST", 4000)
	s.Ledger("SECOND", 750)
}
