package raftstore

import (
	"context"
	"encoding/binary"
	"fmt"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/binread"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// peerState is a node's current state in one group.
type peerState struct {
	term    uint64 // raft's current term
	applied uint64
	version uint32 // highest version its binary supports
}

// A probe lists group IDs, and its response has the state of each open one:
//
//	request   count u32 | groups u32
//	response  supported version u32 | count u32 | group u32, term u64, applied u64
//
// Probes bypass raft's main loop. That is safe because CurrentTerm reflects a new term before any
// vote in it is sent.
const probeGroupsMax = 1 << 12

func (p *peers) serveProbe(body []byte) ([]byte, error) {
	r := binread.New(body)
	n := r.U32()
	if n > probeGroupsMax {
		return nil, fmt.Errorf("%d groups, at most %d", n, probeGroupsMax)
	}
	b := binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(nil, p.supports), 0)
	open := uint32(0)
	for range n {
		id := r.U32()
		if g := p.group(id); g != nil {
			s := g.peerState()
			b = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint32(b, id), s.term), s.applied)
			open++
		}
	}
	binary.LittleEndian.PutUint32(b[4:], open)
	if !r.Ok() {
		return nil, fmt.Errorf("%w: term request: %s", ErrCorrupt, r.Fault())
	}
	return b, nil
}

// probeQueue batches probes to one node. While one frame is in flight, new probes accumulate for the
// next.
type probeQueue struct {
	mu   sync.Mutex // guards the fields below
	busy bool
	next *probeRound // unsent; nil without waiters
}

type probeRound struct {
	groups []uint32
	done   chan struct{}
	states map[uint32]peerState
	err    error
}

// probe queries a node's state in a group, using a frame sent after the call began.
func (p *peers) probe(ctx context.Context, node string, group uint32) (peerState, error) {
	p.mu.Lock()
	l := p.probeQueues[node]
	if l == nil {
		l = new(probeQueue)
		p.probeQueues[node] = l
	}
	p.mu.Unlock()
	r := l.join(p, node, group)
	if r == nil {
		return peerState{}, ErrClosed
	}
	select {
	case <-r.done:
		s, ok := r.states[group]
		if r.err == nil && !ok {
			return s, fmt.Errorf("group %d is not open on node %s", group, node)
		}
		return s, r.err
	case <-ctx.Done():
		return peerState{}, ctx.Err()
	}
}

func (l *probeQueue) join(p *peers, node string, group uint32) *probeRound {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.next == nil {
		l.next = &probeRound{done: make(chan struct{})}
	}
	r := l.next
	r.groups = append(r.groups, group)
	if !l.busy {
		if !p.begin() {
			return nil
		}
		l.busy = true
		go l.run(p, node)
	}
	return r
}

// run sends rounds until none is pending.
func (l *probeQueue) run(p *peers, node string) {
	defer p.requests.Done()
	for {
		l.mu.Lock()
		r := l.next
		l.next = nil
		l.busy = r != nil
		l.mu.Unlock()
		if r == nil {
			return
		}
		responded := make(chan struct{})
		p.requests.Add(1) // safe: this goroutine keeps the counter above zero
		go func() {
			defer p.requests.Done()
			defer close(responded)
			r.states, r.err = p.terms(node, r.groups)
			close(r.done)
		}()
		select {
		case <-responded:
		case <-time.After(probeStep):
		}
	}
}

// probeStep limits how long a possibly lost response delays the next round.
const probeStep = 20 * time.Millisecond

func (p *peers) terms(node string, groups []uint32) (map[uint32]peerState, error) {
	b := binary.LittleEndian.AppendUint32(nil, uint32(len(groups)))
	for _, id := range groups {
		b = binary.LittleEndian.AppendUint32(b, id)
	}
	body, err := p.roundTrip(nil, node, network.Frame{Kind: rpcProbe, Body: b})
	if err != nil {
		return nil, err
	}
	r := binread.New(body)
	version := r.U32()
	responses := make(map[uint32]peerState, len(groups))
	for range min(int(r.U32()), len(groups)) {
		responses[r.U32()] = peerState{term: r.U64(), applied: r.U64(), version: version}
	}
	if !r.Ok() {
		return nil, fmt.Errorf("%w: term response: %s", ErrCorrupt, r.Fault())
	}
	return responses, nil
}

// requestReadIndex requests an index that covers everything acknowledged before the call. The entry
// there has the leader's term.
func (p *peers) requestReadIndex(ctx context.Context, leader string, group uint32) (index, term uint64, err error) {
	body, err := p.roundTrip(ctx.Done(), leader, network.Frame{Kind: rpcReadIndex, Group: group})
	if err != nil {
		return 0, 0, err
	}
	r := binread.New(body)
	index, term = r.U64(), r.U64()
	if !r.Ok() {
		return 0, 0, fmt.Errorf("%w: read index response: %s", ErrCorrupt, r.Fault())
	}
	return index, term, nil
}

func (p *peers) serveReadIndex(in inbound, g peerGroup) {
	if !p.begin() {
		return
	}
	go func() {
		defer p.requests.Done()
		ctx, cancel := context.WithDeadline(context.Background(), in.deadline)
		defer cancel()
		index, term, err := g.readIndex(ctx)
		in.reply(binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, index), term), err)
	}()
}
