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

// discoveryQuestion is sent to a node of any cluster, or of none.
type discoveryQuestion struct {
	// First is the first address in the sender's join list.
	First string `json:"first,omitempty"`
	// Node is the sender's ID, before its handshake includes one.
	Node string `json:"node,omitempty"`
	// Join requests membership at the sender's advertised address.
	Join bool `json:"join,omitempty"`
	// NoVote requests non-voting membership.
	NoVote bool `json:"no_vote,omitempty"`
}

type discoveryAnswer struct {
	First string `json:"first,omitempty"`
	// Leader is the catalog leader's address, if known.
	Leader string `json:"leader,omitempty"`
	// Twin is the address of another process using the sender's ID.
	Twin string `json:"twin,omitempty"`
	// Member means that the sender is in every group, and Removed that it was permanently removed.
	Member  bool   `json:"member,omitempty"`
	Removed bool   `json:"removed,omitempty"`
	Nodes   []Note `json:"nodes,omitempty"`
	// NoVote means that the responder supports non-voting joins.
	NoVote bool `json:"no_vote"`
}

const (
	discoveryPause = 500 * time.Millisecond
	// waitToldFirst delays the first warning, since peers usually start within moments. The
	// interval then grows from waitTold to waitToldMost.
	waitToldFirst = 3 * time.Second
	waitTold      = 10 * time.Second
	waitToldMost  = 10 * time.Minute
)

// reminder spaces repeated warnings with exponential backoff.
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

// NodeName returns the prefix for a generated node ID.
func (e *Node) NodeName() string {
	if e.Settings.Cluster == nil {
		return ""
	}
	return e.Settings.Cluster.Name
}

// Entrance returns the value for raftstore.Config.Enter. Nil bootstraps a cluster.
func (e *Node) Entrance() func() (string, bool, error) {
	if joins := e.Settings.Membership.Joins; joins != "" {
		return func() (string, bool, error) { return joins, true, nil }
	}
	if e.Settings.Cluster == nil {
		return nil
	}
	return func() (string, bool, error) { return e.Nodes.enter(e.Running) }
}

type found struct {
	cluster string // an existing cluster's ID
	at      string // the address that reported it
	// fresh means that all nodes responded, have no cluster, and agree on which one bootstraps.
	fresh bool
	why   []string // why fresh is false
	// begins means that this node is first in the join list.
	begins bool
}

// enter finds or bootstraps a new directory's cluster. Only the first node in the join list may
// bootstrap, and only once all others confirm that they are new. That prevents a second cluster
// even if the first node loses its disk.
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

// lookOut waits briefly for an existing cluster to dial this address, as leaders do continuously.
// That would mean that this node lost its disk and must not bootstrap.
func (n *Nodes) lookOut(ctx context.Context) error {
	if len(n.e.Settings.Cluster.Join) > 1 {
		return nil // the others confirmed that they are new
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

// lookOutTime is twice the maximum reconnect backoff.
const lookOutTime = 2 * time.Second

// first returns the address of the node allowed to bootstrap.
func (n *Nodes) first() string {
	if join := n.e.Settings.Cluster.Join; len(join) > 0 {
		return join[0]
	}
	return n.door.Address()
}

// look queries every node in the join list.
func (n *Nodes) look(ctx context.Context) (f found, err error) {
	f.fresh, f.begins = true, n.first() == n.door.Address() && !n.e.Settings.Cluster.NoVote
	inCluster := func(r *reply) bool { return r.who.Cluster != "" }
	for _, r := range n.askAll(ctx, n.e.Settings.Cluster.Join, &discoveryQuestion{First: n.first()}, foreignWait, inCluster) {
		switch {
		case r.err != nil:
			f.fresh, f.why = false, append(f.why, fmt.Sprintf("%s: %v", r.at, r.err))
		case n.door.IsMe(r.who): // reached through an address alias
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

type reply struct {
	at     string
	who    network.Caller
	answer discoveryAnswer
	err    error
}

// askAll queries all addresses except its own concurrently. Once a reply satisfies enough, it waits
// only grace for the rest, which may be down.
func (n *Nodes) askAll(ctx context.Context, addresses []string, q *discoveryQuestion, grace time.Duration, enough func(*reply) bool) (replies []reply) {
	addresses = slices.DeleteFunc(slices.Clone(addresses), func(a string) bool { return a == n.door.Address() })
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	answers := make(chan reply, len(addresses)) // buffered, since late replies are never read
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

// answerDiscovery handles a discovery request, possibly while the engine is still opening.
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

// twin returns the address of another process with the caller's ID. It probes that process, since a
// dead connection can look alive after a power loss.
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

// JoinNodes starts joining the cluster. Call it after opening the directory and before its groups,
// which wait until the leader adds this node.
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

// refuseForeign rejects a copy of a directory that is in use, or one configured to join a different
// cluster. It must run before any group opens.
func (n *Nodes) refuseForeign(ctx context.Context, self network.Self) error {
	others := slices.DeleteFunc(slices.Clone(*n.Notes.Load()), func(o Note) bool { return o.Node == self.Node })
	addresses := slices.Clone(n.e.Settings.Cluster.Join)
	for _, o := range others {
		if o.State != noteRemoved { // a removed node's address may belong to another cluster by now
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
			case len(others) == 0: // otherwise the peer is misconfigured
				return fmt.Errorf("%s belongs to cluster %s, and the node at %s to cluster %s: to join it, start with an empty directory; no data was changed",
					n.e.Settings.Dir, self.Cluster, r.at, r.who.Cluster)
			}
		}
		if twin == "" {
			return nil
		}
		// not just a process that recently exited
		if time.Since(began) > cmp.Or(n.e.Settings.TwinWait, twinTime) {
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
	// foreignWait is how long startup waits for unresponsive nodes.
	foreignWait = 2 * time.Second
	// twinTime outlasts the network's timeout for a silent connection.
	twinTime = 5 * time.Second
)
