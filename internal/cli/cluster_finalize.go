package cli

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

func (c *finalizeCmd) Run(a *app) error {
	ctx, cancel := context.WithTimeout(a.ctx, opsTimeout)
	defer cancel()
	var before, after opsapi.ClusterStatus
	if err := c.call(ctx, http.MethodGet, "/cluster", nil, &before); err != nil {
		return err
	}
	if err := c.call(ctx, http.MethodPost, "/cluster/"+opsapi.ClusterFinalize, nil, new(opsapi.ClusterChange)); err != nil {
		return err
	}
	if err := c.call(ctx, http.MethodGet, "/cluster", nil, &after); err != nil {
		return err
	}
	newest, outdated := newestFormat(&after)
	switch {
	case len(outdated) > 0: // a leader that runs v1.2.0 or older reports success regardless
		return fmt.Errorf("format %d was not enabled: upgrade %s, then finalize again", newest, strings.Join(outdated, ", "))
	case slices.ContainsFunc(before.Groups, func(g opsapi.ClusterGroup) bool { return g.ActiveVersion < newest }):
		a.notef("Finalized: the cluster now uses format %d.", newest)
	default:
		a.notef("Nothing changed: the cluster already uses format %d, the newest that its nodes support.", newest)
	}
	return a.show(after, func(t *table) { showCluster(t, &after) })
}

// newestFormat returns the newest format that any node supports, and the nodes that lack it.
func newestFormat(s *opsapi.ClusterStatus) (newest uint32, outdated []string) {
	for _, n := range s.Nodes {
		newest = max(newest, n.Supports)
	}
	for _, n := range s.Nodes {
		if n.Reached && n.Supports < newest {
			outdated = append(outdated, n.Name)
		}
	}
	return newest, outdated
}
