package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// built is the program; `make test` builds it.
func built(t *testing.T) string {
	t.Helper()
	path, err := filepath.Abs("../../bin/scrip")
	if err == nil {
		_, err = os.Stat(path)
	}
	if err != nil {
		t.Fatalf("%v: run `make build` first", err)
	}
	return path
}

// Without this the long measurement could fail at its last step, a quarter of an
// hour after it began.
func TestScaleAsAWhole(t *testing.T) {
	r, err := measureScale(t.Context(), scaleSettings{Binary: built(t), Dir: t.TempDir(), Codes: 3000, More: 5000, Few: 1000,
		Generate: []uint64{500, 1000}, Import: 1000, Runs: 1, Duration: time.Minute, Steady: time.Minute, Requests: 500}, "make bench-scale")
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Failures) > 0 {
		t.Error(r.Failures)
	}
	for i := range r.Goals {
		if g := &r.Goals[i]; g.Missing || g.Value <= 0 {
			t.Errorf("%s, %s: %+v", g.Name, g.What, g)
		}
	}
	// Three of N9, two twice of N7, two each of N12, N8 and N10, three of N5.
	if len(r.Goals) != 3+4+2+2+2+3 {
		t.Errorf("%d goals: %+v", len(r.Goals), r.Goals)
	}
}
