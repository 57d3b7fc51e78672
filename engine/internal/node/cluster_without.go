package node

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// SafeToStop returns an error if stopping node would cost any group its quorum.
func (e *Node) SafeToStop(ctx context.Context, node string) error {
	s, err := e.ClusterStatus(ctx)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(s.Nodes, func(n ClusterNode) bool { return n.Name == node }) {
		return core.Missing(new(core.Call), "node", node)
	}
	return Without(&s, node, false)
}

// Without returns an error if the cluster could not accept writes without node. A removed node no
// longer counts as a voter.
func Without(s *ClusterStatus, node string, removed bool) error {
	for i := range s.Groups {
		g, l := &s.Groups[i], leftIn(s, &s.Groups[i], node, removed)
		why := ""
		switch {
		case l.current <= l.voters/2:
			why = fmt.Sprintf("Without node %s, %d of %d voters of %s would remain, but a majority is required", node, l.current, l.voters, g.Name)
			if len(l.missing) > 0 {
				why += "; not current: " + strings.Join(l.missing, ", ")
			}
		case l.room <= l.voters/2 && !(removed && l.stands):
			why = fmt.Sprintf("Without node %s, %d of %d voters of %s would have disk space, but a majority is required: all writes would be rejected with disk_full. Free space on %s",
				node, l.room, l.voters, g.Name, strings.Join(l.full, ", "))
		default:
			continue
		}
		return core.Fail(new(core.Call), wire.KeyClusterAtRisk, why)
	}
	return nil
}

// left counts a group's voters, excluding one node.
type left struct {
	voters, current, room int
	missing, full         []string // lagging voters, and current ones low on disk
	stands                bool     // writes are already rejected, so removal makes nothing worse
}

func leftIn(s *ClusterStatus, g *ClusterGroup, node string, removed bool) (l left) {
	voters, room := 0, 0 // with the node
	for _, m := range g.Members {
		if !m.Voter {
			continue
		}
		voters++
		full := slices.ContainsFunc(s.Nodes, func(n ClusterNode) bool { return n.Name == m.Node && n.DiskLow })
		if m.Current && !full {
			room++
		}
		switch {
		case m.Node == node:
		case !m.Current:
			l.missing = append(l.missing, m.Node)
		case full:
			l.current, l.full = l.current+1, append(l.full, m.Node)
		default:
			l.current, l.room = l.current+1, l.room+1
		}
	}
	l.stands = room <= voters/2
	if l.voters = voters; removed && slices.ContainsFunc(g.Members, func(m GroupReplica) bool { return m.Node == node && m.Voter }) {
		l.voters--
	}
	return l
}
