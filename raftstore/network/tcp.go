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

	"github.com/scrip-engine/scrip/internal/loglimit"
)

// TCPConfig of a TCP network. Listen is required.
type TCPConfig struct {
	// Name is by which people know this node, and what its certificate proves. Default: its id.
	Name string
	// Listen is the address, host:port, that other nodes connect to.
	Listen string
	// Advertise is the address that they are told. Default: the one that is listened on.
	Advertise string
	// Peers are the addresses of other nodes, by node id. They are called at once, and so
	// learn where this node is. What a node says of itself counts from then on.
	Peers map[string]string
	// Certificates for TLS. Without them only loopback addresses are used (N5).
	Certificates *Certificates
	// Insecure allows other addresses without TLS: whoever can reach the port can then
	// read and change everything.
	Insecure bool
	// AnswerDiscovery answers who is no member yet: see Discover. It is called from any goroutine, also
	// before Open. Without it nobody is answered.
	AnswerDiscovery func(ctx context.Context, who Caller, question []byte) (answer []byte, err error)
	Logger          *slog.Logger

	// Deprecated: Use AnswerDiscovery, which takes precedence.
	Knocked func(ctx context.Context, who Caller, question []byte) (answer []byte, err error)
}

// Bounds of a TCP network.
const (
	// handshakeLimit is enough for TLS between continents.
	handshakeLimit = 5 * time.Second
	dialLimit      = time.Second
	// handshakesMax bounds connections that have not said who they are.
	handshakesMax = 32
	// streamsMax: a node gets few snapshots at once, and each is written to disk.
	streamsMax = 4
	// discoveriesMax: few nodes begin at once, and each asks again.
	discoveriesMax = 8
	// linksMax is far above any number of nodes that raft is good for. Those of nodes that are gone make way.
	linksMax = 64
)

// TCP is a Network over TCP.
type TCP struct {
	cfg      TCPConfig
	listener net.Listener
	keeper   *keeper // nil without TLS
	life     uint64
	self     atomic.Pointer[Self]  // nil before Open
	stranger atomic.Pointer[hello] // who has called before that
	receiver Receiver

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

// NewTCP listens. Discovery is answered at once, other connections after Open.
func NewTCP(cfg TCPConfig) (*TCP, error) {
	if cfg.AnswerDiscovery == nil {
		cfg.AnswerDiscovery = cfg.Knocked
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	t := &TCP{
		cfg: cfg, life: rand.Uint64(), handshakes: make(chan struct{}, handshakesMax), streams: make(chan struct{}, streamsMax), discoveries: make(chan struct{}, discoveriesMax),
		links: make(map[string]*link), addresses: make(map[string]string), names: make(map[string]string), open: make(map[net.Conn]bool),
	}
	t.cfg.Peers = maps.Clone(cfg.Peers)
	for node, address := range cfg.Peers {
		t.addresses[node] = address
	}
	if cfg.Certificates != nil {
		k, err := newKeeper(*cfg.Certificates, func(err error) { t.warn("cannot reload certificates; keeping the previous ones", "", err) })
		if err != nil {
			return nil, fmt.Errorf("open cluster network: %w", err)
		}
		t.keeper = k
	}
	if err := errors.Join(t.mayUse(cfg.Listen), cfg.advertises()); err != nil {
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

// advertises returns why other nodes could not be told where this one is.
func (c TCPConfig) advertises() error {
	a, err := net.ResolveTCPAddr("tcp", c.Listen)
	if err == nil && c.Advertise == "" && (a.IP == nil || a.IP.IsUnspecified()) {
		return fmt.Errorf("%s is a wildcard address: set Advertise to the address that other nodes use", c.Listen)
	}
	return err
}

// mayUse keeps what is not encrypted on this machine (N5).
func (t *TCP) mayUse(address string) error {
	if t.keeper != nil || t.cfg.Insecure {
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

// Address is what other nodes are told.
func (t *TCP) Address() string { return t.cfg.Advertise }

// SetPeer tells where a node is reached.
func (t *TCP) SetPeer(node, address string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.addresses[node] = address
}

// Forget ends what there is of a node that is listed no more. It may come again.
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

// SetName tells the name of a node. Whoever has the certificate of another name is not this node.
func (t *TCP) SetName(node, name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.names[node] = name
}

// me is this node; without a cluster and an id before Open.
func (t *TCP) me() Self {
	if self := t.self.Load(); self != nil {
		return *self
	}
	return Self{}
}

// name is what this node is called.
func (t *TCP) name() string { return cmp.Or(t.cfg.Name, t.me().Node) }

// Open begins to accept connections.
func (t *TCP) Open(self Self, r Receiver) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed || t.receiver != nil {
		return ErrClosed
	}
	if t.keeper != nil {
		own, _ := t.keeper.newest()
		if name := cmp.Or(t.cfg.Name, self.Node); !names(own.Leaf, self.Cluster, name) {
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
		_ = c.Close() // whoever uses it finds out
	}
	t.mu.Unlock()
	t.loops.Wait()
	return err
}

// keep notes an open connection, for Close.
func (t *TCP) keep(c net.Conn) bool {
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
	_ = c.Close() // what was lost with it is told by Lost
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
			_ = c.Close() // too many that have not said who they are (P10)
			continue
		}
		if !t.keep(c) {
			return
		}
		t.loops.Go(func() { t.welcome(c) })
	}
}

// welcome is the called side of a handshake.
func (t *TCP) welcome(raw net.Conn) {
	c, h, err := t.answer(raw)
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
	l.offer(&conn{Conn: c, raw: raw, by: h.node, life: h.life, since: time.Now()})
}

// hostOf is the machine of a caller. The port is another one at each call, and would make each
// line a new one.
func hostOf(a net.Addr) string {
	host, _, err := net.SplitHostPort(a.String())
	if err != nil {
		return a.String()
	}
	return host
}

// warn writes the first of lines that repeat themselves.
func (t *TCP) warn(text, about string, err error) {
	if left, due := t.repeated.Due(text+about, time.Now()); due {
		t.cfg.Logger.Warn("cluster: "+text, "about", about, "error", err, "since_last_line", left)
	}
}
