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

// standing is what a node says of one group, at the moment that it is asked.
type standing struct {
	term    uint64 // raft's current term
	applied uint64 // the newest entry that the machine holds
	version uint32 // the newest that this node's binary supports
}

// A question for terms has the ids of groups, and its answer a standing for each that is
// open:
//
//	count u32 | groups u32
//	supported version u32 | count u32 | group u32, term u64, applied u64
//
// The node answers it at once, beside raft's loop: raft stores a new term before it votes
// in it, and CurrentTerm says it before the vote has left.
const probeGroupsMax = 1 << 12

// tellTerms answers.
func (p *peers) tellTerms(body []byte) ([]byte, error) {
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
			s := g.standing()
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

// probeLine is the way of such questions to one node. While one is on its way the groups
// that want to ask gather for the next: one frame has the questions of all.
type probeLine struct {
	mu   sync.Mutex // guards the fields below
	busy bool
	next *probeRound // not sent yet; nil when nobody waits
}

type probeRound struct {
	groups  []uint32
	done    chan struct{}
	answers map[uint32]standing
	err     error
}

// probe asks a node for its standing in a group, by a frame that is sent after the call.
func (p *peers) probe(ctx context.Context, node string, group uint32) (standing, error) {
	p.mu.Lock()
	l := p.lines[node]
	if l == nil {
		l = new(probeLine)
		p.lines[node] = l
	}
	p.mu.Unlock()
	r := l.join(p, node, group)
	if r == nil {
		return standing{}, ErrClosed
	}
	select {
	case <-r.done:
		s, ok := r.answers[group]
		if r.err == nil && !ok {
			return s, fmt.Errorf("group %d is not open on node %s", group, node)
		}
		return s, r.err
	case <-ctx.Done():
		return standing{}, ctx.Err()
	}
}

func (l *probeLine) join(p *peers, node string, group uint32) *probeRound {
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

// run sends rounds until nobody waits for one.
func (l *probeLine) run(p *peers, node string) {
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
		answered := make(chan struct{})
		p.requests.Add(1) // this goroutine has a place, so it is not zero
		go func() {
			defer p.requests.Done()
			defer close(answered)
			r.answers, r.err = p.terms(node, r.groups)
			close(r.done)
		}()
		select {
		case <-answered:
		case <-time.After(probeStep):
		}
	}
}

// probeStep is how long an answer may hold up the next question: it may be lost.
const probeStep = 20 * time.Millisecond

func (p *peers) terms(node string, groups []uint32) (map[uint32]standing, error) {
	b := binary.LittleEndian.AppendUint32(nil, uint32(len(groups)))
	for _, id := range groups {
		b = binary.LittleEndian.AppendUint32(b, id)
	}
	body, err := p.ask(nil, node, network.Frame{Kind: askTerms, Body: b})
	if err != nil {
		return nil, err
	}
	r := binread.New(body)
	version := r.U32()
	answers := make(map[uint32]standing, len(groups))
	for range min(int(r.U32()), len(groups)) {
		answers[r.U32()] = standing{term: r.U64(), applied: r.U64(), version: version}
	}
	if !r.Ok() {
		return nil, fmt.Errorf("%w: term response: %s", ErrCorrupt, r.Fault())
	}
	return answers, nil
}

// askReadIndex asks the leader for a read index: everything that was acknowledged before
// the call has at most the index that comes back. The entry there is of the leader's term.
func (p *peers) askReadIndex(ctx context.Context, leader string, group uint32) (index, term uint64, err error) {
	body, err := p.ask(ctx.Done(), leader, network.Frame{Kind: askReadIndex, Group: group})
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

func (p *peers) tellReadIndex(in inbound, g peerGroup) {
	if !p.begin() {
		return
	}
	go func() {
		defer p.requests.Done()
		ctx, cancel := context.WithDeadline(context.Background(), in.until)
		defer cancel()
		index, term, err := g.readIndex(ctx)
		in.reply(binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, index), term), err)
	}()
}
