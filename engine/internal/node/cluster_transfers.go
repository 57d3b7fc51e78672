package node

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// copyRateOf returns the configured transfer rate limit, or 0 if unset.
func copyRateOf(records []MemberRecord) (rate int64) {
	for _, o := range records {
		rate = max(rate, o.CopyRate)
	}
	return rate
}

func (n *Nodes) setCopyRate(ctx context.Context, bytes int64) error {
	if bytes < raftstore.CopyRateMin {
		return core.Field(new(core.Call), wire.KeyInvalidQueryParams, "bytes", fmt.Sprintf("must be at least %d per second", raftstore.CopyRateMin))
	}
	all := n.Listed()
	for i := range all {
		all[i].CopyRate = bytes
	}
	return n.Write(ctx, all...)
}

// copiesOf lists the reported transfers, using node names.
func copiesOf(records []MemberRecord, reports []report) (all []opsapi.ClusterCopy) {
	for i, o := range records {
		for _, c := range reports[i].Copies {
			all = append(all, opsapi.ClusterCopy{From: o.Name, To: nameOf(records, c.Node), What: c.What, SentBytes: c.Sent, Bytes: c.Bytes})
		}
	}
	return all
}

// comparedNodes is a node's latest replica comparison.
type comparedNodes struct {
	Groups []opsapi.GroupDigests `json:"groups"`
	opsapi.ReplicasCompared
}

// addCompared puts the newest comparison of all nodes into a status.
func addCompared(s *opsapi.ClusterStatus, records []MemberRecord, reports []report) {
	var newest *comparedNodes
	for _, r := range reports {
		if r.Compared != nil && (newest == nil || r.Compared.At.After(newest.At)) {
			newest = r.Compared
		}
	}
	if newest == nil {
		return
	}
	names := func(nodes []string) (names []string) {
		for _, node := range nodes {
			names = append(names, nameOf(records, node))
		}
		return names
	}
	for i := range s.Groups {
		g := &s.Groups[i]
		if at := slices.IndexFunc(newest.Groups, func(d opsapi.GroupDigests) bool { return d.Group == g.Name }); at >= 0 {
			d := &newest.Groups[at]
			g.Compared = &opsapi.ReplicasCompared{At: newest.At, Equal: d.Equal, Differ: names(divergentNodes(d)), NotCompared: names(d.NotCompared)}
			for _, m := range g.Members { // members added since
				if !slices.ContainsFunc(d.Nodes, func(n opsapi.NodeDigest) bool { return nameOf(records, n.Node) == m.Node }) {
					g.Compared.NotCompared = append(g.Compared.NotCompared, m.Node)
				}
			}
		}
	}
}
