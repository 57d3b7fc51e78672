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

	"github.com/scrip-engine/scrip/raftstore/network"
)

// discoveryQuestion is what a node asks another one, which may be of any cluster or none.
type discoveryQuestion struct {
	// First is the address that the asker's list begins with.
	First string `json:"first,omitempty"`
	// Node is the id of the asker, before it calls itself by that.
	Node string `json:"node,omitempty"`
	// Join: the asker wants to be a member, under the address that it calls itself by.
	Join bool `json:"join,omitempty"`
	// NoVote: and wants no vote.
	NoVote bool `json:"no_vote,omitempty"`
}

type discoveryAnswer struct {
	First string `json:"first,omitempty"`
	// Leader is the address of the node that adds others; empty while nobody does.
	Leader string `json:"leader,omitempty"`
	// Twin is where another process runs under the id of the asker.
	Twin string `json:"twin,omitempty"`
	// Member: the asker is one, in every group. Removed: it was one, and never will be again.
	Member  bool   `json:"member,omitempty"`
	Removed bool   `json:"removed,omitempty"`
	Nodes   []Note `json:"nodes,omitempty"`
	// NoVote: whoever answers knows discoveryQuestion.NoVote.
	NoVote bool `json:"no_vote"`
}

const (
	// discoveryPause is between two rounds of questions.
	discoveryPause = 500 * time.Millisecond
	// waitToldFirst is after how long a node says what it waits for: the other nodes start within a
	// moment. From then on the pause grows from waitTold to waitToldMost.
	waitToldFirst = 3 * time.Second
	waitTold      = 10 * time.Second
	waitToldMost  = 10 * time.Minute
)

// reminder says when to tell an operator again of what has not changed.
type reminder struct {
	at    time.Time
	pause time.Duration
}

func (r *reminder) due(now time.Time) bool {
	if now.Before(r.at) {
		return false
	}
	r.pause = min(max(2*r.pause, waitTold), waitToldMost)
	r.at = now.Add(r.pause)
	return true
}

// NodeName begins the id of a new directory.
func (e *Node) NodeName() string {
	if e.Settings.Cluster == nil {
		return ""
	}
	return e.Settings.Cluster.Name
}

// Entrance is how a new directory finds its cluster; nil: it begins one.
func (e *Node) Entrance() func() (string, bool, error) {
	if joins := e.Settings.Membership.Joins; joins != "" {
		return func() (string, bool, error) { return joins, true, nil }
	}
	if e.Settings.Cluster == nil {
		return nil
	}
	return func() (string, bool, error) { return e.Nodes.enter(e.Running) }
}

// found is what one round of questions has shown.
type found struct {
	cluster string // that somebody belongs to
	at      string // who said so
	// fresh: everybody answered, has no cluster, and agrees on who begins one.
	fresh bool
	why   []string // not
	// begins: this node is the first of the list.
	begins bool
}

// enter finds the cluster of a new directory, or begins one. Of several nodes that start at
// once with one list only the first of the list may begin, and only when all others have said
// that they are new: so there is never a second cluster, also when the first has lost its disk.
func (n *Nodes) enter(ctx context.Context) (cluster string, joins bool, err error) {
	remind := reminder{at: time.Now().Add(waitToldFirst)}
	for {
		f, err := n.look(ctx)
		switch {
		case err != nil:
			return "", false, err
		case f.cluster != "":
			n.e.Log.Info("joining a cluster", "cluster", f.cluster, "found_at", f.at)
			return f.cluster, true, nil
		case f.fresh && f.begins:
			if err := n.lookOut(ctx); err != nil {
				return "", false, err
			}
			if err := n.e.mayBegin(ctx); err != nil {
				return "", false, err
			}
			n.e.Log.Info("bootstrapping a cluster")
			return n.door.CertifiedCluster(), false, nil
		}
		missing := strings.Join(f.why, "; ")
		n.e.waits("a cluster to join: " + missing)
		if remind.due(time.Now()) {
			n.e.Log.Warn("waiting for a cluster to join", "begins_one", n.first(), "missing", missing)
		}
		select {
		case <-time.After(discoveryPause):
		case <-ctx.Done():
			return "", false, fmt.Errorf("no cluster was found: %s: %w", strings.Join(f.why, "; "), ctx.Err())
		}
	}
}

// lookOut waits whether a node calls that knows this one as a member: then the disk of this one
// was lost, and it must not begin a second cluster. Who leads calls all members all the time.
func (n *Nodes) lookOut(ctx context.Context) error {
	if len(n.e.Settings.Cluster.Join) > 1 {
		return nil // the others have said that they are new
	}
	select {
	case <-time.After(cmp.Or(n.e.Settings.LookOut, lookOutTime)):
	case <-ctx.Done():
		return ctx.Err()
	}
	if who, called := n.door.Stranger(); called {
		return fmt.Errorf("%s is empty, but node %s of cluster %s expects a member here: to rejoin, start with --join %s",
			n.e.Settings.Dir, who.Name, who.Cluster, who.Address)
	}
	return nil
}

// lookOutTime is twice what a node waits at most before it calls again.
const lookOutTime = 2 * time.Second

// first is who begins a cluster where there is none.
func (n *Nodes) first() string {
	if join := n.e.Settings.Cluster.Join; len(join) > 0 {
		return join[0]
	}
	return n.door.Address()
}

// look asks all nodes of the list.
func (n *Nodes) look(ctx context.Context) (f found, err error) {
	f.fresh, f.begins = true, n.first() == n.door.Address() && !n.e.Settings.Cluster.NoVote
	inCluster := func(r *reply) bool { return r.who.Cluster != "" }
	for _, r := range n.askAll(ctx, n.e.Settings.Cluster.Join, &discoveryQuestion{First: n.first()}, foreignWait, inCluster) {
		switch {
		case r.err != nil:
			f.fresh, f.why = false, append(f.why, fmt.Sprintf("%s: %v", r.at, r.err))
		case n.door.IsMe(r.who): // by another name of its address
			f.begins = f.begins || r.at == n.first() && !n.e.Settings.Cluster.NoVote
		case r.who.Cluster != "" && f.cluster != "" && r.who.Cluster != f.cluster:
			return f, fmt.Errorf("%s belongs to cluster %s, and %s to cluster %s: all nodes to join must be in one cluster", f.at, f.cluster, r.at, r.who.Cluster)
		case r.who.Cluster != "":
			f.cluster, f.at = r.who.Cluster, r.at
		case r.answer.First != n.first():
			f.fresh, f.why = false, append(f.why, fmt.Sprintf("%s: its join list begins with %s, but this node's begins with %s; use the same list on all nodes", r.at, r.answer.First, n.first()))
		}
	}
	return f, nil
}

// reply is what one node answered.
type reply struct {
	at     string
	who    network.Caller
	answer discoveryAnswer
	err    error
}

// askAll asks at all addresses but this node's own, at once. After an answer that is enough it waits for
// the others only for grace: some may not be there any more.
func (n *Nodes) askAll(ctx context.Context, addresses []string, q *discoveryQuestion, grace time.Duration, enough func(*reply) bool) (replies []reply) {
	addresses = slices.DeleteFunc(slices.Clone(addresses), func(a string) bool { return a == n.door.Address() })
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	answers := make(chan reply, len(addresses)) // a place for each: nobody may wait for the last ones
	for _, address := range addresses {
		go func() { answers <- n.ask(ctx, address, q) }()
	}
	var over <-chan time.Time
	for len(replies) < len(addresses) {
		select {
		case r := <-answers:
			if replies = append(replies, r); over == nil && enough(&r) {
				over = time.After(grace)
			}
			continue
		case <-over:
		}
		break
	}
	slices.SortFunc(replies, func(a, b reply) int { return slices.Index(addresses, a.at) - slices.Index(addresses, b.at) })
	return replies
}

func (n *Nodes) ask(ctx context.Context, address string, q *discoveryQuestion) reply {
	r := reply{at: address}
	question, err := json.Marshal(q)
	if err != nil {
		r.err = err
		return r
	}
	if q.Join && q.NoVote {
		if r.err = n.knowsNoVote(ctx, address); r.err != nil {
			return r
		}
	}
	var answer []byte
	if r.who, answer, r.err = n.door.Discover(ctx, address, question); r.err == nil {
		r.err = json.Unmarshal(answer, &r.answer)
	}
	return r
}

// answerDiscovery answers another node. The engine may still be opening.
func (n *Nodes) answerDiscovery(ctx context.Context, who network.Caller, question []byte) ([]byte, error) {
	select {
	case <-n.listens:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	var q discoveryQuestion
	if err := json.Unmarshal(question, &q); err != nil {
		return nil, fmt.Errorf("malformed request: %w", err)
	}
	a := discoveryAnswer{NoVote: true, First: n.first(), Nodes: *n.Notes.Load(), Twin: n.twin(ctx, cmp.Or(who.Node, q.Node), who)}
	if n.catalogOpen.Load() {
		leader := n.e.CatLog.Leader()
		if i := slices.IndexFunc(a.Nodes, func(o Note) bool { return o.Node == leader }); i >= 0 {
			a.Leader = a.Nodes[i].Address
		}
	}
	if q.Join && n.Open.Load() && who.Cluster == n.e.Host.ClusterID() {
		member, err := n.Admit(ctx, Note{Node: who.Node, Name: who.Name, Address: who.Address, NoVote: q.NoVote})
		if a.Member, a.Removed = member, errors.Is(err, errRemoved); err != nil && !a.Removed {
			return nil, err
		}
	}
	return json.Marshal(a)
}

// twin is where another process runs under the id of who asks. After a loss of power a connection
// to a process that is no more may look alive, so that one is asked.
func (n *Nodes) twin(ctx context.Context, node string, who network.Caller) string {
	at := n.door.Twin(node, who)
	if at == "" || !n.Open.Load() {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, foreignWait/2)
	defer cancel()
	if _, err := n.e.reportOf(ctx, node); err != nil {
		return ""
	}
	return at
}

// JoinNodes is called when the directory is open, before its groups are: they wait until the
// leader has added this node.
func (e *Node) JoinNodes() error {
	if e.Settings.Membership.Network == nil {
		return e.refuseAlone()
	}
	if e.Settings.Cluster == nil {
		return nil
	}
	e.GoWork(e.Nodes.keepPlace)
	return nil
}

// refuseForeign refuses what would do harm as soon as a group is open: a copy of a directory
// that is in use, and one that was told to join another cluster than its own.
func (n *Nodes) refuseForeign(ctx context.Context, self network.Self) error {
	others := slices.DeleteFunc(slices.Clone(*n.Notes.Load()), func(o Note) bool { return o.Node == self.Node })
	addresses := slices.Clone(n.e.Settings.Cluster.Join)
	for _, o := range others {
		if o.State != noteRemoved { // else another cluster may be there by now, as after a restore
			addresses = append(addresses, o.Address)
		}
	}
	slices.Sort(addresses)
	addresses = slices.Compact(addresses)
	for began := time.Now(); ; {
		ask, cancel := context.WithTimeout(ctx, foreignWait)
		replies := n.askAll(ask, addresses, &discoveryQuestion{Node: self.Node}, foreignWait, func(*reply) bool { return false })
		cancel()
		twin := ""
		for _, r := range replies {
			switch {
			case r.err != nil || r.who.Cluster == "":
			case r.who.Cluster == self.Cluster:
				twin = cmp.Or(twin, r.answer.Twin)
			case len(others) == 0: // otherwise the other one is wrong
				return fmt.Errorf("%s belongs to cluster %s, and the node at %s to cluster %s: to join it, start with an empty directory; no data was changed",
					n.e.Settings.Dir, self.Cluster, r.at, r.who.Cluster)
			}
		}
		if twin == "" {
			return nil
		}
		if time.Since(began) > cmp.Or(n.e.Settings.TwinWait, twinTime) { // it has not just ended
			return fmt.Errorf("a copy of %s is in use: node %s is running at %s. A duplicate node would vote twice; start this one with an empty directory", n.e.Settings.Dir, self.Node, twin)
		}
		select {
		case <-time.After(discoveryPause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

const (
	// foreignWait is for nodes that do not answer: a start goes on without them.
	foreignWait = 2 * time.Second
	// twinTime is longer than any node goes on with a connection that says nothing.
	twinTime = 5 * time.Second
)
