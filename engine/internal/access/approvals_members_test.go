package access

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
)

// The recorded request replaces one product with 25, and has them in the body of its call.
func TestCollectionRequestOfFormat7(t *testing.T) {
	recorded, ids := bootstraptest.Recorded(t, "format7-collection-request")
	w := &world{World: recorded}
	w.begin()

	shown, err := w.access.Request(t.Context(), w.Call, ids["request"])
	w.OK(err)

	if got := shown.Products; got == nil || len(got.Added) != 25 || len(got.Removed) != 1 {
		t.Errorf("products = %v, want 25 added and 1 removed", got)
	}
}
