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

func (t *TCP) serverHandshake(raw net.Conn) (net.Conn, hello, error) {
	if err := raw.SetDeadline(time.Now().Add(handshakeTimeout)); err != nil {
		return nil, hello{}, err
	}
	c := raw
	if t.certs != nil {
		c = tls.Server(raw, t.certs.config())
	}
	h, err := readHello(c)
	if err != nil {
		return nil, h, t.explain(err)
	}
	rejection := t.checkHello(h)
	if rejection == "" {
		rejection = t.checkCertificate(c, h)
	}
	if _, err := c.Write(appendHello(nil, t.hello(h.purpose, rejection))); err != nil {
		return nil, h, err
	}
	if rejection != "" {
		return nil, h, fmt.Errorf("%w: %s", ErrRefused, rejection)
	}
	if h.address != "" && h.purpose != forDiscovery {
		t.SetPeer(h.node, h.address)
	}
	return c, h, raw.SetDeadline(time.Time{})
}

// checkHello returns the reason to reject an inbound connection, or "".
func (t *TCP) checkHello(h hello) string {
	switch h.purpose {
	case forFrames, forStream:
		if t.self.Load() == nil {
			t.stranger.Store(&h)
			return "this node has no cluster yet"
		}
		return h.check(t.me(), "")
	case forDiscovery:
		if t.cfg.AnswerDiscovery == nil {
			return "this node accepts only cluster members"
		}
		return h.checkVersion(t.me())
	}
	return fmt.Sprintf("unknown connection purpose %d", h.purpose)
}

func (t *TCP) hello(p purpose, rejection string) hello {
	return hello{
		oldest: oldestVersion, newest: newestVersion, purpose: p, incarnation: t.incarnation,
		cluster: t.me().Cluster, node: t.me().Node, address: t.cfg.Advertise, rejection: rejection, name: t.name(),
	}
}

// checkCertificate returns the reason the peer's certificate does not match h, or "".
func (t *TCP) checkCertificate(c net.Conn, h hello) string {
	s, ok := c.(*tls.Conn)
	if !ok {
		return ""
	}
	cluster, name := t.CertifiedCluster(), cmp.Or(h.name, h.node)
	if certs := s.ConnectionState().PeerCertificates; len(certs) == 0 || !certMatchesNode(certs[0], cluster, name) {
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
	if t.certs == nil {
		return ""
	}
	cert, _ := t.certs.reload()
	return clusterOf(cert.Leaf)
}

// CertificateEnd returns the expiry of this node's certificate, or false without TLS.
func (t *TCP) CertificateEnd() (time.Time, bool) {
	if t.certs == nil {
		return time.Time{}, false
	}
	return t.certs.expiry(), true
}

// dial connects to a node and performs the handshake.
func (t *TCP) dial(ctx context.Context, node string, p purpose) (c, raw net.Conn, h hello, err error) {
	t.mu.Lock()
	address := t.addresses[node]
	t.mu.Unlock()
	if address == "" {
		return nil, nil, h, fmt.Errorf("%w: no address of node %s is known", ErrUnreachable, node)
	}
	return t.call(ctx, address, func(h hello) string { return h.check(t.me(), node) }, p)
}

// call dials an address. The callback returns a reason to reject the peer, or "".
func (t *TCP) call(ctx context.Context, address string, check func(hello) string, p purpose) (c, raw net.Conn, h hello, err error) {
	if err := t.checkAddress(address); err != nil {
		return nil, nil, h, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	raw, err = (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, "tcp", address)
	if errors.Is(err, syscall.ECONNREFUSED) {
		return nil, nil, h, fmt.Errorf("%w: nothing is listening at that address: %w", ErrUnreachable, err)
	}
	if err != nil {
		return nil, nil, h, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	if !t.track(raw) {
		return nil, nil, h, ErrClosed
	}
	if c, h, err = t.clientHandshake(raw, check, p); err != nil {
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

func (t *TCP) clientHandshake(raw net.Conn, check func(hello) string, p purpose) (net.Conn, hello, error) {
	if err := raw.SetDeadline(time.Now().Add(handshakeTimeout)); err != nil {
		return nil, hello{}, err
	}
	c := raw
	if t.certs != nil {
		c = tls.Client(raw, t.certs.config())
	}
	if _, err := c.Write(appendHello(nil, t.hello(p, ""))); err != nil {
		return nil, hello{}, fmt.Errorf("%w: %w", ErrRefused, t.explain(notANode(p, err)))
	}
	h, err := readHello(c)
	if err != nil {
		return nil, h, fmt.Errorf("%w: %w", ErrRefused, t.explain(notANode(p, err)))
	}
	rejection := h.rejection
	if rejection == "" {
		rejection = check(h)
	}
	if rejection == "" {
		rejection = t.checkCertificate(c, h)
	}
	if rejection != "" {
		return nil, h, fmt.Errorf("%w: %s", ErrRefused, rejection)
	}
	return c, h, raw.SetDeadline(time.Time{})
}
