package httpapi

import (
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a message that has lost its body makes an empty order.
func TestACommandNeedsWhatItIsAbout(t *testing.T) {
	for field, cmd := range map[string]wire.Command{
		"body": {Type: wire.CommandPutOrder}, "type": {Type: "order.made"},
	} {
		if e := new(wire.Error); !errors.As(new(Server).CarryOut(t.Context(), engine.Caller{}, "k", &cmd), &e) || e.Field != field {
			t.Errorf("%+v: %+v", cmd, e)
		}
	}
}
