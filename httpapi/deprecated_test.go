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

func TestDeprecatedOpsEngine(t *testing.T) {
	t.Parallel()
	engine := newFake()
	ops, err := NewOps(OpsConfig{Engine: engine})
	if err != nil {
		t.Fatal(err)
	}
	if ops.engine != engine {
		t.Error("the configured engine is not used")
	}
}
