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

// peers is the RPC client and server for all of a host's groups. It matches responses by call
// number and drops late or duplicate ones. A failed host neither sends nor responds.
type peers struct {
	net      network.Network
	self     string
	failStop *failStop
	// rpcTimeout is the base timeout, extended for large bodies.
	rpcTimeout time.Duration
	supports   uint32 // highest supported version
	handlers   *handlers
	fetches    chan struct{} // semaphore for downloads
	copies     *transferLimiter

	next     atomic.Uint64
	requests sync.WaitGroup // request goroutines

	mu     sync.Mutex // guards the fields below
	closed bool
	calls  map[uint64]call
	groups map[uint32]peerGroup
	files  map[uint64]*download
}

// call is a pending RPC.
type call struct {
	node     string
	response chan outcome // capacity 1
}

type outcome struct {
	frame network.Frame
	err   error
}

// peerGroup is a group's RPC interface. It must be safe for concurrent use.
type peerGroup interface {
	// receive handles raft RPCs, and peerGroup.acceptForwarded forwarded commands. Neither blocks.
	receive(in inbound)
	acceptForwarded(in inbound)
	install(ctx context.Context, from string, f network.Frame, body io.Reader) network.Frame
	// snapshotOffset returns how much of a snapshot was already received. It does not block.
	snapshotOffset(request []byte) ([]byte, error)
	// peerState returns the current term and applied index.
	peerState() peerState
	// readIndex returns a read index if this node is the leader.
	readIndex(ctx context.Context) (index, term uint64, err error)
	// readIndexWith returns a read index for one follower if no probe is needed. It does not block.
	readIndexWith(follower string, term uint64) (index uint64, ok bool)
	// lost is called when a peer's process has exited.
	lost(node string)
	// late is called when a raft response arrives after its timeout.
	late(node string)
}

var (
	errRPCTimeout = errors.New("response timed out")
	// errNotSent means that the request definitely never left this node.
	errNotSent = errors.New("not sent")
)

// remoteError is an error returned by a peer.
type remoteError string

func (r remoteError) Error() string { return string(r) }

// bytesPerMilli is the minimum bandwidth assumed for timeouts: 1 MB/s.
const bytesPerMilli = 1 << 10

// openPeers connects the host. Groups are added when they open.
func openPeers(h *Host) (*peers, error) {
	p := &peers{
		net: h.cfg.Network, self: h.identity.NodeID, failStop: h.failStop, rpcTimeout: h.cfg.rpcTimeout, supports: h.cfg.SupportedVersion,
		calls: make(map[uint64]call), groups: make(map[uint32]peerGroup),
		handlers: h.handlers, fetches: make(chan struct{}, filesMax), copies: &h.copies, files: make(map[uint64]*download),
	}
	p.next.Store(rand.Uint64() >> 1) // so responses to a previous process match no call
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
		c.response <- outcome{err: ErrClosed}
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

// roundTrip sends a request and waits for the response, or until stop is closed.
func (p *peers) roundTrip(stop <-chan struct{}, node string, f network.Frame) ([]byte, error) {
	if err := p.failStop.err(); err != nil {
		return nil, err
	}
	c := call{node, make(chan outcome, 1)}
	f.Call = p.next.Add(1)
	if f.Patience == 0 {
		f.Patience = p.rpcTimeout + time.Duration(len(f.Body)/bytesPerMilli)*time.Millisecond
	}
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil, fmt.Errorf("%w: %w", errNotSent, ErrClosed)
	}
	p.calls[f.Call] = c
	p.mu.Unlock()
	defer p.removeCall(f.Call)
	if err := p.net.Send(node, f); err != nil {
		return nil, fmt.Errorf("%w: %w", errNotSent, err)
	}
	timer := time.NewTimer(f.Patience)
	defer timer.Stop()
	select {
	case a := <-c.response:
		if a.err != nil {
			return nil, a.err
		}
		return responseBody(a.frame)
	case <-timer.C:
		return nil, errRPCTimeout
	case <-stop:
		return nil, ErrClosed
	}
}

func responseBody(a network.Frame) ([]byte, error) {
	if a.State == network.Refusal {
		return nil, remoteError(a.Body)
	}
	return a.Body, nil
}

func (p *peers) removeCall(call uint64) {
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
			c.response <- outcome{frame: f}
		case !ok && g != nil && (f.Kind == rpcAppend || f.Kind == rpcVote || f.Kind == rpcPreVote):
			g.late(from)
		}
		return
	}
	in := inbound{peers: p, from: from, frame: f, deadline: time.Now().Add(f.Patience)}
	switch f.Kind {
	case rpcProbe:
		in.reply(p.serveProbe(f.Body))
		return
	case rpcApplication, rpcFetch:
		p.serveRPC(in)
		return
	}
	g := p.group(f.Group)
	switch {
	case g == nil:
		in.reply(nil, fmt.Errorf("group %d is not open on node %s", f.Group, p.self))
	case f.Kind == rpcForward:
		g.acceptForwarded(in)
	case f.Kind == rpcSnapshotOffset:
		in.reply(g.snapshotOffset(f.Body))
	case f.Kind == rpcReadIndex:
		p.serveReadIndex(in, g)
	default:
		g.receive(in)
	}
}

// inbound is a request from a peer.
type inbound struct {
	peers    *peers
	from     string
	frame    network.Frame
	deadline time.Time // the caller's deadline
}

func (in inbound) reply(body []byte, err error) {
	if in.peers.failStop.failed.Load() {
		return
	}
	f := network.Frame{Kind: in.frame.Kind, State: network.Answer, Group: in.frame.Group, Call: in.frame.Call, Body: body}
	if err != nil {
		f.State, f.Body = network.Refusal, []byte(err.Error())
	}
	// A failed send is just a lost response; the caller retries.
	_ = in.peers.net.Send(in.from, f)
}

// begin registers a request goroutine. It returns false if the host is closing.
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
		return p.receiveFile(from, f, body)
	}
	g := p.group(f.Group)
	if g == nil || f.Kind != rpcInstall {
		return no
	}
	response := g.install(ctx, from, f, body)
	if p.failStop.failed.Load() {
		return no
	}
	return response
}

// Lost implements network.Receiver.
func (p *peers) Lost(node string, ended bool, cause error) {
	var groups []peerGroup
	p.mu.Lock()
	for id, c := range p.calls {
		if c.node == node {
			delete(p.calls, id)
			c.response <- outcome{err: cause}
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
