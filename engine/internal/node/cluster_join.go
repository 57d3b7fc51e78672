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

	"github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// discoveryRequest is sent to a node of any cluster, or of none.
type discoveryRequest struct {
	// First is the first address in the sender's join list.
	First string `json:"first,omitempty"`
	// Node is the sender's ID, before its handshake includes one.
	Node string `json:"node,omitempty"`
	// Join requests membership at the sender's advertised address.
	Join bool `json:"join,omitempty"`
	// NoVote requests non-voting membership.
	NoVote bool `json:"no_vote,omitempty"`
}

type discoveryResponse struct {
	First string `json:"first,omitempty"`
	// Leader is the catalog leader's address, if known.
	Leader string `json:"leader,omitempty"`
	// Twin is the address of another process using the sender's ID.
	Twin string `json:"twin,omitempty"`
	// Member means that the sender is in every group, and Removed that it was permanently removed.
	Member  bool           `json:"member,omitempty"`
	Removed bool           `json:"removed,omitempty"`
	Nodes   []MemberRecord `json:"nodes,omitempty"`
	// NoVote is always true. A non-voter that runs v1.7.0 does not join without it.
	NoVote bool `json:"no_vote"`
}

const (
	discoveryInterval = 500 * time.Millisecond
	// reminderDelay delays the first warning, since peers usually start within moments. The
	// interval then grows from reminderIntervalMin to reminderIntervalMax.
	reminderDelay       = 3 * time.Second
	reminderIntervalMin = 10 * time.Second
	reminderIntervalMax = 10 * time.Minute
)

// reminder spaces repeated warnings with exponential backoff.
type reminder struct {
	at     time.Time
	pauses backoff.ExponentialBackOff
}

func newReminder() *reminder {
	return &reminder{
		at:     time.Now().Add(reminderDelay),
		pauses: backoff.ExponentialBackOff{InitialInterval: reminderIntervalMin, Multiplier: 2, MaxInterval: reminderIntervalMax},
	}
}

func (r *reminder) due(now time.Time) bool {
	if now.Before(r.at) {
		return false
	}
	r.at = now.Add(r.pauses.NextBackOff())
	return true
}

// NodeName returns the prefix for a generated node ID.
func (n *Node) NodeName() string {
	if n.Settings.Cluster == nil {
		return ""
	}
	return n.Settings.Cluster.Name
}

// DiscoveryFunc returns the value for raftstore.Config.Enter. Nil bootstraps a cluster.
func (n *Node) DiscoveryFunc() func() (string, bool, error) {
	if joins := n.Settings.Membership.Joins; joins != "" {
		return func() (string, bool, error) { return joins, true, nil }
	}
	if n.Settings.Cluster == nil {
		return nil
	}
	return func() (string, bool, error) { return n.Nodes.joinOrBootstrap(n.Running) }
}

type discoveryResult struct {
	cluster string // an existing cluster's ID
	at      string // the address that reported it
	// fresh means that all nodes responded, have no cluster, and agree on which one bootstraps.
	fresh   bool
	reasons []string // why fresh is false
	// bootstraps means that this node is first in the join list.
	bootstraps bool
}

// joinOrBootstrap finds or bootstraps a new directory's cluster. Only the first node in the join list may
// bootstrap, and only once all others confirm that they are new. That prevents a second cluster
// even if the first node loses its disk.
func (n *Nodes) joinOrBootstrap(ctx context.Context) (cluster string, joins bool, err error) {
	remind := newReminder()
	for {
		f, err := n.discover(ctx)
		switch {
		case err != nil:
			return "", false, err
		case f.cluster != "":
			n.node.Log.Info("joining a cluster", "cluster", f.cluster, "found_at", f.at)
			return f.cluster, true, nil
		case f.fresh && f.bootstraps:
			if err := n.checkNoExistingCluster(ctx); err != nil {
				return "", false, err
			}
			if err := n.node.checkCanBootstrap(ctx); err != nil {
				return "", false, err
			}
			n.node.Log.Info("bootstrapping a cluster")
			return n.listener.CertifiedCluster(), false, nil
		}
		missing := strings.Join(f.reasons, "; ")
		n.node.ReportWaiting("a cluster to join: " + missing)
		if remind.due(time.Now()) {
			n.node.Log.Warn("waiting for a cluster to join", "begins_one", n.first(), "missing", missing)
		}
		select {
		case <-time.After(discoveryInterval):
		case <-ctx.Done():
			return "", false, fmt.Errorf("no cluster was found: %s: %w", strings.Join(f.reasons, "; "), ctx.Err())
		}
	}
}

// checkNoExistingCluster waits briefly for an existing cluster to dial this address, as leaders do continuously.
// That would mean that this node lost its disk and must not bootstrap.
func (n *Nodes) checkNoExistingCluster(ctx context.Context) error {
	if len(n.node.Settings.Cluster.Join) > 1 {
		return nil // the others confirmed that they are new
	}
	select {
	case <-time.After(cmp.Or(n.node.Settings.BootstrapWait, bootstrapWait)):
	case <-ctx.Done():
		return ctx.Err()
	}
	if peer, called := n.listener.Stranger(); called {
		return fmt.Errorf("%s is empty, but node %s of cluster %s expects a member here: to rejoin, start with --join %s",
			n.node.Settings.Dir, peer.Name, peer.Cluster, peer.Address)
	}
	return nil
}

// bootstrapWait is twice the maximum reconnect backoff.
const bootstrapWait = 2 * time.Second

// first returns the address of the node allowed to bootstrap.
func (n *Nodes) first() string {
	if join := n.node.Settings.Cluster.Join; len(join) > 0 {
		return join[0]
	}
	return n.listener.Address()
}

// discover queries every node in the join list.
func (n *Nodes) discover(ctx context.Context) (f discoveryResult, err error) {
	f.fresh, f.bootstraps = true, n.first() == n.listener.Address() && !n.node.Settings.Cluster.NoVote
	inCluster := func(r *discoveryReply) bool { return r.peer.Cluster != "" }
	for _, r := range n.queryAll(ctx, n.node.Settings.Cluster.Join, &discoveryRequest{First: n.first()}, foreignWait, inCluster) {
		switch {
		case r.err != nil:
			f.fresh, f.reasons = false, append(f.reasons, fmt.Sprintf("%s: %v", r.at, r.err))
		case n.listener.IsMe(r.peer): // reached through an address alias
			f.bootstraps = f.bootstraps || r.at == n.first() && !n.node.Settings.Cluster.NoVote
		case r.peer.Cluster != "" && f.cluster != "" && r.peer.Cluster != f.cluster:
			return f, fmt.Errorf("%s belongs to cluster %s, and %s to cluster %s: all nodes to join must be in one cluster", f.at, f.cluster, r.at, r.peer.Cluster)
		case r.peer.Cluster != "":
			f.cluster, f.at = r.peer.Cluster, r.at
		case r.response.First != n.first():
			f.fresh, f.reasons = false, append(f.reasons, fmt.Sprintf("%s: its join list begins with %s, but this node's begins with %s; use the same list on all nodes", r.at, r.response.First, n.first()))
		}
	}
	return f, nil
}

type discoveryReply struct {
	at       string
	peer     network.Caller
	response discoveryResponse
	err      error
}

// queryAll queries all addresses except its own concurrently. Once a reply satisfies enough, it waits
// only grace for the rest, which may be down.
func (n *Nodes) queryAll(ctx context.Context, addresses []string, q *discoveryRequest, grace time.Duration, enough func(*discoveryReply) bool) (replies []discoveryReply) {
	addresses = slices.DeleteFunc(slices.Clone(addresses), func(a string) bool { return a == n.listener.Address() })
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	responses := make(chan discoveryReply, len(addresses)) // buffered, since late replies are never read
	for _, address := range addresses {
		go func() { responses <- n.query(ctx, address, q) }()
	}
	var timeout <-chan time.Time
	for len(replies) < len(addresses) {
		select {
		case r := <-responses:
			if replies = append(replies, r); timeout == nil && enough(&r) {
				timeout = time.After(grace)
			}
			continue
		case <-timeout:
		}
		break
	}
	slices.SortFunc(replies, func(a, b discoveryReply) int { return slices.Index(addresses, a.at) - slices.Index(addresses, b.at) })
	return replies
}

func (n *Nodes) query(ctx context.Context, address string, q *discoveryRequest) discoveryReply {
	r := discoveryReply{at: address}
	request, err := json.Marshal(q)
	if err != nil {
		r.err = err
		return r
	}
	var response []byte
	if r.peer, response, r.err = n.listener.Discover(ctx, address, request); r.err == nil {
		r.err = json.Unmarshal(response, &r.response)
	}
	return r
}

// handleDiscovery handles a discovery request, possibly while the engine is still opening.
func (n *Nodes) handleDiscovery(ctx context.Context, peer network.Caller, request []byte) ([]byte, error) {
	select {
	case <-n.listens:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	var q discoveryRequest
	if err := json.Unmarshal(request, &q); err != nil {
		return nil, fmt.Errorf("malformed request: %w", err)
	}
	a := discoveryResponse{NoVote: true, First: n.first(), Nodes: *n.Records.Load(), Twin: n.duplicateAddress(ctx, cmp.Or(peer.Node, q.Node), peer)}
	if n.catalogOpen.Load() {
		leader := n.node.CatLog.Leader()
		if i := slices.IndexFunc(a.Nodes, func(o MemberRecord) bool { return o.Node == leader }); i >= 0 {
			a.Leader = a.Nodes[i].Address
		}
	}
	if q.Join && n.Open.Load() && peer.Cluster == n.node.Host.ClusterID() {
		member, err := n.Admit(ctx, MemberRecord{Node: peer.Node, Name: peer.Name, Address: peer.Address, NoVote: q.NoVote})
		if a.Member, a.Removed = member, errors.Is(err, errRemoved); err != nil && !a.Removed {
			return nil, err
		}
	}
	return json.Marshal(a)
}

// duplicateAddress returns the address of another process with the caller's ID. It probes that process, since a
// dead connection can look alive after a power loss.
func (n *Nodes) duplicateAddress(ctx context.Context, node string, peer network.Caller) string {
	at := n.listener.Twin(node, peer)
	if at == "" || !n.Open.Load() {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, foreignWait/2)
	defer cancel()
	if _, err := n.node.reportOf(ctx, node); err != nil {
		return ""
	}
	return at
}

// JoinNodes starts joining the cluster. Call it after opening the directory and before its groups,
// which wait until the leader adds this node.
func (n *Node) JoinNodes() error {
	if n.Settings.Membership.Network == nil {
		return n.rejectStandalone()
	}
	if n.Settings.Cluster == nil {
		return nil
	}
	n.GoWork(n.Nodes.maintainMembership)
	return nil
}

// checkIdentity rejects a copy of a directory that is in use, or one configured to join a different
// cluster. It must run before any group opens.
func (n *Nodes) checkIdentity(ctx context.Context, self network.Self) error {
	others := slices.DeleteFunc(slices.Clone(*n.Records.Load()), func(o MemberRecord) bool { return o.Node == self.Node })
	addresses := slices.Clone(n.node.Settings.Cluster.Join)
	for _, o := range others {
		if o.State != memberRemoved { // a removed node's address may belong to another cluster by now
			addresses = append(addresses, o.Address)
		}
	}
	slices.Sort(addresses)
	addresses = slices.Compact(addresses)
	for began := time.Now(); ; {
		rpcCtx, cancel := context.WithTimeout(ctx, foreignWait)
		replies := n.queryAll(rpcCtx, addresses, &discoveryRequest{Node: self.Node}, foreignWait, func(*discoveryReply) bool { return false })
		cancel()
		twin := ""
		for _, r := range replies {
			switch {
			case r.err != nil || r.peer.Cluster == "":
			case r.peer.Cluster == self.Cluster:
				twin = cmp.Or(twin, r.response.Twin)
			case len(others) == 0: // otherwise the peer is misconfigured
				return fmt.Errorf("%s belongs to cluster %s, and the node at %s to cluster %s: to join it, start with an empty directory; no data was changed",
					n.node.Settings.Dir, self.Cluster, r.at, r.peer.Cluster)
			}
		}
		if twin == "" {
			return nil
		}
		// not just a process that recently exited
		if time.Since(began) > cmp.Or(n.node.Settings.DuplicateWait, duplicateWait) {
			return fmt.Errorf("a copy of %s is in use: node %s is running at %s. A duplicate node would vote twice; start this one with an empty directory", n.node.Settings.Dir, self.Node, twin)
		}
		select {
		case <-time.After(discoveryInterval):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

const (
	// foreignWait is how long startup waits for unresponsive nodes.
	foreignWait = 2 * time.Second
	// duplicateWait outlasts the network's timeout for a silent connection.
	duplicateWait = 5 * time.Second
)
