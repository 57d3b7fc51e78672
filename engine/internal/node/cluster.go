package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"regexp"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// Cluster configures clustering. Every node has all live data and accepts any request.
type Cluster struct {
	// Name is the node's human-readable name, unique in the cluster.
	Name string
	// Listen is the host:port for peer connections. Advertise is the address announced to peers, by
	// default the same.
	Listen, Advertise string
	// Join lists node addresses through which a new directory finds its cluster. If none has a
	// cluster, the first bootstraps one, so the list must be identical on all nodes. With an empty
	// list, a new directory bootstraps.
	Join []string
	// NoVote makes the node a non-voting member, which serves requests and can join or leave
	// without an operator. An existing voter keeps its vote.
	NoVote bool
	// Certificate, Key and Authority are PEM files. See network.Certificates.
	Certificate, Key, Authority string
	// Insecure allows addresses other than loopback without certificates.
	Insecure bool
}

// nodeNames matches names usable in host names, URLs and metric labels.
var nodeNames = regexp.MustCompile(`^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$`)

func ValidateCluster(c *Cluster) error {
	var errs []error
	if !nodeNames.MatchString(c.Name) {
		errs = append(errs, fmt.Errorf("invalid node name %q: use at most 63 lowercase letters, digits, dots and hyphens", c.Name))
	}
	for _, address := range append([]string{c.Listen}, c.Join...) {
		if _, _, err := net.SplitHostPort(address); err != nil {
			errs = append(errs, fmt.Errorf("node address: %q is not of the form host:port", address))
		}
	}
	if given := c.Authority != ""; given != (c.Certificate != "") || given != (c.Key != "") {
		errs = append(errs, errors.New("the node certificate, key and CA must be set together"))
	}
	if c.NoVote && len(c.Join) == 0 {
		errs = append(errs, errors.New("a non-voting node cannot bootstrap a cluster: specify nodes to join"))
	}
	return errors.Join(errs...)
}

func (c *Cluster) certificates() *network.Certificates {
	if c.Certificate == "" {
		return nil
	}
	return &network.Certificates{Certificate: c.Certificate, Key: c.Key, Authority: c.Authority}
}

// Nodes manages cluster membership. A nil *Nodes represents a standalone node.
type Nodes struct {
	listens  chan struct{} // closed once the listener is set; discovery may arrive earlier
	node     *Node
	listener lazyListener
	wake     core.Signal
	// Records caches the known nodes.
	Records atomic.Pointer[[]MemberRecord]
	// catalogOpen and Open track startup progress.
	catalogOpen, Open atomic.Bool
	removed           atomic.Bool // see leave

	mu             sync.Mutex            // guards the fields below
	convergeErrors map[replicaKey]string // convergence errors in groups this node leads
	waiting        map[string]waiter     // rejected join requests, by node ID
	joinRequests   map[string]time.Time  // last join request, by node ID
}

// lazyListener defers listening until the directory is locked, so that a second process reports the lock
// rather than a busy port.
type lazyListener struct {
	*network.TCP
	n *Nodes
}

// Open implements network.Network. It checks for identity conflicts before announcing this node.
func (l *lazyListener) Open(self network.Self, r network.Receiver) error {
	if err := l.n.checkIdentity(l.n.node.Running, self); err != nil {
		return err
	}
	for _, o := range *l.n.Records.Load() {
		if name := l.n.node.Settings.Cluster.Name; o.Node == self.Node && o.Name != name {
			l.n.node.Log.Warn("the data directory has a different node name; renaming it to the configured name", "was", o.Name, "is", name)
		}
	}
	return l.TCP.Open(self, r)
}

// newNodes returns nil for a standalone node.
func newNodes(e *Node) *Nodes {
	m := &e.Settings.Membership
	if m.Network == nil && e.Settings.Cluster == nil {
		return nil
	}
	n := &Nodes{node: e, listens: make(chan struct{}), convergeErrors: make(map[replicaKey]string), waiting: make(map[string]waiter), joinRequests: make(map[string]time.Time)}
	n.Records.Store(new([]MemberRecord))
	if n.listener.n = n; e.Settings.Cluster != nil {
		m.Network = &n.listener
	}
	return n
}

// Locked is called once the data directory is locked.
func (n *Node) Locked() error {
	if err := errors.Join(n.tidy(), n.forceNewCluster()); err != nil {
		return err
	}
	return n.Nodes.listen()
}

func (n *Nodes) listen() error {
	if n == nil || n.node.Settings.Cluster == nil {
		return nil
	}
	records, err := n.load()
	if err != nil {
		return err
	}
	n.Records.Store(&records)
	c, peers := n.node.Settings.Cluster, make(map[string]string, len(records))
	for _, o := range records {
		if o.State != memberRemoved { // do not dial removed nodes
			peers[o.Node] = o.Address
		}
	}
	n.listener.TCP, err = network.NewTCP(network.TCPConfig{
		Name: c.Name, Listen: c.Listen, Advertise: c.Advertise, Peers: peers,
		Certificates: c.certificates(), Insecure: c.Insecure, AnswerDiscovery: n.handleDiscovery, Logger: n.node.Log,
	})
	if err != nil {
		return err
	}
	for _, o := range records {
		n.listener.SetName(o.Node, o.Name)
	}
	close(n.listens)
	return nil
}

func (n *Nodes) Close() error {
	if n == nil || n.listener.TCP == nil {
		return nil
	}
	return n.listener.TCP.Close() // the host may already have closed it
}

// CatalogOpened is called while the engine opens.
func (n *Nodes) CatalogOpened() {
	if n != nil {
		n.catalogOpen.Store(true)
	}
}

// CatalogChanged is called after every entry of the catalog.
func (n *Node) CatalogChanged() {
	n.KickFences()
	if n.Nodes != nil {
		n.Nodes.wake.Notify() // the node list may have changed
	}
}

// FollowNodes registers cluster RPC handlers and starts membership reconciliation.
func (n *Node) FollowNodes() {
	n.Host.Handle(core.RPCReport, n.report)
	n.Host.Handle(core.RPCClusterChange, changeHandler(n.changeCluster))
	n.Host.Handle(core.RPCGroupChange, changeHandler(n.changeGroup))
	if n.Nodes == nil || n.Recovery != nil || n.Settings.Reconcile { // a node in recovery mode stays alone
		return
	}
	n.Nodes.Open.Store(true)
	n.GoWork(n.Nodes.follow)
	for _, g := range n.Groups() {
		n.GoWork(func(ctx context.Context) { n.Nodes.converge(ctx, g) })
	}
}

// Connections returns the number of connected peers and the cluster certificate's expiry in Unix
// seconds.
func (n *Nodes) Connections() (count int, ends int64) {
	if n == nil || n.listener.TCP == nil {
		return 0, 0
	}
	if at, ok := n.listener.CertificateEnd(); ok {
		ends = at.Unix()
	}
	return n.listener.Connected(), ends
}
