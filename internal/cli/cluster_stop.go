package cli

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/server"
)

// warnOfUnreadyVoters names the other voters that serve no requests. They can still form a quorum, so
// they do not change the exit code.
func (c *safeToStopCmd) warnOfUnreadyVoters(ctx context.Context, a *app) {
	var status opsapi.ClusterStatus
	if err := c.call(ctx, http.MethodGet, "/cluster", nil, &status); err != nil {
		a.notef("Warning: cannot check whether the other nodes are ready: %s", server.OneLine(err.Error()))
		return
	}

	for _, n := range status.Nodes {
		if n.Name == c.Node || n.Ready || !isVoter(&status, n.Name) {
			continue
		}

		reason := cmp.Or(strings.Join(n.Reasons, "; "), "unreachable")
		a.notef("Warning: %s is not ready (%s), so it cannot take over requests from %s.", n.Name, reason, c.Node)
	}
}

// isVoter reports whether a node votes in any group.
func isVoter(status *opsapi.ClusterStatus, name string) bool {
	for _, group := range status.Groups {
		if slices.ContainsFunc(group.Members, func(m opsapi.GroupReplica) bool { return m.Node == name && m.Voter }) {
			return true
		}
	}

	return false
}
