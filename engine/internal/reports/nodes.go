package reports

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// Nodes returns each node's health and whether the cluster can do without it. It works without a
// leader.
func (svc *Service) Nodes(ctx context.Context, c core.Call) (*wire.List[wire.Node], error) {
	if err := svc.core.Allow(&c, core.RoleAdmin); err != nil {
		return nil, err
	}
	s, err := svc.node.ClusterStatus(ctx)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	out := &wire.List[wire.Node]{DataRef: wire.ListData, Data: make([]wire.Node, 0, len(s.Nodes)), Total: int64(len(s.Nodes))}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		entry := wire.Node{Name: n.Name, State: n.State, Reached: n.Reached, Ready: n.Ready, Reasons: append([]string{}, n.Reasons...), Version: n.Version, DiskFreeBytes: int64(n.DiskFreeBytes), DiskLow: n.DiskLow, Refuses: n.Refuses,
			BackupFails: n.BackupFails, Leads: slices.ContainsFunc(s.Groups, func(g opsapi.ClusterGroup) bool { return g.Leader == n.Name }), Object: "node"}
		if n.CertificateEnds != nil {
			entry.CertificateEnds = wire.Time(n.CertificateEnds.UnixMilli())
		}
		if err := node.CheckQuorumWithout(&s, n.Name, false); err != nil {
			entry.Needed = core.AsWire(&c, err).Details
		}
		out.Data = append(out.Data, entry)
	}
	return out, nil
}
