package jobs

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestErrorMessageNamesFieldOnce(t *testing.T) {
	for _, details := range []string{"price must be a number", "must be a number"} {
		if got := Sentence(&wire.Error{Field: "price", Details: details}); got != "price must be a number" {
			t.Errorf("%q: %q", details, got)
		}
	}
}
