package raftstore

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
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

// probe queries a node's state in a group, using a frame sent after the call began.
func (p *peers) probe(ctx context.Context, node string, group uint32) (peerState, error) {
	request := binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(nil, 1), group)

	body, err := p.roundTrip(ctx.Done(), node, network.Frame{Kind: rpcProbe, Body: request})
	if err != nil {
		return peerState{}, cmp.Or(ctx.Err(), err)
	}

	r := binread.New(body)

	version, open := r.U32(), r.U32()
	if r.Ok() && open == 0 {
		return peerState{}, fmt.Errorf("group %d is not open on node %s", group, node)
	}

	if r.U32() != group {
		r.Fail("group")
	}

	state := peerState{term: r.U64(), applied: r.U64(), version: version}
	if !r.Ok() {
		return peerState{}, fmt.Errorf("%w: term response: %s", ErrCorrupt, r.Fault())
	}

	return state, nil
}

// requestReadIndex requests an index that covers everything acknowledged before the call. The entry
// there has the leader's term.
//
//	request   the follower's term u64, which releases up to v1.4.0 omit and ignore
//	response  index u64 | term u64
func (p *peers) requestReadIndex(ctx context.Context, leader string, group uint32, ownTerm uint64) (index, term uint64, err error) {
	request := binary.LittleEndian.AppendUint64(nil, ownTerm)

	body, err := p.roundTrip(ctx.Done(), leader, network.Frame{Kind: rpcReadIndex, Group: group, Body: request})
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
	request := binread.New(in.frame.Body)
	if term := request.U64(); request.Ok() {
		if index, ok := g.readIndexWith(in.from, term); ok {
			in.reply(encodeReadIndex(index, term), nil)
			return
		}
	}

	if !p.begin() {
		return
	}
	go func() {
		defer p.requests.Done()
		ctx, cancel := context.WithDeadline(context.Background(), in.deadline)
		defer cancel()
		index, term, err := g.readIndex(ctx)
		in.reply(encodeReadIndex(index, term), err)
	}()
}

func encodeReadIndex(index, term uint64) []byte {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, index), term)
}
