package access

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestRepricingSetting(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)

	for _, step := range []struct{ body, want string }{
		{`{}`, wire.RepricingFresh},
		{`{"repricing":"as_sold"}`, wire.RepricingAsSold},
		{`{"time_zone":"UTC"}`, wire.RepricingAsSold},
		{`{"repricing":null}`, wire.RepricingFresh},
	} {
		if got := w.setProject(step.body).Repricing; got != step.want {
			t.Errorf("repricing after %s = %q, want %q", step.body, got, step.want)
		}
	}

	_, err := w.access.UpdateProject(w.Context(), w.Call, &wire.ProjectUpdate{Repricing: wire.Some("AS_SOLD")})
	w.Wants(err, wire.KeyInvalidPayload)
}
