package raftstore

import (
	"bufio"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
	"github.com/scrip-engine/scrip/internal/sys/cpugate"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// File transfer protocol and limits:
//
//	client  frame rpcFetch: kind u8 | number u64 | request
//	server  stream sendFile with that number: (length u32 | bytes)..., ending with length 0
//	server  response: length u64 | crc32c u32 | the bytes, if too few to need a stream
const (
	// filesMax limits concurrent transfers in each direction, leaving network streams for
	// snapshots.
	filesMax = 2
	// filePartBytes is the chunk size. A single-chunk file is inlined in the response.
	filePartBytes = 64 << 10
	// defaultFetchTimeout applies when the context has no deadline.
	defaultFetchTimeout = 10 * time.Minute
)

// HandleFetch is like Handle, but f streams a response of any length to w. After the first 64 KiB,
// f must not pause for more than 10 s.
func (h *Host) HandleFetch(kind uint8, f func(ctx context.Context, from string, request []byte, w io.Writer) error) {
	h.handlers.mu.Lock()
	defer h.handlers.mu.Unlock()
	invariant.Check(h.handlers.fetch[kind] == nil, "R15: duplicate handler for a request kind")
	h.handlers.fetch[kind] = f
}

// Fetch is like Ask, but streams a response of any length to w and verifies it. On error, w may
// hold partial data. At most two fetches run concurrently; others wait.
func (h *Host) Fetch(ctx context.Context, node string, kind uint8, request []byte, w io.Writer) error {
	defer cpugate.Suspend(ctx).Resume()
	if err := h.fetch(ctx, node, kind, request, w); err != nil {
		return fmt.Errorf("fetch from node %s: %w", node, err)
	}
	return nil
}

func (h *Host) fetch(ctx context.Context, node string, kind uint8, request []byte, w io.Writer) error {
	if err := h.checkRPC(ctx, node, request); err != nil {
		return err
	}
	if node == h.NodeID() {
		return h.handlers.serveFile(ctx, node, kind, request, w)
	}
	p := h.peers
	select {
	case p.fetches <- struct{}{}:
		defer func() { <-p.fetches }()
	case <-ctx.Done():
		return ctx.Err()
	}
	number := p.next.Add(1)
	f := &download{node: node, w: w}
	p.expect(number, f)
	defer p.expect(number, nil)
	body := binary.LittleEndian.AppendUint64(append(make([]byte, 0, 9+len(request)), kind), number)
	response, err := p.roundTrip(ctx.Done(), node, network.Frame{Kind: rpcFetch, Patience: timeoutOf(ctx, defaultFetchTimeout), Body: append(body, request...)})
	return f.end(response, classifyRPCError(ctx, err))
}

// expect registers a pending download, or removes it if f is nil.
func (p *peers) expect(number uint64, f *download) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if f == nil {
		delete(p.files, number)
		return
	}
	p.files[number] = f
}

type download struct {
	node string

	mu      sync.Mutex // held while w is written to; guards the fields below
	w       io.Writer  // nil when Fetch has returned
	started bool
	bytes   uint64
	sum     uint32
	err     error
}

var errNoPendingFetch = errors.New("no pending request for this file")

func (f *download) Write(b []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.writeLocked(b)
}

func (f *download) writeLocked(b []byte) (int, error) {
	if f.w == nil {
		return 0, errNoPendingFetch
	}
	n, err := f.w.Write(b)
	f.bytes += uint64(n)
	f.sum = crc32c.Add(f.sum, b[:n])
	f.err = errors.Join(f.err, err)
	return n, err
}

// end blocks further writes and verifies the length and checksum in the response. err is the RPC's
// error.
func (f *download) end(response []byte, err error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	defer func() { f.w = nil }()
	if err != nil || f.err != nil {
		return cmp.Or(f.err, err) // a write error is the root cause
	}
	r := binread.New(response)
	length, sum := r.U64(), r.U32()
	if all := r.Rest(); len(all) > 0 && !f.started {
		if _, err := f.writeLocked(all); err != nil {
			return err
		}
	}
	if !r.Ok() || length != f.bytes || sum != f.sum {
		return fmt.Errorf("%w: received %d of %d bytes", ErrCorrupt, f.bytes, length)
	}
	return nil
}

func (p *peers) receiveFile(from string, q network.Frame, body io.Reader) network.Frame {
	p.mu.Lock()
	f := p.files[q.Call]
	p.mu.Unlock()
	err := errNoPendingFetch
	if f != nil && f.node == from {
		err = f.take(bufio.NewReaderSize(body, filePartBytes))
	}
	if err != nil {
		return network.Frame{State: network.Refusal, Body: []byte(err.Error())}
	}
	return network.Frame{State: network.Answer}
}

func (f *download) take(r io.Reader) error {
	f.mu.Lock()
	restarted := f.started
	f.started = true
	f.mu.Unlock()
	if restarted {
		return errors.New("this file was already received")
	}
	for {
		var head [4]byte
		if _, err := io.ReadFull(r, head[:]); err != nil {
			return err
		}
		n := binary.LittleEndian.Uint32(head[:])
		if n == 0 {
			return nil
		}
		if _, err := io.CopyN(f, r, int64(n)); err != nil {
			return err
		}
	}
}

func (h *handlers) serveFile(ctx context.Context, from string, kind uint8, request []byte, w io.Writer) error {
	h.mu.RLock()
	f := h.fetch[kind]
	h.mu.RUnlock()
	if f == nil {
		return fmt.Errorf("files of kind %d are not currently served by this node", kind)
	}
	ctx, end, err := h.begin(ctx, h.files)
	if err != nil {
		return err
	}
	defer end()
	return f(ctx, from, request, w)
}

func (p *peers) sendFile(ctx context.Context, to string, kind uint8, body []byte) ([]byte, error) {
	if len(body) < 8 {
		return nil, errors.New("file request has no number")
	}
	w := &upload{ctx: ctx, peers: p, to: to, number: binary.LittleEndian.Uint64(body), part: make([]byte, partHead, partHead+filePartBytes)}
	return w.finish(p.handlers.serveFile(ctx, to, kind, body[8:], w))
}

// upload sends a handler's output, opening a stream once it is too large to inline. It is not
// safe for concurrent use.
type upload struct {
	ctx    context.Context
	peers  *peers
	to     string
	number uint64

	part  []byte // length prefix and unsent bytes
	bytes uint64
	sum   uint32
	pipe  *io.PipeWriter // nil before the stream
	sent  chan error
}

const partHead = 4

func (w *upload) Write(b []byte) (int, error) {
	w.bytes += uint64(len(b))
	w.sum = crc32c.Add(w.sum, b)
	for left := b; len(left) > 0; {
		if len(w.part) == partHead+filePartBytes {
			if err := w.flush(); err != nil {
				return 0, err
			}
		}
		n := min(len(left), partHead+filePartBytes-len(w.part))
		w.part, left = append(w.part, left[:n]...), left[n:]
	}
	return len(b), nil
}

func (w *upload) flush() error {
	if err := w.peers.failStop.err(); err != nil {
		return err
	}
	if w.pipe == nil {
		w.begin()
	}
	binary.LittleEndian.PutUint32(w.part, uint32(len(w.part)-partHead))
	_, err := w.pipe.Write(w.part)
	w.part = w.part[:partHead]
	return err
}

func (w *upload) begin() {
	r, pipe := io.Pipe()
	w.pipe, w.sent = pipe, make(chan error, 1)
	go func() {
		f, err := w.peers.net.Stream(w.ctx, w.to, network.Frame{Kind: sendFile, Call: w.number}, r)
		if err == nil {
			_, err = responseBody(f)
		}
		_ = r.CloseWithError(cmp.Or(err, errNoPendingFetch)) // never fails
		w.sent <- err
	}()
}

// finish closes the stream and builds the response. err is the handler's error.
func (w *upload) finish(err error) ([]byte, error) {
	if w.pipe != nil {
		if err == nil && len(w.part) > partHead {
			err = w.flush()
		}
		if err == nil {
			err = w.flush() // empty terminating chunk
		}
		_ = w.pipe.CloseWithError(err) // never fails
		err = cmp.Or(err, <-w.sent)
	}
	if err != nil {
		return nil, err
	}
	response := binary.LittleEndian.AppendUint64(make([]byte, 0, 8+4+len(w.part)), w.bytes)
	return append(binary.LittleEndian.AppendUint32(response, w.sum), w.part[partHead:]...), nil
}
