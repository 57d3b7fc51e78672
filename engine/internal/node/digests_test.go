package node

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

// Without this the alert counts a node that is down, or a node that is right.
func TestDivergentNodeDetection(t *testing.T) {
	f := func(want int, equal bool, digests ...string) {
		t.Helper()
		var d opsapi.GroupDigests
		for _, digest := range digests {
			n := opsapi.NodeDigest{Digest: digest}
			if digest == "" {
				n.Error = "no answer"
			}
			d.Nodes = append(d.Nodes, n)
		}
		compareDigests(&d)
		if got := countDivergent(&d); got != want || d.Equal != equal {
			t.Errorf("%q: %d differ, equal %v, want %d and %v", digests, got, d.Equal, want, equal)
		}
		if odd := len(divergentNodes(&d)); odd < want || (odd > 0) != (want > 0) {
			t.Errorf("%q: the status names %d nodes", digests, odd)
		}
		if silent := len(slices.DeleteFunc(digests, func(digest string) bool { return digest != "" })); len(d.NotCompared) != silent {
			t.Errorf("%v were not compared, want %d", d.NotCompared, silent)
		}
	}
	f(0, true, "x", "x", "x")
	f(1, false, "y", "x", "x")
	f(1, false, "x", "y")
	f(2, false, "x", "y", "z")
	f(0, true, "x", "", "x") // one is down, and is not to be replaced for that
	f(1, false, "x", "", "y")
	f(0, false, "", "", "")
}
