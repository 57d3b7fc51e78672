package network

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"io"
	"log/slog"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// peer is one node, which answers every request with its body.
type peer struct {
	*TCP
	got  chan Frame
	lost chan string // ids; with "!" where the process has ended
}

func (p *peer) Receive(from string, f Frame) {
	if f.State == Request {
		f.State = Answer
		_ = p.Send(from, f) // a test that waits for the answer fails
		return
	}
	p.got <- f
}

func (p *peer) ReceiveStream(_ context.Context, _ string, f Frame, body io.Reader) Frame {
	if string(f.Body) == "no" {
		return Frame{State: Refusal, Body: []byte("not wanted")}
	}
	b, err := io.ReadAll(io.LimitReader(body, int64(f.Call)))
	if err != nil {
		return Frame{State: Refusal, Body: []byte(err.Error())}
	}
	return Frame{State: Answer, Body: b}
}

func (p *peer) Lost(node string, ended bool, _ error) {
	if ended {
		node += "!"
	}
	select {
	case p.lost <- node:
	default: // nobody looks any more
	}
}

func open(t *testing.T, cluster, node string, cfg TCPConfig) *peer {
	t.Helper()
	if cfg.Listen == "" {
		cfg.Listen = "127.0.0.1:0"
	}
	n, err := NewTCP(cfg)
	if err != nil {
		t.Fatal(err)
	}
	p := &peer{n, make(chan Frame, 16), make(chan string, 64)}
	if err := p.Open(Self{cluster, node}, p); err != nil {
		t.Fatal(errors.Join(err, n.Close()))
	}
	t.Cleanup(func() { _ = p.Close() }) // tests that care close themselves
	return p
}

// ask sends until an answer comes: the first frames may be lost with a surplus connection.
func ask(t *testing.T, p *peer, node, text string) {
	t.Helper()
	for range 100 {
		if err := p.Send(node, Frame{Kind: 1, Call: 5, Body: []byte(text)}); err != nil {
			select {
			case <-time.After(10 * time.Millisecond):
			case <-p.got:
			}
			continue
		}
		select {
		case f := <-p.got:
			if string(f.Body) != text {
				continue // of a question before
			}
			return
		case <-time.After(100 * time.Millisecond):
		}
	}
	t.Fatalf("no answer from %s: %v", node, p.Failure(node))
}

// Without it: a group of nodes would have a connection for each direction and group, or none.
func TestTwoNodesShareOneConnection(t *testing.T) {
	a := open(t, "c", "a", TCPConfig{})
	b := open(t, "c", "b", TCPConfig{Peers: map[string]string{"a": a.Address()}})
	ask(t, b, "a", "from b")
	ask(t, a, "b", "from a") // a has learned the address, and needs none
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.open) != 1 {
		t.Errorf("%d connections", len(a.open))
	}
}

// Without it: nodes that call each other at once would close each other's connection for ever.
func TestTwoNodesThatCallAtOnceFindEachOther(t *testing.T) {
	a := open(t, "c", "a", TCPConfig{})
	b := open(t, "c", "b", TCPConfig{Peers: map[string]string{"a": a.Address()}})
	a.SetPeer("b", b.Address())
	done := make(chan struct{})
	go func() { defer close(done); ask(t, a, "b", "from a") }()
	ask(t, b, "a", "from b")
	<-done
}

// Without it: a node of another cluster would get this one's log, or an operator would not
// know why it does not.
func TestForeignNodeIsRejectedWithReason(t *testing.T) {
	a := open(t, "c", "a", TCPConfig{})
	try := func(cluster, node, called, want string) {
		t.Helper()
		p := open(t, cluster, node, TCPConfig{Peers: map[string]string{called: a.Address()}})
		_, err := p.Stream(context.Background(), called, Frame{}, nil)
		if !errors.Is(err, ErrRefused) || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	try("other", "b", "a", "node b belongs to cluster other, node a to cluster c")
	try("c", "a", "x", "two have the same id")
	try("c", "b", "x", "reached node a, but expected node x")
	h := hello{oldest: 8, newest: 9, node: "z", cluster: "c"}
	if got := h.check(Self{"c", "a"}, ""); !strings.Contains(got, "speaks versions 8 to 9") {
		t.Error(got)
	}
}

// Without it: nobody could tell a process that has ended from a slow network.
func TestPeerExitIsReported(t *testing.T) {
	a := open(t, "c", "a", TCPConfig{})
	b := open(t, "c", "b", TCPConfig{Peers: map[string]string{"a": a.Address()}})
	ask(t, b, "a", "x")
	if err := a.Close(); err != nil {
		t.Fatal(err)
	}
	for got := range b.lost {
		if got == "a!" {
			break
		}
	}
	again := open(t, "c", "a", TCPConfig{Listen: a.Address()})
	ask(t, b, "a", "y")
	ask(t, again, "b", "z")
}

// Without it: a snapshot that nobody wants would be sent whole.
func TestAStreamSendsItsBodyOnlyWhenItIsWanted(t *testing.T) {
	a := open(t, "c", "a", TCPConfig{})
	b := open(t, "c", "b", TCPConfig{Peers: map[string]string{"a": a.Address()}})
	body := bytes.Repeat([]byte("snapshot"), 1<<16)
	f, err := b.Stream(context.Background(), "a", Frame{Call: uint64(len(body))}, bytes.NewReader(body))
	if err != nil || f.State != Answer || !bytes.Equal(f.Body, body) {
		t.Fatalf("%d bytes, %v", len(f.Body), err)
	}
	left := bytes.NewReader(body)
	f, err = b.Stream(context.Background(), "a", Frame{Body: []byte("no")}, left)
	if err != nil || f.State != Refusal || left.Len() != len(body) {
		t.Fatalf("%+v, %v, %d bytes left", f, err, left.Len())
	}
	gone, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := b.Stream(gone, "a", Frame{Call: 1}, left); !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}

// authority signs certificates for nodes.
type authority struct {
	t    *testing.T
	dir  string
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

func newAuthority(t *testing.T) *authority {
	a := &authority{t: t, dir: t.TempDir()}
	a.key, a.cert = a.sign("ca", &x509.Certificate{IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign})
	return a
}

func (a *authority) sign(name string, c *x509.Certificate) (*ecdsa.PrivateKey, *x509.Certificate) {
	a.t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		a.t.Fatal(err)
	}
	c.SerialNumber, c.Subject = big.NewInt(time.Now().UnixNano()), pkix.Name{CommonName: name}
	c.NotBefore, c.NotAfter = time.Now().Add(-time.Hour), time.Now().Add(time.Hour)
	parent, signer := a.cert, a.key
	if parent == nil {
		parent, signer = c, key
	}
	der, err := x509.CreateCertificate(rand.Reader, c, parent, &key.PublicKey, signer)
	if err != nil {
		a.t.Fatal(err)
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		a.t.Fatal(err)
	}
	a.write(name+".crt", "CERTIFICATE", der)
	a.write(name+".key", "PRIVATE KEY", private)
	signed, err := x509.ParseCertificate(der)
	if err != nil {
		a.t.Fatal(err)
	}
	return key, signed
}

func (a *authority) write(name, kind string, der []byte) {
	a.t.Helper()
	if err := os.WriteFile(filepath.Join(a.dir, name), pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
		a.t.Fatal(err)
	}
}

// node makes a certificate in the files of name.
func (a *authority) node(name, cluster, node string) *Certificates {
	a.sign(name, &x509.Certificate{URIs: []*url.URL{{Scheme: "scrip", Host: cluster, Path: "/" + node}}})
	return &Certificates{Certificate: filepath.Join(a.dir, name+".crt"), Key: filepath.Join(a.dir, name+".key"), Authority: filepath.Join(a.dir, "ca.crt")}
}

// Without it: whoever reaches the port could be any node, and certificates that end would
// take the cluster with them.
func TestCertificatesAuthenticateAndReload(t *testing.T) {
	ours, theirs := newAuthority(t), newAuthority(t)
	a := open(t, "c", "a", TCPConfig{Certificates: ours.node("a", "c", "a")})
	peers := map[string]string{"a": a.Address()}
	b := open(t, "c", "b", TCPConfig{Certificates: ours.node("b", "c", "b"), Peers: peers})
	ask(t, b, "a", "x")
	if n := b.Connected(); n != 1 {
		t.Errorf("%d connections", n)
	}

	stream := func(p *peer) error {
		_, err := p.Stream(context.Background(), "a", Frame{Body: []byte("no")}, nil)
		return err
	}
	if err := stream(open(t, "c", "p", TCPConfig{Peers: peers})); err == nil {
		t.Error("a node without a certificate was let in")
	}
	if err := stream(open(t, "c", "f", TCPConfig{Certificates: theirs.node("f", "c", "f"), Peers: peers})); err == nil {
		t.Error("a certificate of another authority was let in")
	}
	d := open(t, "c", "d", TCPConfig{Certificates: ours.node("d", "c", "d"), Peers: peers})
	if err := stream(d); err != nil {
		t.Fatal(err)
	}
	ours.node("d", "c", "e") // the files of d have another name now
	if err := stream(d); err == nil || !strings.Contains(err.Error(), "does not name node d") {
		t.Errorf("the files were not read again: %v", err)
	}
	n, err := NewTCP(TCPConfig{Listen: "127.0.0.1:0", Certificates: ours.node("g", "c", "g")})
	if err != nil {
		t.Fatal(err)
	}
	if err := n.Open(Self{"c", "h"}, a); err == nil || !strings.Contains(err.Error(), "scrip://c/h") {
		t.Errorf("a node with the certificate of another: %v", err)
	}
	if err := n.Close(); err != nil {
		t.Error(err)
	}
}

// Without it: who gives --join a wrong address cannot tell what is there.
func TestAWrongAddressIsExplained(t *testing.T) {
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	quits, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		for c, err := quits.Accept(); err == nil; c, err = quits.Accept() {
			_, _ = io.ReadFull(c, make([]byte, 10))
			_, _ = io.WriteString(c, "HTTP/1.1 400 Bad Request\r\n\r\n")
			_ = c.Close()
		}
	}()
	ours := newAuthority(t)
	plain, secure := open(t, "c", "a", TCPConfig{}), open(t, "c", "b", TCPConfig{Certificates: ours.node("b", "c", "b")})
	f := func(from *peer, address, want string) {
		t.Helper()
		if _, _, err := from.Discover(t.Context(), address, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	f(plain, quits.Addr().String(), "invalid handshake from the peer")
	f(plain, secure.Address(), "invalid handshake from the peer")
	f(secure, other.Listener.Addr().String(), "invalid handshake from the peer")
	if err := quits.Close(); err != nil {
		t.Fatal(err)
	}
	f(plain, quits.Addr().String(), "nothing is listening at that address")
}

// Without it: an operator who mixed up two authorities reads "bad certificate", many times a
// minute, and not of whom.
func TestUnknownCAIsExplained(t *testing.T) {
	ours, theirs := newAuthority(t), newAuthority(t)
	mixed := *theirs.node("m", "c", "m")
	mixed.Authority = filepath.Join(ours.dir, "ca.crt")
	_, err := NewTCP(TCPConfig{Listen: "127.0.0.1:0", Certificates: &mixed})
	if err == nil || !strings.Contains(err.Error(), mixed.Certificate) || !strings.Contains(err.Error(), mixed.Authority) {
		t.Errorf("a node whose own authority did not sign for it: %v", err)
	}

	var log bytes.Buffer
	a := open(t, "c", "a", TCPConfig{Certificates: ours.node("a", "c", "a"), Logger: slog.New(slog.NewTextHandler(&log, nil))})
	f := open(t, "c", "f", TCPConfig{Certificates: theirs.node("f", "c", "f"), Peers: map[string]string{"a": a.Address()}})
	for range 3 {
		_, err := f.Stream(context.Background(), "a", Frame{}, nil)
		if err == nil || !strings.Contains(err.Error(), "for scrip://c/a is not signed by the CA in --cluster-ca, "+filepath.Join(theirs.dir, "ca.crt")) {
			t.Errorf("the caller reads %v", err)
		}
	}
	if err := errors.Join(f.Close(), a.Close()); err != nil { // nobody writes to the log any more
		t.Fatal(err)
	}
	if said := log.String(); strings.Count(said, "\n") != 1 || !strings.Contains(said, "about=127.0.0.1 ") || !strings.Contains(said, "not signed by the peer's --cluster-ca") {
		t.Errorf("the log of the called one:\n%s", said)
	}
}

// Without it: a cluster's data would cross a network in the clear because nobody thought of it.
func TestLoopbackOnlyWithoutCertificates(t *testing.T) {
	try := func(n *TCP, address string, allowed bool) {
		t.Helper()
		if err := n.checkAddress(address); (err == nil) != allowed {
			t.Errorf("%s: %v, want allowed %v", address, err, allowed)
		}
	}
	plain := &TCP{}
	try(plain, "127.0.0.1:1", true)
	try(plain, "[::1]:1", true)
	try(plain, "0.0.0.0:1", false)
	try(plain, ":1", false)
	try(plain, "192.0.2.1:1", false)
	try(&TCP{cfg: TCPConfig{Insecure: true}}, "192.0.2.1:1", true)
	try(&TCP{certs: &certLoader{}}, "192.0.2.1:1", true)
	if err := (TCPConfig{Listen: "0.0.0.0:1"}).checkAdvertise(); err == nil || !strings.Contains(err.Error(), "Advertise") {
		t.Errorf("others would be told 0.0.0.0: %v", err)
	}
}

// Without it: bytes that do not verify would leave both sides out of step.
func TestCorruptFrameClosesConnection(t *testing.T) {
	a := open(t, "c", "a", TCPConfig{})
	c, err := net.Dial("tcp", a.Address())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = c.Close() }() // the other side has
	if _, err := c.Write(appendHello(nil, hello{oldest: 1, newest: 1, purpose: forFrames, cluster: "c", node: "b"})); err != nil {
		t.Fatal(err)
	}
	if _, err := readHello(c); err != nil {
		t.Fatal(err)
	}
	bad := AppendFrame(nil, someFrame)
	bad[len(bad)-1]++
	if _, err := c.Write(bad); err != nil {
		t.Fatal(err)
	}
	if _, err := ReadFrame(c); err == nil {
		t.Error("the connection lives on")
	}
}

// Without it: machines that come for a sale and go again use up the room for others, one each.
func TestForgetFreesLinkSlots(t *testing.T) {
	a := open(t, "c", "a", TCPConfig{})
	link := func(node string) error {
		_, err := a.link(node)
		return err
	}
	for n := range linksMax {
		a.SetName(strconv.Itoa(n), "a member")
		if err := link(strconv.Itoa(n)); err != nil {
			t.Fatal(err)
		}
	}
	if link("one more") == nil {
		t.Fatal("there is no bound: the test has lost its subject")
	}
	a.Forget("7")
	if err := link("one more"); err != nil {
		t.Error(err)
	}
	if err := link("another"); err != nil {
		t.Errorf("a node that has called once and is no member keeps its room: %v", err)
	}
}
