package httpapi

import (
	"errors"
	"net/http"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a message that has lost its body makes an empty order.
func TestCommandRequiresTarget(t *testing.T) {
	for field, cmd := range map[string]wire.Command{
		"body": {Type: wire.CommandPutOrder}, "type": {Type: "order.made"},
	} {
		if e := new(wire.Error); !errors.As(new(Server).CarryOut(t.Context(), engine.Caller{}, "k", &cmd), &e) || e.Field != field {
			t.Errorf("%+v: %+v", cmd, e)
		}
	}
}

// Without it who asks for a part in the address gives all of a redemption back.
func TestRollbackAmountInQueryIsRejected(t *testing.T) {
	n := start(t, Limits{})
	n.wantError(n.as(engine.RoleAdmin, http.MethodPost, "/v1/redemptions/r_1/rollback?amount=700", ""), 400, wire.KeyInvalidRollbackParams)
}
