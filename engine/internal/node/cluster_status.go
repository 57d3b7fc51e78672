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

// report is what a node says of itself.
type report struct {
	Version       string        `json:"version"`
	Supports      uint32        `json:"supports"`
	Ready         bool          `json:"ready"`
	Reasons       []string      `json:"reasons,omitempty"`
	DiskFreeBytes uint64        `json:"disk_free_bytes"`
	Refuses       string        `json:"refuses,omitempty"`
	BackupFails   bool          `json:"backup_fails,omitempty"`
	Groups        []groupReport `json:"groups"`
	// CertificateEnds is the certificate's for other nodes.
	CertificateEnds *time.Time `json:"certificate_ends,omitempty"`
	// Lacks is why it should not vote.
	Lacks string `json:"lacks,omitempty"`
	// Copies are on their way from here, and Compared is what this node knows of all replicas.
	Copies   []raftstore.Copying `json:"copies,omitempty"`
	Compared *comparedNodes      `json:"compared,omitempty"`
	// Trouble and Waiting are what the leader of the catalog knows of others, by id.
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
	// reportWait is for a node that does not answer.
	reportWait = 2 * time.Second
	// replicaLagMax is how far behind a replica counts as current, in entries.
	replicaLagMax = 64
)

// report answers AskReport.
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

// away says why an operator wants no requests to come here.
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

// reportOf asks a node for its report.
func (e *Node) reportOf(ctx context.Context, node string) (r report, err error) {
	ctx, cancel := context.WithTimeout(ctx, reportWait)
	defer cancel()
	answer, err := e.Host.Ask(ctx, node, core.AskReport, nil)
	if err == nil {
		err = json.Unmarshal(answer, &r)
	}
	return r, err
}

// ClusterStatus asks all nodes how they are. One that does not answer is not Reached.
func (e *Node) ClusterStatus(ctx context.Context) (ClusterStatus, error) {
	notes := e.Nodes.present()
	if e.Nodes.isRemoved() { // the list here is that of before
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

// whySilent says in words for people why a node has not said how it is.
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

// summed is one group, from what all nodes say of it. asked are the members as this node knows
// them; a leader knows better.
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
			if g.Leads && g.Term >= leads.Term { // a leader that is cut off leads an older term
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

// stateOf is what a node does. stays: it is to have no vote. taken: another one gets its place.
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
