package raftstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// peers asks other nodes and answers them, for all groups of a host. It matches answers to
// questions by a number, so that a late or repeated answer counts for nobody. A host that has
// failed neither asks nor answers.
type peers struct {
	net      network.Network
	self     string
	failStop *failStop
	// patience is how long one answer is waited for, apart from what long bodies take.
	patience time.Duration
	supports uint32 // the newest version of this binary
	handlers *handlers
	fetches  chan struct{} // one place for each file that comes
	copies   *copies

	next     atomic.Uint64
	requests sync.WaitGroup // that are answered by goroutines of their own

	mu     sync.Mutex // guards the fields below
	closed bool
	calls  map[uint64]call
	groups map[uint32]peerGroup
	lines  map[string]*probeLine
	files  map[uint64]*fetched
}

// call is a question that waits.
type call struct {
	node   string
	answer chan outcome // has a place for the one answer
}

// outcome is an answer, or why there will be none.
type outcome struct {
	frame network.Frame
	err   error
}

// peerGroup is what other nodes can ask of a group. Its methods are called from any goroutine.
type peerGroup interface {
	// receive gets what is for raft, and take commands of another node. Both return at once.
	receive(in inbound)
	take(in inbound)
	// install gets a snapshot.
	install(ctx context.Context, from string, f network.Frame, body io.Reader) network.Frame
	// held is how much of one is here already. It returns at once.
	held(question []byte) ([]byte, error)
	// standing is the current term and how far the machine has come.
	standing() standing
	// readIndex is a read index of this node as the leader.
	readIndex(ctx context.Context) (index, term uint64, err error)
	// lost is told that the process of a node has ended.
	lost(node string)
	// late is told of an answer of a node for raft that nobody waits for any more.
	late(node string)
}

var (
	errNoAnswer = errors.New("response timed out")
	// errNotSent: the question was not handed over, so nobody will ever see it.
	errNotSent = errors.New("not sent")
)

// refusal is what another node says instead of an answer.
type refusal string

func (r refusal) Error() string { return string(r) }

// bytesPerMilli is the slowest network that long bodies are sent over: 1 MB a second.
const bytesPerMilli = 1 << 10

// openPeers connects the host. Groups are added when they open.
func openPeers(h *Host) (*peers, error) {
	p := &peers{
		net: h.cfg.Network, self: h.identity.NodeID, failStop: h.failStop, patience: h.cfg.patience, supports: h.cfg.SupportedVersion,
		calls: make(map[uint64]call), groups: make(map[uint32]peerGroup), lines: make(map[string]*probeLine),
		handlers: h.handlers, fetches: make(chan struct{}, filesMax), copies: &h.copies, files: make(map[uint64]*fetched),
	}
	p.next.Store(rand.Uint64() >> 1) // answers to an earlier life of this node fit nothing
	if err := p.net.Open(network.Self{Cluster: h.identity.ClusterID, Node: p.self}, p); err != nil {
		return nil, fmt.Errorf("connect to other nodes: %w", err)
	}
	return p, nil
}

func (p *peers) close() error {
	p.mu.Lock()
	p.closed = true
	for id, c := range p.calls {
		delete(p.calls, id)
		c.answer <- outcome{err: ErrClosed}
	}
	p.mu.Unlock()
	err := p.net.Close()
	p.requests.Wait()
	return err
}

func (p *peers) add(id uint32, g peerGroup) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.groups[id] = g
}

func (p *peers) remove(id uint32) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.groups, id)
}

func (p *peers) group(id uint32) peerGroup {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.groups[id]
}

// ask sends a request and waits for the answer. stop ends the wait.
func (p *peers) ask(stop <-chan struct{}, node string, f network.Frame) ([]byte, error) {
	if err := p.failStop.err(); err != nil {
		return nil, err
	}
	c := call{node, make(chan outcome, 1)}
	f.Call = p.next.Add(1)
	if f.Patience == 0 {
		f.Patience = p.patience + time.Duration(len(f.Body)/bytesPerMilli)*time.Millisecond
	}
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil, fmt.Errorf("%w: %w", errNotSent, ErrClosed)
	}
	p.calls[f.Call] = c
	p.mu.Unlock()
	defer p.forget(f.Call)
	if err := p.net.Send(node, f); err != nil {
		return nil, fmt.Errorf("%w: %w", errNotSent, err)
	}
	timer := time.NewTimer(f.Patience)
	defer timer.Stop()
	select {
	case a := <-c.answer:
		if a.err != nil {
			return nil, a.err
		}
		return answered(a.frame)
	case <-timer.C:
		return nil, errNoAnswer
	case <-stop:
		return nil, ErrClosed
	}
}

// answered is what an answer says.
func answered(a network.Frame) ([]byte, error) {
	if a.State == network.Refusal {
		return nil, refusal(a.Body)
	}
	return a.Body, nil
}

func (p *peers) forget(call uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.calls, call)
}

// Receive implements network.Receiver.
func (p *peers) Receive(from string, f network.Frame) {
	if p.failStop.failed.Load() {
		return
	}
	if f.State != network.Request {
		p.mu.Lock()
		c, ok := p.calls[f.Call]
		delete(p.calls, f.Call)
		p.mu.Unlock()
		switch g := p.group(f.Group); {
		case ok && c.node == from:
			c.answer <- outcome{frame: f}
		case !ok && g != nil && (f.Kind == askAppend || f.Kind == askVote || f.Kind == askPreVote):
			g.late(from)
		}
		return
	}
	in := inbound{peers: p, from: from, frame: f, until: time.Now().Add(f.Patience)}
	switch f.Kind {
	case askTerms:
		in.reply(p.tellTerms(f.Body))
		return
	case askQuestion, askFile:
		p.question(in)
		return
	}
	g := p.group(f.Group)
	switch {
	case g == nil:
		in.reply(nil, fmt.Errorf("group %d is not open on node %s", f.Group, p.self))
	case f.Kind == askBatch:
		g.take(in)
	case f.Kind == askHeld:
		in.reply(g.held(f.Body))
	case f.Kind == askReadIndex:
		p.tellReadIndex(in, g)
	default:
		g.receive(in)
	}
}

// inbound is a request of another node.
type inbound struct {
	peers *peers
	from  string
	frame network.Frame
	until time.Time // then nobody waits for the answer
}

func (in inbound) reply(body []byte, err error) {
	if in.peers.failStop.failed.Load() {
		return
	}
	f := network.Frame{Kind: in.frame.Kind, State: network.Answer, Group: in.frame.Group, Call: in.frame.Call, Body: body}
	if err != nil {
		f.State, f.Body = network.Refusal, []byte(err.Error())
	}
	// An answer that cannot be sent is one that got lost: who asked asks again.
	_ = in.peers.net.Send(in.from, f)
}

// begin lets a request have a goroutine, unless the host is closing.
func (p *peers) begin() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return false
	}
	p.requests.Add(1)
	return true
}

// ReceiveStream implements network.Receiver.
func (p *peers) ReceiveStream(ctx context.Context, from string, f network.Frame, body io.Reader) network.Frame {
	no := network.Frame{State: network.Refusal, Body: []byte("not open on node " + p.self)}
	if !p.begin() {
		return no
	}
	defer p.requests.Done()
	if f.Kind == sendFile {
		return p.getFile(from, f, body)
	}
	g := p.group(f.Group)
	if g == nil || f.Kind != askInstall {
		return no
	}
	answer := g.install(ctx, from, f, body)
	if p.failStop.failed.Load() {
		return no
	}
	return answer
}

// Lost implements network.Receiver.
func (p *peers) Lost(node string, ended bool, why error) {
	var groups []peerGroup
	p.mu.Lock()
	for id, c := range p.calls {
		if c.node == node {
			delete(p.calls, id)
			c.answer <- outcome{err: why}
		}
	}
	for _, g := range p.groups {
		groups = append(groups, g)
	}
	p.mu.Unlock()
	for _, g := range groups {
		if ended {
			g.lost(node)
		}
	}
}
