package faultnet

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// Faults configures fault injection. The zero value injects none.
type Faults struct {
	Drop   float64 // probability of dropping a frame
	Repeat float64 // probability of duplicating a frame or snapshot
	// Delay is the maximum random delay per frame, which causes reordering.
	Delay time.Duration
}

// Net is a simulated network. It is safe for concurrent use.
type Net struct {
	mu     sync.Mutex // guards the fields below
	rng    *rand.Rand
	nodes  map[string]*Node
	cut    map[[2]string]bool // from, to
	faults Faults
	kinds  map[uint8]bool // frame kinds that are always dropped
	// held has the postponed deliveries of each current Hold.
	held map[replica][]func()
	// inFlight has a channel per pending delivery, closed on completion.
	inFlight map[chan struct{}]bool
}

// New returns a network without faults.
func New(rng *rand.Rand) *Net {
	return &Net{
		rng: rng, nodes: map[string]*Node{}, cut: map[[2]string]bool{}, kinds: map[uint8]bool{},
		held: map[replica][]func(){}, inFlight: map[chan struct{}]bool{},
	}
}

// Node returns an endpoint. A restarted node needs a new one.
func (n *Net) Node() *Node { return &Node{net: n} }

// Set replaces the fault configuration.
func (n *Net) Set(f Faults) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults = f
}

// Lose sets whether all frames of a kind are dropped.
func (n *Net) Lose(kind uint8, lost bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.kinds[kind] = lost
}

// Cut blocks traffic in one direction.
func (n *Net) Cut(from, to string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.cut[[2]string{from, to}] = true
}

// Isolate cuts a node off from the given others, in both directions.
func (n *Net) Isolate(node string, others ...string) {
	for _, o := range others {
		n.Cut(node, o)
		n.Cut(o, node)
	}
}

// Heal undoes every cut.
func (n *Net) Heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.cut)
}

// Wait blocks until the frames sent before the call are delivered. Nodes may keep sending.
func (n *Net) Wait() {
	n.mu.Lock()
	pending := maps.Clone(n.inFlight)
	n.mu.Unlock()
	for done := range pending {
		<-done
	}
}

// Node is the network.Network of one node.
type Node struct {
	net  *Net
	self string
	to   network.Receiver

	// receiving is held during delivery. Receivers may call Send, which must not wait for this lock
	// or for Close.
	receiving sync.RWMutex
	closed    atomic.Bool
}

var _ network.Network = (*Node)(nil)

// Open implements network.Network.
func (d *Node) Open(self network.Self, r network.Receiver) error {
	d.net.mu.Lock()
	defer d.net.mu.Unlock()
	if old := d.net.nodes[self.Node]; old != nil {
		return fmt.Errorf("node %s is open already", self.Node)
	}
	d.self, d.to = self.Node, r
	d.net.nodes[self.Node] = d
	return nil
}

// Close implements network.Network. It notifies reachable nodes of the shutdown.
func (d *Node) Close() error {
	d.receiving.Lock()
	previous := d.closed.Swap(true)
	d.receiving.Unlock()
	if previous || d.to == nil {
		return nil
	}
	var others []*Node
	d.net.mu.Lock()
	delete(d.net.nodes, d.self)
	for name, o := range d.net.nodes {
		if !d.net.cut[[2]string{d.self, name}] && !d.net.cut[[2]string{name, d.self}] {
			others = append(others, o)
		}
	}
	d.net.mu.Unlock()
	for _, o := range others {
		o.receive(func(r network.Receiver) { r.Lost(d.self, true, network.ErrBroken) })
	}
	return nil
}

// receive calls f unless the node is closed.
func (d *Node) receive(f func(network.Receiver)) bool {
	d.receiving.RLock()
	defer d.receiving.RUnlock()
	if d.closed.Load() {
		return false
	}
	f(d.to)
	return true
}

// planDelivery returns the delay for each copy of a frame, or none to drop it.
func (n *Net) planDelivery(from, to string, kind uint8) (target *Node, copies []time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	target = n.nodes[to]
	if target == nil || n.cut[[2]string{from, to}] || n.kinds[kind] || n.rng.Float64() < n.faults.Drop {
		return target, nil
	}
	copies = append(copies, n.delayLocked())
	if n.rng.Float64() < n.faults.Repeat {
		copies = append(copies, n.delayLocked()+10*n.faults.Delay)
	}
	return target, copies
}

func (n *Net) delayLocked() time.Duration {
	if n.faults.Delay <= 0 {
		return 0
	}
	return time.Duration(n.rng.Int64N(int64(n.faults.Delay)))
}

// Send implements network.Network.
func (d *Node) Send(node string, f network.Frame) error {
	if d.closed.Load() {
		return network.ErrClosed
	}
	target, copies := d.net.planDelivery(d.self, node, f.Kind)
	if target == nil {
		return network.ErrUnreachable
	}
	raw := network.AppendFrame(nil, f)
	deliver := func() {
		got, err := network.ReadFrame(bytes.NewReader(raw))
		if err != nil {
			panic(err) // our own bytes
		}
		target.receive(func(r network.Receiver) { r.Receive(d.self, got) })
	}
	for _, after := range copies {
		if !d.net.postpone(node, f, deliver) {
			d.net.later(after, deliver)
		}
	}
	return nil
}

// later calls f asynchronously, so that Send never waits for the receiver.
func (n *Net) later(after time.Duration, f func()) {
	done := make(chan struct{})
	n.mu.Lock()
	n.inFlight[done] = true
	n.mu.Unlock()
	time.AfterFunc(after, func() {
		f()
		n.mu.Lock()
		delete(n.inFlight, done)
		n.mu.Unlock()
		close(done)
	})
}

var errCut = errors.New("cut off")

// Stream implements network.Network.
func (d *Node) Stream(ctx context.Context, node string, f network.Frame, body io.Reader) (network.Frame, error) {
	target, copies := d.net.planDelivery(d.self, node, f.Kind)
	if target == nil || len(copies) == 0 {
		return network.Frame{}, network.ErrUnreachable
	}
	all, err := io.ReadAll(body)
	if err != nil {
		return network.Frame{}, err
	}
	for _, after := range copies[1:] {
		d.net.later(after, func() { target.stream(context.Background(), d.self, f, all) })
	}
	response, ok := target.stream(ctx, d.self, f, all)
	if _, back := d.net.planDelivery(node, d.self, f.Kind); !ok || len(back) == 0 {
		return network.Frame{}, errCut
	}
	return response, nil
}

// stream holds no lock while a snapshot loads, to avoid blocking Close.
func (d *Node) stream(ctx context.Context, from string, f network.Frame, body []byte) (network.Frame, bool) {
	if !d.receive(func(network.Receiver) {}) {
		return network.Frame{}, false
	}
	return d.to.ReceiveStream(ctx, from, f, bytes.NewReader(body)), true
}
