package httpapi

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/deadconn"
)

func TestDeadConnectionToTheProviderIsClosed(t *testing.T) {
	t.Parallel()

	deadconn.WantHangUp(t, newProviderTransport(), 2*oidcTimeout)
}
