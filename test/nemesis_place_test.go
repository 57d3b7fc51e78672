//go:build nemesis

package test

import (
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// place is where the nodes of a cluster live. Apart, each has a network namespace of its own,
// joined to the others by veth pairs and a bridge, so that frames between them can get lost.
// Otherwise they are on loopback addresses, where no frame does.
type place struct {
	t     testing.TB
	nodes int
	apart bool
	relay *relay // nil where frames cannot be lost one by one, or delayed
}

const (
	// apartEnv is set by tools/scripts/nemesis.sh when the tests have a network of their own.
	apartEnv = "SCRIP_NEMESIS_APART"
	bridge   = "between"
	// nowhere is the hardware address of nobody.
	nowhere = "02:00:00:00:00:ee"
	// relayMAC is no address of a device here: the bridge would keep what is sent to one.
	relayMAC = "02:00:00:00:00:fe"
)

func newPlace(t testing.TB, nodes int) *place {
	p := &place{t: t, nodes: nodes, apart: os.Getenv(apartEnv) != ""}
	if !p.apart {
		t.Log("nodes are on loopback addresses: nothing happens to the network between them")
		return p
	}
	p.ip("link set lo up", "link add "+bridge+" address 02:00:00:00:00:01 type bridge", "addr add "+p.subnet(1)+"/24 dev "+bridge, "link set "+bridge+" up")
	t.Cleanup(func() { p.ip("link del " + bridge) })
	for i := range nodes {
		name := p.name(i)
		p.ip("netns add "+name, "link add "+name+" type veth peer name eth0 netns "+name, "link set "+name+" master "+bridge+" up")
		t.Cleanup(func() { p.ip("link del "+name, "netns del "+name) }) // a namespace alone takes its links along when it pleases
		p.in(i, "link set lo up", "link set eth0 address "+hardware(i)+" up", "addr add "+p.address(i)+"/24 dev eth0")
	}
	p.heal()
	relay, err := newRelay(rand.New(rand.NewPCG(uint64(nodes), 5)))
	if err != nil {
		t.Logf("nodes have network namespaces; frames can be cut off, and neither lost one by one nor delayed: %v", err)
		return p
	}
	p.ip("link set " + relayName + " master " + bridge + " up")
	t.Cleanup(relay.close)
	p.relay = relay
	t.Log("nodes have network namespaces; frames can be cut off, lost and delayed")
	return p
}

func (p *place) name(i int) string { return fmt.Sprint("n", i+1) }

func hardware(i int) string { return fmt.Sprintf("02:00:00:00:00:%02x", 0x10+i) }

func (p *place) subnet(host int) string {
	if p.apart {
		return fmt.Sprintf("10.77.0.%d", host)
	}
	return fmt.Sprintf("127.77.%d.%d", os.Getpid()%250+1, host) // other tests of this machine have others
}

func (p *place) address(i int) string { return p.subnet(0x10 + i) }

// under is the command that starts a program where a node lives.
func (p *place) under(i int) []string {
	if p.apart {
		return []string{"ip", "netns", "exec", p.name(i)}
	}
	return nil
}

// ip changes the network of the tests, and in that of a node.
func (p *place) ip(commands ...string) { p.batch(nil, commands) }

func (p *place) in(i int, commands ...string) { p.batch([]string{"-n", p.name(i)}, commands) }

func (p *place) batch(where, commands []string) {
	cmd := exec.Command("ip", append(where, "-batch", "-")...)
	cmd.Stdin = strings.NewReader(strings.Join(commands, "\n") + "\n")
	if out, err := cmd.CombinedOutput(); err != nil {
		p.t.Errorf("ip %v %q: %v: %s", where, commands, err, out)
	}
}

// send says where what a node sends to another one goes.
func (p *place) send(from, to int, mac string) {
	p.in(from, "neigh replace "+p.address(to)+" lladdr "+mac+" dev eth0 nud permanent")
}

// cut loses all that goes from one node to another, in this direction.
func (p *place) cut(from, to int) { p.send(from, to, nowhere) }

// detour adds or deletes ("add", "del") routes by which all between a node and the others goes to nobody. heal leaves them.
func (p *place) detour(i int, how string) {
	nobody := p.subnet(0xee)
	own := fmt.Sprint(" metric ", i+1) // between two nodes that are both away there are two routes
	for o := range p.nodes {
		if o == i {
			continue
		}
		for _, way := range [][2]int{{i, o}, {o, i}} {
			p.in(way[0], "neigh replace "+nobody+" lladdr "+nowhere+" dev eth0 nud permanent", "route "+how+" "+p.address(way[1])+" via "+nobody+own)
		}
	}
}

// unplug ends all that goes to a node and from it, and says nothing to anybody.
func (p *place) unplug(i int) { p.ip("link set " + p.name(i) + " down") }

// spoil loses some frames between all nodes, and delays the others, each by its own time.
func (p *place) spoil(loss float64, delay time.Duration) {
	p.relay.set(loss, delay)
	p.all(func(int) string { return relayMAC })
}

// heal undoes all of it.
func (p *place) heal() {
	p.all(hardware)
	for i := range p.nodes {
		p.ip("link set " + p.name(i) + " up")
	}
}

func (p *place) all(mac func(to int) string) {
	for from := range p.nodes {
		for to := range p.nodes {
			if to != from {
				p.send(from, to, mac(to))
			}
		}
	}
}

const relayName = "relay"

// relay is a port of the bridge. Frames that a bad network is to carry come here, and go on to
// their node late or not at all. This needs no more than a tap device; netem is rarely there.
type relay struct {
	port *os.File
	late sync.WaitGroup // frames on their way, and the reader
	// carried counts those that went on.
	carried atomic.Int64

	mu     sync.Mutex // guards the fields below
	rng    *rand.Rand
	loss   float64
	delay  time.Duration
	closed bool
}

func newRelay(rng *rand.Rand) (*relay, error) {
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, fmt.Errorf("/dev/net/tun: %w", err)
	}
	q, err := unix.NewIfreq(relayName)
	if err == nil {
		q.SetUint16(unix.IFF_TAP | unix.IFF_NO_PI)
		err = unix.IoctlIfreq(fd, unix.TUNSETIFF, q)
	}
	if err != nil {
		_ = unix.Close(fd)
		return nil, fmt.Errorf("tap device: %w", err)
	}
	r := &relay{port: os.NewFile(uintptr(fd), relayName), rng: rng}
	r.late.Go(r.carry)
	return r, nil
}

func (r *relay) set(loss float64, delay time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.loss, r.delay = loss, delay
}

func (r *relay) close() {
	r.mu.Lock()
	r.closed = true
	r.mu.Unlock()
	_ = r.port.Close() // ends the reader
	r.late.Wait()
}

// carry reads frames until the port is closed.
func (r *relay) carry() {
	const ethernet, destination = 14, 14 + 16
	buf := make([]byte, 64<<10)
	for {
		n, err := r.port.Read(buf)
		if err != nil {
			return
		}
		if n < ethernet+20 || buf[12] != 8 || buf[13] != 0 || buf[destination] != 10 || buf[destination+3] < 0x10 {
			continue // not IPv4 to a node
		}
		if net.HardwareAddr(buf[:6]).String() != relayMAC {
			continue // the bridge sends what is for nobody to all ports: to carry it would undo every cut
		}
		frame := append([]byte(nil), buf[:n]...)
		copy(frame, []byte{2, 0, 0, 0, 0, frame[destination+3]})
		copy(frame[6:], []byte{2, 0, 0, 0, 0, 0xfe})
		r.forward(frame)
	}
}

func (r *relay) forward(frame []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed || r.rng.Float64() < r.loss {
		return
	}
	after := time.Duration(0)
	if r.delay > 0 {
		after = time.Duration(r.rng.Int64N(int64(r.delay)))
	}
	r.late.Add(1)
	time.AfterFunc(after, func() {
		defer r.late.Done()
		if _, err := r.port.Write(frame); err == nil { // else one more has got lost
			r.carried.Add(1)
		}
	})
}
