package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
)

// A node that was started with Cluster.NoVote gets everything and never votes. No majority counts it, so nothing is at
// risk when it goes: it comes and goes without an operator.
//
//	it stops                          it says so (SignOff), and its note becomes noteGone
//	nobody reaches it for forgetTime  its note becomes noteGone, too (forgetSilent)
//	every group has let it go         its note is deleted (finish)
//	it runs again, or still           it asks for its place, and gets it (watchPlace, Admit)

const (
	// noVoteVersion is the first active version whose nodes all know Note.NoVote. Others would give the node a vote.
	noVoteVersion = catalog.OrdersVersion
	// forgetTime is longer than a restart takes, and short for whoever looks at the list.
	forgetTime = time.Minute
	// silentTime is how long a node may say nothing and count as there: several heartbeats.
	silentTime = 3 * time.Second
	// signOffWait bounds how long a node that stops waits until the others know.
	signOffWait = 2 * time.Second
)

// errNoVote: a node stays without a vote, as somebody wanted it.
var errNoVote = errors.New("it gets all data and no vote")

// whyNoVote is why a node that is a learner in a group of these members stays one; nil if it is to vote.
func whyNoVote(o Note, lacks string, members []raftstore.Member) error {
	voters := 0
	for _, m := range members {
		if m.Voter {
			voters++
		}
	}
	switch {
	case o.NoVote:
		return fmt.Errorf("%w: it was started with --no-vote", errNoVote)
	case lacks != "":
		return fmt.Errorf("%w: %s", errNoVote, lacks)
	case o.Replaces == "" && voters >= raftstore.VotersMax:
		return fmt.Errorf("%w: the maximum of %d voters is reached", errNoVote, voters)
	}
	return nil
}

// votes reports whether a node has a vote in any group.
func (n *Nodes) votes(node string) bool {
	return slices.ContainsFunc(n.e.Groups(), func(g core.Grouped) bool {
		m, _ := MemberIn(g, node)
		return m.Voter
	})
}

// hasPlace reports whether a node is in every group what it is to be.
func (n *Nodes) hasPlace(o Note) bool {
	return !slices.ContainsFunc(n.e.Groups(), func(g core.Grouped) bool {
		m, in := MemberIn(g, o.Node)
		return !in || !m.Voter && !o.NoVote
	})
}

// isSilent reports whether a node has not answered this one, which leads the catalog, for a moment.
func (n *Nodes) isSilent(node string) bool {
	n.mu.Lock()
	asked := time.Since(n.asked[node]) < silentTime // it begins to join
	n.mu.Unlock()
	return !asked && !slices.ContainsFunc(n.e.CatLog.Status().Members, func(m raftstore.MemberStatus) bool {
		return m.Node == node && m.Silent < silentTime
	})
}

// makesWay reports whether a node may be forgotten for another one with its name: it never voted, and does not run.
func (n *Nodes) makesWay(old Note) bool {
	return old.NoVote && !n.votes(old.Node) && n.isSilent(old.Node)
}

// forgetSilent lets go of nodes without a vote that have been silent for long. since is when each of them was first
// found so, by this leader.
func (n *Nodes) forgetSilent(ctx context.Context, since map[string]time.Time) error {
	var errs []error
	for _, o := range n.present() {
		if !o.NoVote || n.votes(o.Node) || o.State == noteGone || o.State == noteLeaving || !n.isSilent(o.Node) {
			delete(since, o.Node)
			continue
		}
		if since[o.Node].IsZero() {
			since[o.Node] = time.Now()
		}
		if time.Since(since[o.Node]) < cmp.Or(n.e.Settings.ForgetTime, forgetTime) {
			continue
		}
		err := n.mark(ctx, o, noteGone)
		if errs = append(errs, err); err == nil {
			delete(since, o.Node)
			n.e.Log.Info("removing an unreachable non-voting node; it will rejoin when it returns", "node", o.Name)
		}
	}
	return errors.Join(errs...)
}

// strays are learners of a group that the catalog lists no more: it let a node go while another one, which leads the
// group, was still letting it in. One that runs asks for its place again.
func strays(members []raftstore.Member, listed []Note) (gone []Note) {
	for _, m := range members {
		if !m.Voter && !slices.ContainsFunc(listed, func(o Note) bool { return o.Node == m.Node }) {
			gone = append(gone, Note{Node: m.Node, Name: m.Node, State: noteGone})
		}
	}
	return gone
}

// clusterSignOff is ClusterChange.Do of a node without a vote that stops. Node is its id.
const clusterSignOff = "sign-off"

// SignOff tells the others that this node stops, if it has no vote. Whoever does not hear of it finds out by itself.
func (e *Node) SignOff() {
	if e.Settings.Cluster == nil || !e.Settings.Cluster.NoVote || e.Nodes == nil || !e.Nodes.Open.Load() || e.Host.Status().Failed {
		return
	}
	e.Leaving.Store(true) // watchPlace asks for no place any more
	ctx, cancel := context.WithTimeout(e.Running, signOffWait)
	defer cancel()
	question, err := json.Marshal(ClusterChange{Do: clusterSignOff, Node: e.Host.NodeID()})
	if err == nil {
		err = e.askLeader(ctx, e.CatLog.Leader(), "the catalog", core.AskClusterChange, question)
	}
	if err != nil {
		e.Log.Info("could not announce the shutdown; other nodes will detect it", "error", e.Nodes.readable(err))
	}
}

// signedOff is SignOff at who leads the catalog.
func (n *Nodes) signedOff(ctx context.Context, node string) error {
	all := n.present()
	i := slices.IndexFunc(all, func(o Note) bool { return o.Node == node && o.NoVote })
	if i < 0 || n.votes(node) || all[i].State == noteLeaving {
		return nil
	}
	return n.mark(ctx, all[i], noteGone)
}

// mayJoin returns why a node that wants no vote cannot come yet.
func (n *Nodes) mayJoin(ctx context.Context, who Note) error {
	if !who.NoVote {
		return nil
	}
	err := n.e.VersionFor(ctx, noVoteVersion)
	if errors.Is(err, core.ErrOlderNodes) {
		return errors.New("the cluster does not support --no-vote yet: upgrade all nodes, then run scrip cluster finalize")
	}
	return err
}

// knowsNoVote asks whether a node can let this one in without a vote. An older one would read the question as one for a vote.
func (n *Nodes) knowsNoVote(ctx context.Context, address string) error {
	r := n.ask(ctx, address, &discoveryQuestion{First: n.first()})
	if r.err == nil && !r.answer.NoVote {
		r.err = errors.New("that node is too old to support --no-vote: upgrade it first")
	}
	return r.err
}

// withoutVote says in a status why a node has no vote, and nothing of one that votes or is to.
func withoutVote(o Note, lacks string, groups []core.Grouped) string {
	for _, g := range groups {
		m, in := MemberIn(g, o.Node)
		if !in || m.Voter {
			return ""
		}
	}
	if err := whyNoVote(o, lacks, groups[0].Members().All); err != nil {
		return strings.TrimPrefix(err.Error(), errNoVote.Error()+": ")
	}
	return ""
}
