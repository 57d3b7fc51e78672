package core

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

func TestFailedReadIsTemporary(t *testing.T) {
	for _, cause := range []error{views.ErrNotReady, archive.ErrUnavailable} {
		for hasCommand, want := range map[bool]string{false: wire.KeyUnavailable, true: wire.KeyOutcomeUnknown} {
			var c Call
			c.Caller.state.HasCommand = hasCommand

			if got := AsWire(&c, fmt.Errorf("read an order: %w", cause)).Key; got != want {
				t.Errorf("key of %q with a command %t = %s, want %s", cause, hasCommand, got, want)
			}
		}
	}
}
