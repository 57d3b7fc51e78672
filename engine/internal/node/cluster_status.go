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
	Refuses       string        `json:"refuses,omitempty"`
	BackupFails   bool          `json:"backup_fails,omitempty"`
	Groups        []groupReport `json:"groups"`
	// CertificateEnds is the cluster certificate's expiry.
	CertificateEnds *time.Time `json:"certificate_ends,omitempty"`
	// Lacks is the reason the node should not vote.
	Lacks string `json:"lacks,omitempty"`
	// Copies lists outbound transfers, and Compared is the latest replica comparison.
	Copies   []raftstore.Copying `json:"copies,omitempty"`
	Compared *comparedNodes      `json:"compared,omitempty"`
	// Trouble (by node ID) and Waiting are reported by leaders.
	Trouble map[string]string `json:"trouble,omitempty"`
	Waiting []WaitingNode     `json:"waiting,omitempty"`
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
	reportWait = 2 * time.Second
	// replicaLagMax is the lag, in entries, that still counts as current.
	replicaLagMax = 64
)

// report handles the status RPC.
func (e *Node) report(context.Context, string, []byte) ([]byte, error) {
	r := report{Version: e.Settings.Version, Supports: e.Settings.Supports, DiskFreeBytes: e.Disk.Free.Load(), Lacks: e.lacksMemory(e.MemoryBudget())}
	r.Ready, r.Reasons = e.Ready()
	r.Refuses, r.BackupFails = e.refusesForRoom(), e.Kept.fails()
	for _, g := range e.Groups() {
		s := g.Status()
		r.Groups = append(r.Groups, groupReport{Name: s.Name, Leads: s.Ready, Term: s.Term, Commit: s.CommitIndex, Applied: s.Applied,
			ActiveVersion: s.ActiveVersion, Members: g.Members().All})
	}
	r.Trouble, r.Waiting = e.Nodes.told()
	r.Copies, r.Compared = e.Host.Copies(), e.compared.Load()
	if e.Settings.Cluster != nil {
		if end, ok := e.Nodes.door.CertificateEnd(); ok {
			r.CertificateEnds = &end
		}
	}
	return json.Marshal(r)
}

// away returns membership-related reasons why this node is not ready.
func (n *Nodes) away() []string {
	if n == nil {
		return nil
	}
	for _, o := range n.Listed() {
		switch {
		case o.Node != n.e.Host.NodeID() || o.State == "":
		case o.State == noteGone:
			return []string{"it was unavailable and is waiting to rejoin the cluster"}
		case o.State == noteDrained:
			return []string{"drained: scrip cluster join " + o.Name + " returns it to service"}
		default:
			return []string{removedReason}
		}
	}
	return nil
}

func (e *Node) reportOf(ctx context.Context, node string) (r report, err error) {
	ctx, cancel := context.WithTimeout(ctx, reportWait)
	defer cancel()
	answer, err := e.Host.Ask(ctx, node, core.AskReport, nil)
	if err == nil {
		err = json.Unmarshal(answer, &r)
	}
	return r, err
}

// ClusterStatus queries all nodes. Reached is false for those that do not respond.
func (e *Node) ClusterStatus(ctx context.Context) (ClusterStatus, error) {
	notes := e.Nodes.present()
	if e.Nodes.isRemoved() { // the local list is stale
		notes = slices.DeleteFunc(notes, func(o Note) bool { return o.Node == e.Host.NodeID() })
	}
	if len(notes) == 0 || e.Nodes.areFormer(notes) {
		notes = []Note{e.ownNote()}
	}
	reports, errs := make([]report, len(notes)), make([]error, len(notes))
	done := make(chan struct{})
	for i, o := range notes {
		go func() {
			reports[i], errs[i] = e.reportOf(ctx, o.Node)
			done <- struct{}{}
		}()
	}
	for range notes {
		<-done
	}
	s := ClusterStatus{ClusterID: e.Host.ClusterID()}
	trouble := map[string]string{}
	for i := range notes {
		for node, why := range reports[i].Trouble {
			trouble[node] = why
		}
		s.Waiting = append(s.Waiting, reports[i].Waiting...)
	}
	for _, g := range e.Groups() {
		s.Groups = append(s.Groups, summed(g.Status().Name, g.Members().All, notes, reports, errs))
	}
	low := e.lowDisks()
	for i, o := range notes {
		r := &reports[i]
		n := ClusterNode{Name: o.Name, ID: o.Node, Address: o.Address, Trouble: cmp.Or(trouble[o.Node], e.wrongClock(o.Node)), Replaces: nameOf(notes, o.Replaces),
			Reached: errs[i] == nil, Version: r.Version, Supports: r.Supports, Ready: r.Ready, Reasons: r.Reasons, DiskFreeBytes: r.DiskFreeBytes, CertificateEnds: r.CertificateEnds,
			DiskLow: slices.Contains(low, o.Node), Refuses: r.Refuses, BackupFails: r.BackupFails}
		if errs[i] != nil {
			n.Reasons = []string{e.Nodes.whySilent(errs[i])}
		}
		n.NoVote = withoutVote(o, r.Lacks, e.Groups())
		n.State = s.stateOf(o, n.NoVote != "", takenBy(notes, o.Node))
		s.Nodes = append(s.Nodes, n)
	}
	if s.Copies = copiesOf(notes, reports); e.Nodes != nil {
		s.CopyRateBytes = cmp.Or(copyRateOf(notes), raftstore.CopyRate)
	}
	addCompared(&s, notes, reports)
	return s, nil
}

// whySilent explains a failed status RPC to operators.
func (n *Nodes) whySilent(err error) string {
	switch text := n.readable(err); {
	case strings.Contains(text, raftstore.Starting):
		return "starting"
	case errors.Is(err, network.ErrRefused):
		_, why, _ := strings.Cut(text, network.ErrRefused.Error()+": ")
		return "no connection: " + why
	case errors.Is(err, network.ErrUnreachable):
		return "its address is unreachable"
	case errors.Is(err, raftstore.ErrNoAnswer):
		return "it is not responding"
	default:
		return text
	}
}

// nameOf is the name of a node, or its id where that has none.
func nameOf(notes []Note, node string) string {
	if i := slices.IndexFunc(notes, func(o Note) bool { return o.Node == node }); i >= 0 {
		return notes[i].Name
	}
	return node
}

// summed merges all nodes' reports on a group. The leader's member list overrides the local one.
func summed(name string, asked []raftstore.Member, notes []Note, reports []report, errs []error) ClusterGroup {
	out := ClusterGroup{Name: name}
	of := map[string]groupReport{}
	var leads groupReport
	for i, o := range notes {
		for _, g := range reports[i].Groups {
			if errs[i] != nil || g.Name != name {
				continue
			}
			of[o.Node] = g
			if g.Leads && g.Term >= leads.Term { // a partitioned leader has an older term
				leads, out.Leader, asked = g, o.Name, g.Members
			}
		}
	}
	out.ActiveVersion = leads.ActiveVersion
	for _, m := range asked {
		g, reached := of[m.Node]
		r := GroupReplica{Node: nameOf(notes, m.Node), Voter: m.Voter, Behind: leads.Commit - min(leads.Commit, g.Applied)}
		r.Current = reached && out.Leader != "" && g.Term == leads.Term && r.Behind <= replicaLagMax
		out.Members = append(out.Members, r)
	}
	return out
}

// stateOf derives a node's displayed state.
func (s *ClusterStatus) stateOf(o Note, stays, taken bool) string {
	votes, leads := true, false
	for _, g := range s.Groups {
		votes = votes && slices.ContainsFunc(g.Members, func(r GroupReplica) bool { return r.Node == o.Name && r.Voter })
		leads = leads || g.Leader == o.Name
	}
	switch {
	case o.State == noteLeaving, o.State == noteGone, taken && !votes:
		return NodeLeaving
	case stays && o.State == "":
		return NodeNoVote
	case !votes && !stays:
		return NodeJoining
	case o.State == noteDrained && leads:
		return NodeDraining
	case o.State == noteDrained:
		return NodeDrained
	}
	return NodeMember
}
