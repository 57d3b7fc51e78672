package network

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"time"
)

func (t *TCP) answer(raw net.Conn) (net.Conn, hello, error) {
	if err := raw.SetDeadline(time.Now().Add(handshakeLimit)); err != nil {
		return nil, hello{}, err
	}
	c := raw
	if t.keeper != nil {
		c = tls.Server(raw, t.keeper.config())
	}
	h, err := readHello(c)
	if err != nil {
		return nil, h, t.explain(err)
	}
	refusal := t.judge(h)
	if refusal == "" {
		refusal = t.proves(c, h)
	}
	if _, err := c.Write(appendHello(nil, t.hello(h.purpose, refusal))); err != nil {
		return nil, h, err
	}
	if refusal != "" {
		return nil, h, fmt.Errorf("%w: %s", ErrRefused, refusal)
	}
	if h.address != "" && h.purpose != forDiscovery {
		t.SetPeer(h.node, h.address)
	}
	return c, h, raw.SetDeadline(time.Time{})
}

// judge returns the reason to reject an inbound connection, or "".
func (t *TCP) judge(h hello) string {
	switch h.purpose {
	case forFrames, forStream:
		if t.self.Load() == nil {
			t.stranger.Store(&h)
			return "this node has no cluster yet"
		}
		return h.judge(t.me(), "")
	case forDiscovery:
		if t.cfg.AnswerDiscovery == nil {
			return "this node accepts only cluster members"
		}
		return h.judgeVersion(t.me())
	}
	return fmt.Sprintf("unknown connection purpose %d", h.purpose)
}

func (t *TCP) hello(p purpose, refusal string) hello {
	return hello{
		oldest: oldestVersion, newest: newestVersion, purpose: p, life: t.life,
		cluster: t.me().Cluster, node: t.me().Node, address: t.cfg.Advertise, refusal: refusal, name: t.name(),
	}
}

// proves returns the reason the peer's certificate does not match h, or "".
func (t *TCP) proves(c net.Conn, h hello) string {
	s, ok := c.(*tls.Conn)
	if !ok {
		return ""
	}
	cluster, name := t.CertifiedCluster(), cmp.Or(h.name, h.node)
	if certs := s.ConnectionState().PeerCertificates; len(certs) == 0 || !names(certs[0], cluster, name) {
		return fmt.Sprintf("the certificate does not name node %s: it needs the URI scrip://%s/%s", name, cluster, name)
	}
	t.mu.Lock()
	known := t.names[h.node]
	t.mu.Unlock()
	if known == h.node && h.purpose == forDiscovery {
		return "" // a removed node may query its status, even if its name was reused
	}
	if known != "" && known != name {
		return fmt.Sprintf("the certificate is for node %s, and %s is node %s", name, h.node, known)
	}
	return ""
}

// CertifiedCluster returns the cluster named in this node's certificate, or "" without TLS.
func (t *TCP) CertifiedCluster() string {
	if t.keeper == nil {
		return ""
	}
	own, _ := t.keeper.newest()
	return clusterOf(own.Leaf)
}

// CertificateEnd returns the expiry of this node's certificate, or false without TLS.
func (t *TCP) CertificateEnd() (time.Time, bool) {
	if t.keeper == nil {
		return time.Time{}, false
	}
	return t.keeper.end(), true
}

// dial connects to a node and performs the handshake.
func (t *TCP) dial(ctx context.Context, node string, p purpose) (c, raw net.Conn, h hello, err error) {
	t.mu.Lock()
	address := t.addresses[node]
	t.mu.Unlock()
	if address == "" {
		return nil, nil, h, fmt.Errorf("%w: no address of node %s is known", ErrUnreachable, node)
	}
	return t.call(ctx, address, func(h hello) string { return h.judge(t.me(), node) }, p)
}

// call dials an address. The callback returns a reason to reject the peer, or "".
func (t *TCP) call(ctx context.Context, address string, judge func(hello) string, p purpose) (c, raw net.Conn, h hello, err error) {
	if err := t.mayUse(address); err != nil {
		return nil, nil, h, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	raw, err = (&net.Dialer{Timeout: dialLimit}).DialContext(ctx, "tcp", address)
	if errors.Is(err, syscall.ECONNREFUSED) {
		return nil, nil, h, fmt.Errorf("%w: nothing is listening at that address: %w", ErrUnreachable, err)
	}
	if err != nil {
		return nil, nil, h, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	if !t.keep(raw) {
		return nil, nil, h, ErrClosed
	}
	if c, h, err = t.introduce(raw, judge, p); err != nil {
		t.drop(raw)
		return nil, nil, h, err
	}
	return c, raw, h, nil
}

// notANode explains a discovery handshake with something other than a node, usually because --join
// was given the API address.
func notANode(p purpose, err error) error {
	var plain tls.RecordHeaderError
	switch {
	case p != forDiscovery:
	case errors.Is(err, os.ErrDeadlineExceeded):
		return fmt.Errorf("the peer did not complete the handshake: is this a node's --cluster-addr? (%w)", err)
	case errors.Is(err, errNotScrip), errors.Is(err, io.EOF), errors.As(err, &plain):
		return fmt.Errorf("invalid handshake from the peer: is this a node's --cluster-addr, and do both nodes use TLS, or neither? (%w)", err)
	}
	return err
}

func (t *TCP) introduce(raw net.Conn, judge func(hello) string, p purpose) (net.Conn, hello, error) {
	if err := raw.SetDeadline(time.Now().Add(handshakeLimit)); err != nil {
		return nil, hello{}, err
	}
	c := raw
	if t.keeper != nil {
		c = tls.Client(raw, t.keeper.config())
	}
	if _, err := c.Write(appendHello(nil, t.hello(p, ""))); err != nil {
		return nil, hello{}, fmt.Errorf("%w: %w", ErrRefused, t.explain(notANode(p, err)))
	}
	h, err := readHello(c)
	if err != nil {
		return nil, h, fmt.Errorf("%w: %w", ErrRefused, t.explain(notANode(p, err)))
	}
	refusal := h.refusal
	if refusal == "" {
		refusal = judge(h)
	}
	if refusal == "" {
		refusal = t.proves(c, h)
	}
	if refusal != "" {
		return nil, h, fmt.Errorf("%w: %s", ErrRefused, refusal)
	}
	return c, h, raw.SetDeadline(time.Time{})
}
