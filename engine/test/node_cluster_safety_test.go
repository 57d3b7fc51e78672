package test

import (
	"context"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

func TestReplaceKeepsTheNumberOfVoters(t *testing.T) {
	l := newLostDisk(t)
	rejects := func(old, by string) {
		t.Helper()
		l.until(l.ctx, "a leader's decision", func(*ClusterStatus) bool {
			err := l.node.ChangeCluster(l.ctx, ClusterChange{Do: ClusterReplace, Node: old, New: by})
			if err == nil {
				t.Fatalf("replace %s %s succeeded", old, by)
			}
			return core.IsKey(err, wire.KeyClusterAtRisk)
		})
	}
	rejects("c", "b")

	// In a healthy cluster, a new node votes before the operator names it as a replacement.
	d := newWorldOn(t, vfs.NewMem(), 0, clustered("d", addresses(t, 1)[0], l.at[0]))
	l.until(l.ctx, "d replaces c", func(s *ClusterStatus) bool {
		return nodeNamed(s, "d").State == NodeMember && l.node.ChangeCluster(l.ctx, ClusterChange{Do: ClusterReplace, Node: "c", New: "d"}) == nil
	})
	rejects("b", "a")
	l.whole()

	l.ok(d.Close())
	rejects("b", "a")
}

func TestDigestsReportAMissingQuorum(t *testing.T) {
	at := addresses(t, 2)
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	b := newWorldOn(t, vfs.NewMem(), 0, clustered("b", at[1], at[0]))
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()

	a.until(ctx, "b votes", func(s *ClusterStatus) bool { return nodeNamed(s, "b").State == NodeMember })
	a.ok(b.Close())
	a.until(ctx, "no leader", func(s *ClusterStatus) bool { return s.Groups[0].Leader == "" })

	cancel() // skips the wait for an election
	if _, err := a.node.Digests(ctx); err == nil || !strings.Contains(err.Error(), "no quorum") || !strings.HasSuffix(err.Error(), " b") {
		t.Errorf("error = %v, want no quorum without b", err)
	}
}
