package httpapi

import (
	"slices"
	"testing"
)

func TestDeprecatedEndpoints(t *testing.T) {
	t.Parallel()
	var got []string
	for _, e := range Endpoints() {
		if e.Name == "" || e.Access == "" {
			t.Errorf("incomplete endpoint: %+v", e)
		}
		got = append(got, e.Method+" "+e.Path)
	}
	if !slices.Equal(got, Operations()) {
		t.Errorf("Endpoints differs from Operations: %v", got)
	}
}
