package httpapi

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a page in an operator's browser takes a node out of the cluster, or an operator's
// command does nothing.
func TestClusterOnOpsPort(t *testing.T) {
	n, fake, _ := startOps(t)
	f := func(method, path string, status int, want, body string, headers ...string) {
		t.Helper()
		fake.took()
		a := n.as("", method, path, "", headers...)
		if got := fake.took(); a.status != status || got != want || !strings.Contains(a.body, body) {
			t.Errorf("%s %s: %d %s, engine saw %q", method, path, a.status, a.body, got)
		}
	}
	f("GET", "/cluster", 200, "", `"cluster_id":"c-1"`)
	f("GET", "/cluster/safe-to-stop?node=n1", 200, "SafeToStop n1", "true")
	f("POST", "/cluster/safe-to-stop?node=n1", 405, "", "")
	f("POST", "/cluster/drain?node=n1", 200, "ChangeCluster drain n1", "drain")
	f("POST", "/cluster/replace?node=n1&new=n4", 200, "ChangeCluster replace n1 n4", "n4")
	f("POST", "/cluster/memory-budget?bytes=8GiB", 400, "", "must be a number")
	f("GET", "/cluster/drain?node=n1", 405, "", "")
	f("POST", "/cluster/drain?node=n1", 403, "", "", "Origin", "http://page")
	fake.err = reject(wire.KeyClusterAtRisk, "n2 is behind")
	f("POST", "/cluster/remove?node=n1", 409, "ChangeCluster remove n1", "n2 is behind")
	f("GET", "/cluster/safe-to-stop?node=n1", 409, "SafeToStop n1", "n2 is behind")
}
