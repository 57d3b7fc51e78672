package cli

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestSafeToStopWarnsOfUnreadyVoters(t *testing.T) {
	t.Parallel()

	for _, tc := range []struct {
		name, node string
		status     reply
		want       string
	}{
		{"another voter", "n1", done(clusterJSON), "n2 is not ready (drained)"},
		{"only the node itself and non-voters", "n2", done(clusterJSON), ""},
		{"no status", "n1", refusal(wire.KeyUnavailable), "cannot check"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			server := newFake(t, map[string]reply{
				"GET /cluster": tc.status,
				"GET /cluster/safe-to-stop?node=" + tc.node: done(`{"safe":true}`),
			})

			r := call(t, "cluster", "safe-to-stop", tc.node, "--ops", server.url)
			if r.code != exitOK {
				t.Errorf("exit code = %d, want %d", r.code, exitOK)
			}

			if !strings.Contains(r.err, tc.want) || (r.err == "") != (tc.want == "") {
				t.Errorf("stderr = %q, want %q", r.err, tc.want)
			}
		})
	}
}
