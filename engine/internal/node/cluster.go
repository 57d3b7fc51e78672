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

// Cluster is what a node needs to be one of several. They hold the same data; any of them
// takes any request.
type Cluster struct {
	// Name is by which people know the node. No other node of the cluster has it.
	Name string
	// Listen is the address, host:port, that other nodes connect to, and Advertise the one
	// that they are told; by default the same.
	Listen, Advertise string
	// Join are addresses of nodes. A new directory becomes a part of the cluster that it finds
	// there. While nobody there has a cluster, the node whose address is the first begins one:
	// the list has to be the same on all of them. Without a list a new directory begins one.
	Join []string
	// NoVote: the node takes requests as the others do, and has no vote. So it may come and go without an
	// operator. A node that votes already keeps its vote.
	NoVote bool
	// Certificate, Key and Authority are files in PEM: see network.Certificates.
	Certificate, Key, Authority string
	// Insecure allows addresses other than loopback without certificates.
	Insecure bool
}

// nodeNames are fit for a host name, an address and a label of a metric.
var nodeNames = regexp.MustCompile(`^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$`)

func Check(c *Cluster) error {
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

// Nodes is what an engine knows of the cluster that it is a part of. Its methods may be called
// on nil, which is a node that is alone.
type Nodes struct {
	listens chan struct{} // closed when door is there: others may ask a moment before
	e       *Node
	door    door
	wake    core.Signal
	// Notes are the nodes that this one knows.
	Notes atomic.Pointer[[]Note]
	// catalogOpen and open say what may be asked of the engine while it opens.
	catalogOpen, Open atomic.Bool
	removed           atomic.Bool // see leave

	mu      sync.Mutex           // guards the fields below
	trouble map[placeIn]string   // why nodes get no further, in groups that this one leads
	waiting map[string]waiter    // nodes that were refused, by id
	asked   map[string]time.Time // when nodes have asked for their place, by id
}

// door is the network of a node before it listens: that begins when the directory is this
// process's alone, since another process on it is the error that helps.
type door struct {
	*network.TCP
	n *Nodes
}

// Open implements network.Network. Nobody hears of this node before it has looked around.
func (d *door) Open(self network.Self, r network.Receiver) error {
	if err := d.n.refuseForeign(d.n.e.Running, self); err != nil {
		return err
	}
	for _, o := range *d.n.Notes.Load() {
		if name := d.n.e.Settings.Cluster.Name; o.Node == self.Node && o.Name != name {
			d.n.e.Log.Warn("the data directory has a different node name; renaming it to the configured name", "was", o.Name, "is", name)
		}
	}
	return d.TCP.Open(self, r)
}

// newNodes is called with every engine.
func newNodes(e *Node) *Nodes {
	m := &e.Settings.Membership
	if m.Network == nil && e.Settings.Cluster == nil {
		return nil
	}
	n := &Nodes{e: e, listens: make(chan struct{}), trouble: make(map[placeIn]string), waiting: make(map[string]waiter), asked: make(map[string]time.Time)}
	n.Notes.Store(new([]Note))
	if n.door.n = n; e.Settings.Cluster != nil {
		m.Network = &n.door
	}
	return n
}

// Locked is called as soon as the directory is this process's alone.
func (e *Node) Locked() error {
	if err := errors.Join(e.tidy(), e.forsake()); err != nil {
		return err
	}
	return e.Nodes.listen()
}

func (n *Nodes) listen() error {
	if n == nil || n.e.Settings.Cluster == nil {
		return nil
	}
	notes, err := n.load()
	if err != nil {
		return err
	}
	n.Notes.Store(&notes)
	c, peers := n.e.Settings.Cluster, make(map[string]string, len(notes))
	for _, o := range notes {
		if o.State != noteRemoved { // else it would be called
			peers[o.Node] = o.Address
		}
	}
	n.door.TCP, err = network.NewTCP(network.TCPConfig{
		Name: c.Name, Listen: c.Listen, Advertise: c.Advertise, Peers: peers,
		Certificates: c.certificates(), Insecure: c.Insecure, AnswerDiscovery: n.answerDiscovery, Logger: n.e.Log,
	})
	if err != nil {
		return err
	}
	for _, o := range notes {
		n.door.SetName(o.Node, o.Name)
	}
	close(n.listens)
	return nil
}

func (n *Nodes) Close() error {
	if n == nil || n.door.TCP == nil {
		return nil
	}
	return n.door.TCP.Close() // the host has closed it, if it came so far
}

// CatalogOpened is called while the engine opens.
func (n *Nodes) CatalogOpened() {
	if n != nil {
		n.catalogOpen.Store(true)
	}
}

// CatalogChanged is called after every entry of the catalog.
func (e *Node) CatalogChanged() {
	e.KickFences()
	if e.Nodes != nil {
		e.Nodes.wake.Ring() // it may be about nodes
	}
}

// FollowNodes begins what a member does for the others.
func (e *Node) FollowNodes() {
	e.Host.Handle(core.AskReport, e.report)
	e.Host.Handle(core.AskClusterChange, answerChange(e.changeCluster))
	e.Host.Handle(core.AskGroupChange, answerChange(e.changeGroup))
	if e.Nodes == nil || e.Recovery != nil || e.Settings.Reconcile { // a restored directory is one node until an operator has said that it may serve
		return
	}
	e.Nodes.Open.Store(true)
	e.GoWork(e.Nodes.follow)
	for _, g := range e.Groups() {
		e.GoWork(func(ctx context.Context) { e.Nodes.converge(ctx, g) })
	}
}

// Connections counts those to other nodes, and says when the certificate for them ends, in
// seconds since 1970.
func (n *Nodes) Connections() (count int, ends int64) {
	if n == nil || n.door.TCP == nil {
		return 0, 0
	}
	if at, ok := n.door.CertificateEnd(); ok {
		ends = at.Unix()
	}
	return n.door.Connected(), ends
}
