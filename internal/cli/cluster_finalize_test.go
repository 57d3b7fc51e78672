package cli

import (
	"fmt"
	"strings"
	"testing"
)

func TestClusterCommandsReportWhenNothingChanged(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		command          string
		supports, active int
		code             int
		want             string
	}{
		{"finalize", 4, 3, exitOK, "Finalized"},
		{"finalize", 4, 4, exitOK, "Nothing changed"},
		{"finalize", 3, 3, exitFailure, "n2"},
		{"replace n0 n1", 4, 4, exitOK, "Nothing changed"},
	} {
		server := newFake(t, map[string]reply{
			"GET /cluster": done(fmt.Sprintf(`{"nodes":[{"name":"n1","id":"n1-0","state":"member","reached":true,"supported_version":4},
				{"name":"n2","id":"n2-0","reached":true,"supported_version":%d}],"groups":[{"active_version":%d}]}`, tc.supports, tc.active)),
			"POST /cluster/finalize":               done(`{}`),
			"POST /cluster/replace?new=n1&node=n0": done(`{}`),
		})
		r := call(t, strings.Fields("cluster "+tc.command+" --ops "+server.url)...)
		if r.code != tc.code || !strings.Contains(r.err, tc.want) {
			t.Errorf("%+v: %v", tc, r)
		}
	}
}
