package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// report is a node's self-reported status.
type report struct {
	Version       string        `json:"version"`
	Supports      uint32        `json:"supports"`
	Ready         bool          `json:"ready"`
	Reasons       []string      `json:"reasons,omitempty"`
	DiskFreeBytes uint64        `json:"disk_free_bytes"`
	DiskLow       bool          `json:"disk_low,omitempty"` // not sent by v1.3.0 and earlier
	Refuses       string        `json:"refuses,omitempty"`
	BackupFails   bool          `json:"backup_fails,omitempty"`
	Groups        []groupReport `json:"groups"`
	// CertificateEnds is the cluster certificate's expiry.
	CertificateEnds *time.Time `json:"certificate_ends,omitempty"`
	// Lacks is the reason the node should not vote.
	Lacks string `json:"lacks,omitempty"`
	// CopiesArchive means that the node may not vote yet.
	CopiesArchive bool `json:"copies_archive,omitempty"`
	// MissingBytes is that of ArchiveStatus.
	MissingBytes int64 `json:"missing_bytes,omitempty"`
	// Copies lists outbound transfers, and Compared is the latest replica comparison.
	Copies   []raftstore.Copying `json:"copies,omitempty"`
	Compared *comparedNodes      `json:"compared,omitempty"`
	// Trouble (by node ID) and Waiting are reported by leaders.
	Trouble map[string]string    `json:"trouble,omitempty"`
	Waiting []opsapi.WaitingNode `json:"waiting,omitempty"`
}

type groupReport struct {
	Name          string             `json:"name"`
	Leads         bool               `json:"leads"`
	Term          uint64             `json:"term"`
	Commit        uint64             `json:"commit"`
	Applied       uint64             `json:"applied"`
	ActiveVersion uint32             `json:"active_version"`
	Members       []raftstore.Member `json:"members"`
}

const (
	reportTimeout = 2 * time.Second
	// replicaLagMax is the lag, in entries, that still counts as current.
	replicaLagMax = 64
)

// report handles the status RPC.
func (n *Node) report(context.Context, string, []byte) ([]byte, error) {
	r := report{Version: n.Settings.Version, Supports: n.Settings.Supports, DiskFreeBytes: n.Disk.Free.Load(), Lacks: n.memoryShortfall(n.MemoryBudget())}
	r.Ready, r.Reasons = n.Ready()
	r.DiskLow, r.CopiesArchive = n.Disk.Low.Load(), !n.remote.isComplete()
	r.MissingBytes = n.ArchiveStatus().MissingBytes
	r.Refuses, r.BackupFails = n.capacityRejection(), n.BackupState.failing()
	for _, g := range n.Groups() {
		s := g.Status()
		r.Groups = append(r.Groups, groupReport{Name: s.Name, Leads: s.Ready, Term: s.Term, Commit: s.CommitIndex, Applied: s.Applied,
			ActiveVersion: s.ActiveVersion, Members: g.Members().All})
	}
	r.Trouble, r.Waiting = n.Nodes.problems()
	r.Copies, r.Compared = n.Host.Copies(), n.compared.Load()
	if n.Settings.Cluster != nil {
		if end, ok := n.Nodes.listener.CertificateEnd(); ok {
			r.CertificateEnds = &end
		}
	}
	return json.Marshal(r)
}

// notReadyReasons returns membership-related reasons why this node is not ready.
func (n *Nodes) notReadyReasons() []string {
	if n == nil {
		return nil
	}
	for _, o := range n.Listed() {
		switch {
		case o.Node != n.node.Host.NodeID() || o.State == "":
		case o.State == memberGone:
			return []string{"it was unavailable and is waiting to rejoin the cluster"}
		case o.State == memberDrained:
			return []string{"drained: scrip cluster join " + o.Name + " returns it to service"}
		default:
			return []string{removedReason}
		}
	}
	return nil
}

func (n *Node) reportOf(ctx context.Context, node string) (r report, err error) {
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	response, err := n.Host.Ask(ctx, node, core.RPCReport, nil)
	if err == nil {
		err = json.Unmarshal(response, &r)
	}
	return r, err
}

// ClusterStatus queries all nodes. Reached is false for those that do not respond.
func (e *Node) ClusterStatus(ctx context.Context) (opsapi.ClusterStatus, error) {
	records := e.Nodes.present()
	if e.Nodes.isRemoved() { // the local list is stale
		records = slices.DeleteFunc(records, func(o MemberRecord) bool { return o.Node == e.Host.NodeID() })
	}
	if len(records) == 0 || e.Nodes.areFormer(records) {
		records = []MemberRecord{e.selfRecord()}
	}
	reports, errs := make([]report, len(records)), make([]error, len(records))
	done := make(chan struct{})
	for i, o := range records {
		go func() {
			reports[i], errs[i] = e.reportOf(ctx, o.Node)
			done <- struct{}{}
		}()
	}
	for range records {
		<-done
	}
	s := opsapi.ClusterStatus{ClusterID: e.Host.ClusterID()}
	trouble := map[string]string{}
	for i := range records {
		for node, reason := range reports[i].Trouble {
			trouble[node] = reason
		}
		s.Waiting = append(s.Waiting, reports[i].Waiting...)
	}
	for _, g := range e.Groups() {
		s.Groups = append(s.Groups, summarizeGroup(g.Status().Name, g.Members().All, records, reports, errs))
	}
	low := e.lowDisks()
	for i, o := range records {
		r := &reports[i]
		n := opsapi.ClusterNode{Name: o.Name, ID: o.Node, Address: o.Address, Trouble: cmp.Or(trouble[o.Node], e.wrongClock(o.Node)), Replaces: nameOf(records, o.Replaces),
			Reached: errs[i] == nil, Version: r.Version, Supports: r.Supports, Ready: r.Ready, Reasons: r.Reasons, DiskFreeBytes: r.DiskFreeBytes, CertificateEnds: r.CertificateEnds,
			DiskLow: r.DiskLow || slices.Contains(low, o.Node), Refuses: r.Refuses, BackupFails: r.BackupFails,
			MissingBytes: r.MissingBytes}
		if errs[i] != nil {
			n.Reasons = []string{e.Nodes.unreachableReason(errs[i])}
		}
		n.NoVote = withoutVote(o, r.Lacks, e.Groups())
		n.State = memberState(&s, o, n.NoVote != "", isBeingReplaced(records, o.Node))
		s.Nodes = append(s.Nodes, n)
	}
	if s.Copies = copiesOf(records, reports); e.Nodes != nil {
		s.CopyRateBytes = cmp.Or(copyRateOf(records), raftstore.CopyRate)
	}
	addCompared(&s, records, reports)
	return s, nil
}

// unreachableReason explains a failed status RPC to operators.
func (n *Nodes) unreachableReason(err error) string {
	switch text := n.readable(err); {
	case strings.Contains(text, raftstore.Starting):
		return "starting"
	case errors.Is(err, network.ErrRefused):
		_, reason, _ := strings.Cut(text, network.ErrRefused.Error()+": ")
		return "no connection: " + reason
	case errors.Is(err, network.ErrUnreachable):
		return "its address is unreachable"
	case errors.Is(err, raftstore.ErrNoAnswer):
		return "it is not responding"
	default:
		return text
	}
}

// nameOf is the name of a node, or its id where that has none.
func nameOf(records []MemberRecord, node string) string {
	if i := slices.IndexFunc(records, func(o MemberRecord) bool { return o.Node == node }); i >= 0 {
		return records[i].Name
	}
	return node
}

// summarizeGroup merges all nodes' reports on a group. The leader's member list overrides the local one.
func summarizeGroup(name string, members []raftstore.Member, records []MemberRecord, reports []report, errs []error) opsapi.ClusterGroup {
	out := opsapi.ClusterGroup{Name: name}
	byName := map[string]groupReport{}
	var leads groupReport
	for i, o := range records {
		for _, g := range reports[i].Groups {
			if errs[i] != nil || g.Name != name {
				continue
			}
			byName[o.Node] = g
			if g.Leads && g.Term >= leads.Term { // a partitioned leader has an older term
				leads, out.Leader, members = g, o.Name, g.Members
			}
		}
	}
	out.ActiveVersion = leads.ActiveVersion
	for _, m := range members {
		g, reached := byName[m.Node]
		r := opsapi.GroupReplica{Node: nameOf(records, m.Node), Voter: m.Voter, Behind: leads.Commit - min(leads.Commit, g.Applied)}
		r.Current = reached && out.Leader != "" && g.Term == leads.Term && r.Behind <= replicaLagMax
		out.Members = append(out.Members, r)
	}
	return out
}

// memberState derives a node's displayed state.
func memberState(s *opsapi.ClusterStatus, o MemberRecord, nonVoter, replaced bool) string {
	votes, leads := true, false
	for _, g := range s.Groups {
		votes = votes && slices.ContainsFunc(g.Members, func(r opsapi.GroupReplica) bool { return r.Node == o.Name && r.Voter })
		leads = leads || g.Leader == o.Name
	}
	switch {
	case o.State == memberLeaving, o.State == memberGone, replaced && !votes:
		return opsapi.NodeLeaving
	case nonVoter && o.State == "":
		return opsapi.NodeNoVote
	case !votes && !nonVoter:
		return opsapi.NodeJoining
	case o.State == memberDrained && leads:
		return opsapi.NodeDraining
	case o.State == memberDrained:
		return opsapi.NodeDrained
	}
	return opsapi.NodeMember
}
