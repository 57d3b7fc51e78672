package node

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// SafeToStop returns an error if stopping node would cost any group its quorum.
func (n *Node) SafeToStop(ctx context.Context, node string) error {
	s, err := n.ClusterStatus(ctx)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(s.Nodes, func(n opsapi.ClusterNode) bool { return n.Name == node }) {
		return core.Missing(new(core.Call), "node", node)
	}
	return CheckQuorumWithout(&s, node, false)
}

// CheckQuorumWithout returns an error if the cluster could not accept writes without node. A removed node no
// longer counts as a voter.
func CheckQuorumWithout(s *opsapi.ClusterStatus, node string, removed bool) error {
	for i := range s.Groups {
		g, l := &s.Groups[i], remainingIn(s, &s.Groups[i], node, removed)
		reason := ""
		switch {
		case l.current <= l.voters/2:
			reason = fmt.Sprintf("Without node %s, %d of %d voters of %s would remain, but a majority is required", node, l.current, l.voters, g.Name)
			if len(l.missing) > 0 {
				reason += "; not current: " + strings.Join(l.missing, ", ")
			}
		case l.withSpace <= l.voters/2 && !(removed && l.blocked):
			reason = fmt.Sprintf("Without node %s, %d of %d voters of %s would have disk space, but a majority is required: all writes would be rejected with disk_full. Free space on %s",
				node, l.withSpace, l.voters, g.Name, strings.Join(l.full, ", "))
		default:
			continue
		}
		return core.Fail(new(core.Call), wire.KeyClusterAtRisk, reason)
	}
	return nil
}

// remainingVoters counts a group's voters, excluding one node.
type remainingVoters struct {
	voters, current, withSpace int
	missing, full              []string // lagging voters, and current ones low on disk
	blocked                    bool     // writes are already rejected, so removal makes nothing worse
}

func remainingIn(s *opsapi.ClusterStatus, g *opsapi.ClusterGroup, node string, removed bool) (l remainingVoters) {
	voters, withSpace := 0, 0 // with the node
	for _, m := range g.Members {
		if !m.Voter {
			continue
		}
		voters++
		full := slices.ContainsFunc(s.Nodes, func(n opsapi.ClusterNode) bool { return n.Name == m.Node && n.DiskLow })
		if m.Current && !full {
			withSpace++
		}
		switch {
		case m.Node == node:
		case !m.Current:
			l.missing = append(l.missing, m.Node)
		case full:
			l.current, l.full = l.current+1, append(l.full, m.Node)
		default:
			l.current, l.withSpace = l.current+1, l.withSpace+1
		}
	}
	l.blocked = withSpace <= voters/2
	if l.voters = voters; removed && slices.ContainsFunc(g.Members, func(m opsapi.GroupReplica) bool { return m.Node == node && m.Voter }) {
		l.voters--
	}
	return l
}
