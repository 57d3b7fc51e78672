package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// forwardResponse is the leader's response to a forwarded batch. The format is little endian, with golden
// bytes in forward_test.go:
//
//	request   number u64 | term u64 | count u32 | count × (length u32 | bytes) | timeout u32
//	response  state u8 | term u64 | index u64 | text
//
// forwardCommitted means that the entry at index and term is committed: the batch's entry or, for a
// duplicate, the latest one. The timeout is in ms; 0 or absent means none.
type forwardResponse struct {
	state       forwardState
	term, index uint64
	text        string
}

type forwardState uint8

const (
	forwardCommitted forwardState = 1
	// forwardNotLeader means that the node is not the leader of that term. It may have been earlier, so
	// the log of a later term decides the outcome.
	forwardNotLeader forwardState = 2
	// The remaining states mean that the batch was not proposed.
	forwardNotReady  forwardState = 3 // the leader was only just elected, or has begun to hand over
	forwardQueueFull forwardState = 4
	forwardTooLarge  forwardState = 5
	forwardClockJump forwardState = 6
	forwardRejected  forwardState = 7
)

// errOtherTerm means that this node does not lead a batch's term. It may have proposed the batch before a restart.
//
// Any other ErrNotLeader comes from the term's leader, so it is definite. The follower must then resubmit at
// once: if a transfer fails, no later term follows.
var errOtherTerm = fmt.Errorf("%w in that term", ErrNotLeader)

// processesMax is the number of incarnations tracked per peer.
const processesMax = 8

// sender deduplicates a peer's batches. Memory suffices, because only a term's leader accepts its
// batches and a restarted process never leads an earlier term.
type sender struct{ processes []senderProcess }

type senderProcess struct {
	incarnation, newest uint32 // high and low halves of the batch number
	rejected            error  // for the newest batch
}

func encodeForwardRequest(t *submission, count int, commands [][]byte, left time.Duration) []byte {
	size := 8 + 8 + 4 + 4
	for _, c := range commands {
		size += commandOverhead + len(c)
	}
	b := binary.LittleEndian.AppendUint64(make([]byte, 0, size), t.number)
	b = binary.LittleEndian.AppendUint64(b, t.term)
	b = appendParts(binary.LittleEndian.AppendUint32(b, uint32(count)), commands)
	return binary.LittleEndian.AppendUint32(b, uint32(min(left.Milliseconds(), math.MaxUint32)))
}

// decodeForwardRequest returns commands that point into the body.
func decodeForwardRequest(body []byte) (t submission, commands [][]byte, left time.Duration, err error) {
	r := binread.New(body)
	t.number, t.term = r.U64(), r.U64()
	n := int(r.U32())
	if n > r.Len()/commandOverhead {
		r.Fail("count")
		n = 0
	}
	for range n {
		commands = append(commands, r.Take(int(r.U32())))
	}
	if !r.Ok() || n == 0 {
		return t, nil, 0, fmt.Errorf("%w: commands of another node: %s", ErrCorrupt, r.Fault())
	}
	if r.Len() >= 4 {
		left = time.Duration(r.U32()) * time.Millisecond
	}
	return t, commands, left, nil
}

func encodeForwardResponse(h forwardResponse) []byte {
	b := append(make([]byte, 0, 17+len(h.text)), byte(h.state))
	b = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(b, h.term), h.index)
	return append(b, h.text...)
}

func decodeForwardResponse(body []byte) (forwardResponse, error) {
	r := binread.New(body)
	h := forwardResponse{state: forwardState(r.U8()), term: r.U64(), index: r.U64()}
	if !r.Ok() {
		return h, fmt.Errorf("%w: response to forwarded commands: %s", ErrCorrupt, r.Fault())
	}
	h.text = string(r.Rest())
	return h, nil
}

func forwardResponseFor(c Commit, err error) forwardResponse {
	h := forwardResponse{term: c.Term, index: c.Index}
	switch {
	case err == nil:
		h.state = forwardCommitted
	case !errors.Is(err, ErrNotProposed), errors.Is(err, errOtherTerm), errors.Is(err, ErrClosed), errors.Is(err, ErrRemoved), errors.Is(err, ErrFailed):
		h.state = forwardNotLeader
	case errors.Is(err, ErrNotLeader):
		h.state = forwardNotReady
	case errors.Is(err, ErrQueueFull):
		h.state = forwardQueueFull
	case errors.Is(err, ErrTooLarge):
		h.state = forwardTooLarge
	case errors.Is(err, ErrClockJump):
		h.state = forwardClockJump
	default:
		h.state, h.text = forwardRejected, err.Error()
	}
	return h
}

func (h forwardResponse) err() error {
	switch h.state {
	case forwardQueueFull:
		return ErrQueueFull
	case forwardTooLarge:
		return ErrTooLarge
	case forwardClockJump:
		return ErrClockJump
	}
	return fmt.Errorf("%w: the leader returned: %s", ErrNotProposed, h.text)
}

// accept accepts a forwarded batch without blocking.
func (f *forwarder[R]) accept(in inbound) {
	response := func(h forwardResponse) { in.reply(encodeForwardResponse(h), nil) }
	t, commands, left, err := decodeForwardRequest(in.frame.Body)
	if err != nil {
		response(forwardResponse{state: forwardRejected, text: err.Error()})
		return
	}
	p := f.p
	p.mu.Lock()
	l, before := f.noteLocked(in.from, t.number)
	if before {
		h := forwardResponse{state: forwardNotLeader}
		// load before the term, which is then at least the entry's
		switch index := p.prog.applied.Load(); {
		case l.rejected != nil && uint32(t.number) == l.newest:
			h = forwardResponseFor(Commit{}, l.rejected)
		case p.leading && p.term == p.prog.term.Load():
			h = forwardResponse{state: forwardCommitted, term: p.term, index: index}
		}
		p.mu.Unlock()
		response(h)
		return
	}
	b := newBatch[R](entryCommands)
	b.queuedAt = time.Now()
	if left > 0 {
		b.deadline.last = b.queuedAt.Add(left)
	}
	b.submission = &submission{number: t.number, term: t.term}
	b.respond = func(c Commit, err error) {
		if errors.Is(err, ErrNotProposed) {
			p.mu.Lock()
			if l, _ := f.noteLocked(in.from, t.number); uint32(t.number) == l.newest {
				l.rejected = err
			}
			p.mu.Unlock()
		}
		response(forwardResponseFor(c, err))
	}
	next, err := f.queueLocked(b, commands)
	p.mu.Unlock()
	if err != nil {
		b.respond(Commit{}, err)
	}
	if next != nil {
		go p.launch(next) // may block on a raft write
	}
}

// noteLocked records a batch number and reports whether it, or a later one from the same
// incarnation, was already seen.
func (f *forwarder[R]) noteLocked(node string, number uint64) (l *senderProcess, before bool) {
	s := f.senders[node]
	if s == nil {
		s = new(sender)
		f.senders[node] = s
	}
	incarnation, n := uint32(number>>32), uint32(number)
	for i := range s.processes {
		if l = &s.processes[i]; l.incarnation == incarnation {
			if before = n <= l.newest; !before {
				l.newest, l.rejected = n, nil
			}
			return l, before
		}
	}
	if len(s.processes) == processesMax {
		s.processes = append(s.processes[:0], s.processes[1:]...)
	}
	s.processes = append(s.processes, senderProcess{incarnation: incarnation, newest: n})
	return &s.processes[len(s.processes)-1], false
}

func (f *forwarder[R]) queueLocked(b *batch[R], commands [][]byte) (next *batch[R], err error) {
	p := f.p
	if !p.leading || p.term != b.submission.term {
		if leader, term := f.leader(); leader == f.self && term == b.submission.term {
			return nil, ErrNotLeader // raft has not yet notified the proposer
		}
		return nil, errOtherTerm
	}
	largest := 0
	for _, c := range commands {
		b.addLocked(c)
		largest = max(largest, len(c))
	}
	if err := p.admitLocked(b.live, b.bytes, largest); err != nil {
		return nil, err
	}
	p.queuedCount += b.live
	p.queuedBytes += b.bytes
	p.queue = append(p.queue, b)
	return p.startLocked(), nil
}
