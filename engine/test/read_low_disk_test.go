package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// Without it clients ask a server with a full disk for a list until their time is up, and are told of a deadline:
// they go on for 30 s, unless the server says that it takes longer.
func TestListReportsLackOfSpace(t *testing.T) {
	e := domain.ViewError(new(Call), fmt.Errorf("a list: %w", views.ErrNoRoom))
	if e.Key != wire.KeyUnavailable || !strings.Contains(e.Details, "disk") || e.RetryAfter < 30 {
		t.Errorf("%+v", e)
	}
}
