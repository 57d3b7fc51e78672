package events

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/delivery/queues"
)

func TestDryFlagBesideTheBodyInvalidatesAMessage(t *testing.T) {
	t.Parallel()

	for flag, wantInvalid := range map[string]bool{`"dry":true`: true, `"dry_run":1`: true, `"dry":false`: false} {
		m := readMessage(&queues.Received{Body: []byte(`{"id":"1","type":"order.put","body":{},` + flag + `}`)})

		if isInvalid := m.invalid != ""; isInvalid != wantInvalid {
			t.Errorf("%s: invalid = %t, want %t", flag, isInvalid, wantInvalid)
		}
	}
}
