package webhooks

import (
	"net/http"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/deadconn"
)

func TestDeadConnectionIsClosed(t *testing.T) {
	t.Parallel()

	transport := NewSender(nil).clientFor(&Message{}, "https").Transport
	deadconn.WantHangUp(t, transport.(*http.Transport), SendMax)
}
