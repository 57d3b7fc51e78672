package network

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/sys/loglimit"
)

// TCPConfig configures a TCP network. Listen is required.
type TCPConfig struct {
	// Name is the node's human-readable name, which its certificate must match. It defaults to the
	// node ID.
	Name string
	// Listen is the address, host:port, that other nodes connect to.
	Listen string
	// Advertise is the address announced to peers. It defaults to the listener's.
	Advertise string
	// Peers maps node IDs to initial addresses, which Open dials so that peers learn this node's
	// address. A peer's advertised address overrides its entry.
	Peers map[string]string
	// Certificates enables TLS. Without it only loopback addresses are allowed (N5).
	Certificates *Certificates
	// Insecure allows other addresses without TLS. Anyone who can reach the port can then read and
	// change all data.
	Insecure bool
	// AnswerDiscovery handles Discover requests. It may be called concurrently, and before Open.
	// Nil rejects them.
	AnswerDiscovery func(ctx context.Context, peer Caller, request []byte) (response []byte, err error)
	Logger          *slog.Logger
}

// TCP limits.
const (
	// handshakeTimeout is enough for TLS between continents.
	handshakeTimeout = 5 * time.Second
	dialTimeout      = time.Second
	// handshakesMax limits unidentified connections.
	handshakesMax = 32
	// streamsMax is small because each inbound snapshot is written to disk.
	streamsMax = 4
	// discoveriesMax is small because few nodes start at once, and they retry.
	discoveriesMax = 8
	// linksMax is far above any practical cluster size. Stale links are evicted.
	linksMax = 64
)

// TCP is a Network over TCP.
type TCP struct {
	cfg         TCPConfig
	listener    net.Listener
	certs       *certLoader // nil without TLS
	incarnation uint64
	self        atomic.Pointer[Self]  // nil before Open
	stranger    atomic.Pointer[hello] // last peer to connect before Open
	receiver    Receiver

	ctx         context.Context
	cancel      context.CancelFunc
	loops       sync.WaitGroup
	handshakes  chan struct{}
	streams     chan struct{}
	discoveries chan struct{}
	repeated    loglimit.Lines

	mu        sync.Mutex // guards the fields below
	closed    bool
	links     map[string]*link
	addresses map[string]string
	names     map[string]string // by node id
	open      map[net.Conn]bool
}

var _ Network = (*TCP)(nil)

// NewTCP starts listening. It serves discovery immediately, and other connections after Open.
func NewTCP(cfg TCPConfig) (*TCP, error) {
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	t := &TCP{
		cfg: cfg, incarnation: rand.Uint64(), handshakes: make(chan struct{}, handshakesMax), streams: make(chan struct{}, streamsMax), discoveries: make(chan struct{}, discoveriesMax),
		links: make(map[string]*link), addresses: make(map[string]string), names: make(map[string]string), open: make(map[net.Conn]bool),
	}
	t.cfg.Peers = maps.Clone(cfg.Peers)
	for node, address := range cfg.Peers {
		t.addresses[node] = address
	}
	if cfg.Certificates != nil {
		k, err := newCertLoader(*cfg.Certificates, func(err error) { t.warn("cannot reload certificates; keeping the previous ones", "", err) })
		if err != nil {
			return nil, fmt.Errorf("open cluster network: %w", err)
		}
		t.certs = k
	}
	if err := errors.Join(t.checkAddress(cfg.Listen), cfg.checkAdvertise()); err != nil {
		return nil, fmt.Errorf("open cluster network: %w", err)
	}
	l, err := net.Listen("tcp", cfg.Listen)
	if err != nil {
		return nil, fmt.Errorf("open cluster network: %w", err)
	}
	t.listener = l
	if t.cfg.Advertise == "" {
		t.cfg.Advertise = l.Addr().String()
	}
	t.ctx, t.cancel = context.WithCancel(context.Background())
	if cfg.AnswerDiscovery != nil {
		t.loops.Go(t.accept)
	}
	return t, nil
}

func (c TCPConfig) checkAdvertise() error {
	a, err := net.ResolveTCPAddr("tcp", c.Listen)
	if err == nil && c.Advertise == "" && (a.IP == nil || a.IP.IsUnspecified()) {
		return fmt.Errorf("%s is a wildcard address: set Advertise to the address that other nodes use", c.Listen)
	}
	return err
}

// checkAddress restricts unencrypted traffic to loopback (N5).
func (t *TCP) checkAddress(address string) error {
	if t.certs != nil || t.cfg.Insecure {
		return nil
	}
	a, err := net.ResolveTCPAddr("tcp", address)
	if err != nil {
		return err
	}
	if !a.IP.IsLoopback() {
		return fmt.Errorf("%s is not a loopback address: nodes on other machines need certificates (or the setting that allows insecure connections)", address)
	}
	return nil
}

// Address returns the advertised address.
func (t *TCP) Address() string { return t.cfg.Advertise }

// SetPeer sets a node's address.
func (t *TCP) SetPeer(node, address string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.addresses[node] = address
}

// Forget drops a node's connection, address and name. The node may reconnect.
func (t *TCP) Forget(node string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.addresses, node)
	delete(t.names, node)
	delete(t.cfg.Peers, node)
	if l := t.links[node]; l != nil {
		l.cancel()
		delete(t.links, node)
	}
}

// SetName sets the name that a node's certificate must match.
func (t *TCP) SetName(node, name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.names[node] = name
}

// me returns this node's identity, which is zero before Open.
func (t *TCP) me() Self {
	if self := t.self.Load(); self != nil {
		return *self
	}
	return Self{}
}

func (t *TCP) name() string { return cmp.Or(t.cfg.Name, t.me().Node) }

// Open begins to accept connections.
func (t *TCP) Open(self Self, r Receiver) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed || t.receiver != nil {
		return ErrClosed
	}
	if t.certs != nil {
		cert, _ := t.certs.reload()
		if name := cmp.Or(t.cfg.Name, self.Node); !certMatchesNode(cert.Leaf, self.Cluster, name) {
			return fmt.Errorf("open cluster network: the certificate %s does not name this node: it needs the URI scrip://%s/%s",
				t.cfg.Certificates.Certificate, self.Cluster, name)
		}
	}
	t.receiver = r
	t.self.Store(&self)
	if t.cfg.AnswerDiscovery == nil {
		t.loops.Go(t.accept)
	}
	for node := range t.cfg.Peers {
		if node == self.Node {
			continue
		}
		if _, err := t.linkLocked(node); err != nil {
			return err
		}
	}
	return nil
}

// Close implements Network.
func (t *TCP) Close() error {
	t.mu.Lock()
	if t.closed {
		t.mu.Unlock()
		return nil
	}
	t.closed = true
	t.cancel()
	err := t.listener.Close()
	for c := range t.open {
		_ = c.Close() // its user gets an I/O error
	}
	t.mu.Unlock()
	t.loops.Wait()
	return err
}

// track registers a connection for Close.
func (t *TCP) track(c net.Conn) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		_ = c.Close() // nothing was sent
		return false
	}
	t.open[c] = true
	return true
}

func (t *TCP) drop(c net.Conn) {
	t.mu.Lock()
	delete(t.open, c)
	t.mu.Unlock()
	_ = c.Close() // Lost reports any dropped frames
}

func (t *TCP) accept() {
	for {
		c, err := t.listener.Accept()
		if t.ctx.Err() != nil {
			return
		}
		if err != nil {
			t.warn("cannot accept peer connections", "", err)
			select {
			case <-t.ctx.Done():
			case <-time.After(100 * time.Millisecond):
			}
			continue
		}
		select {
		case t.handshakes <- struct{}{}:
		default:
			_ = c.Close() // too many pending handshakes (P10)
			continue
		}
		if !t.track(c) {
			return
		}
		t.loops.Go(func() { t.serveConn(c) })
	}
}

func (t *TCP) serveConn(raw net.Conn) {
	c, h, err := t.serverHandshake(raw)
	<-t.handshakes
	if err != nil {
		t.drop(raw)
		if t.ctx.Err() == nil {
			t.warn("rejected a peer connection", hostOf(raw.RemoteAddr()), err)
		}
		return
	}
	switch h.purpose {
	case forStream:
		t.serveStream(c, h.node)
		t.drop(raw)
		return
	case forDiscovery:
		t.serveDiscovery(c, h)
		t.drop(raw)
		return
	}
	l, err := t.link(h.node)
	if err != nil {
		t.drop(raw)
		return
	}
	l.offer(&conn{Conn: c, raw: raw, dialer: h.node, incarnation: h.incarnation, since: time.Now()})
}

// hostOf strips the ephemeral port, which would defeat log rate limiting.
func hostOf(a net.Addr) string {
	host, _, err := net.SplitHostPort(a.String())
	if err != nil {
		return a.String()
	}
	return host
}

// warn logs a rate-limited warning.
func (t *TCP) warn(text, about string, err error) {
	if left, due := t.repeated.Due(text+about, time.Now()); due {
		t.cfg.Logger.Warn("cluster: "+text, "about", about, "error", err, "since_last_line", left)
	}
}
