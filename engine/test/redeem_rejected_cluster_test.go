package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// A cluster node retries a rejected checkout if its catalog was stale. These checkouts are rejected
// before they read the catalog.
func TestClusterRejectsCheckoutWithoutReadingTheCatalog(t *testing.T) {
	w := bootstraptest.NewCluster(t, 1).Lead(0)

	unauthorized := w.Call
	unauthorized.Caller.Role = ""

	checkouts := map[string]func() error{
		"redemption": func() error {
			return w.Redemption.Redeem(t.Context(), unauthorized, new(wire.RedeemRequest), new(wire.RedeemResponse))
		},
		"validation": func() error {
			return w.Redemption.Validate(t.Context(), unauthorized, new(wire.RedeemRequest), new(wire.ValidationResponse))
		},
	}

	for name, checkout := range checkouts {
		var key string
		await.Until(t, "a definite response", func() bool {
			key = bootstraptest.KeyOf(checkout())

			return key != wire.KeyUnavailable
		})

		if key != wire.KeyForbidden {
			t.Errorf("%s = %q, want %q", name, key, wire.KeyForbidden)
		}
	}
}
