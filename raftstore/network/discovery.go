package network

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"
)

// Caller identifies the other party in discovery, which need not be a cluster member. With TLS,
// Name is authenticated.
type Caller struct {
	Cluster     string // empty until assigned
	Node        string // node ID; empty until assigned
	Name        string
	Address     string // advertised address
	incarnation uint64 // random per process
}

// discoveryTimeout covers a request and its response.
const discoveryTimeout = 10 * time.Second

// Discover sends a request to the node at address, regardless of its cluster. Nodes use it to find
// a cluster to join, or peers that have moved. A rejection wraps ErrRefused.
func (t *TCP) Discover(ctx context.Context, address string, request []byte) (Caller, []byte, error) {
	c, raw, h, err := t.call(ctx, address, func(h hello) string { return h.checkVersion(t.me()) }, forDiscovery)
	if err != nil {
		return Caller{}, nil, err
	}
	defer t.drop(raw)
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })() // unblocks the I/O below
	peer := h.caller()
	if err := raw.SetDeadline(time.Now().Add(discoveryTimeout)); err != nil {
		return peer, nil, err
	}
	_, err = c.Write(AppendFrame(nil, Frame{Body: request}))
	var f Frame
	if err == nil {
		f, err = ReadFrame(c)
	}
	if err != nil {
		return peer, nil, fmt.Errorf("%w: %w", ErrUnreachable, errors.Join(err, ctx.Err()))
	}
	if f.State != Answer {
		return peer, nil, fmt.Errorf("%w: %s", ErrRefused, f.Body)
	}
	return peer, f.Body, nil
}

func (h hello) caller() Caller { return Caller{h.cluster, h.node, h.name, h.address, h.incarnation} }

// Twin returns node's address if it is connected through a different process than the given
// caller's, and "" otherwise. A process that has just exited may briefly still count.
func (t *TCP) Twin(node string, peer Caller) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	l := t.links[node]
	if l == nil {
		return ""
	}
	if incarnation := l.connectedIncarnation.Load(); incarnation == 0 || incarnation == peer.incarnation {
		return ""
	}
	return t.addresses[node]
}

// IsMe reports whether the caller is this process, reached through an alias of its address.
func (t *TCP) IsMe(peer Caller) bool { return peer.incarnation == t.incarnation }

// Stranger returns a node that tried to connect as a cluster peer before Open, if any.
func (t *TCP) Stranger() (Caller, bool) {
	if h := t.stranger.Load(); h != nil {
		return h.caller(), true
	}
	return Caller{}, false
}

func (t *TCP) serveDiscovery(c net.Conn, h hello) {
	select {
	case t.discoveries <- struct{}{}:
		defer func() { <-t.discoveries }()
	default:
		return // the caller tries again later
	}
	if err := c.SetDeadline(time.Now().Add(discoveryTimeout)); err != nil {
		return
	}
	f, err := ReadFrame(c)
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(t.ctx, discoveryTimeout)
	defer cancel()
	response := Frame{State: Answer}
	if response.Body, err = t.cfg.AnswerDiscovery(ctx, h.caller(), f.Body); err != nil {
		response = Frame{State: Refusal, Body: []byte(err.Error())}
	}
	_, _ = c.Write(AppendFrame(nil, response)) // the caller retries
}
