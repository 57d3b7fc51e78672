package client

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/deadconn"
)

func TestDeadConnectionIsClosed(t *testing.T) {
	t.Parallel()

	deadconn.WantHangUp(t, newTransport(), 10*time.Second)
}
