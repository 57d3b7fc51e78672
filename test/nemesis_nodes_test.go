//go:build nemesis

package test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/datadir"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

const (
	// electionEnv is how long a leader may be silent here. Several nodes share few processors, and
	// whoever waits for its turn is not dead.
	electionEnv, election = "SCRIP_NEMESIS_ELECTION", "1500ms"

	publicPort, opsPort, clusterPort = 20680, 20681, 20682
	// eachMax is how long a client waits for one answer. Its next attempt goes to another node.
	eachMax = 3 * time.Second
	// patientMax is that of a client that has to get it done: on a busy machine a change of a campaign
	// takes longer than eachMax, each time.
	patientMax = 20 * time.Second
	// thinks is how long a client waits before each request. Nodes that share few processors have
	// to keep up with their clients, or all that is seen is one long queue.
	thinks = 30 * time.Millisecond
	// leaderMax is how long a new leader is waited for, where there may be none.
	leaderMax = 15 * time.Second
	// diskBytes is what a node's disk holds.
	diskBytes = 512 << 20
)

// cluster is some nodes, each a process of the real program, and their clients.
type cluster struct {
	*place
	nodes []*node
	// guests have no vote, and come and go all the while: see visit.
	guests []*node
	// begun is how many nodes the cluster began with: the list that all of them are given.
	begun int

	seed     uint64
	requests atomic.Uint64 // sent through anyNode
}

// node is a data directory and the process that serves it.
type node struct {
	*server
	c     *cluster
	i     int
	disk  string // a volume of its own, where there is one
	clock string // a file that says by how much the clock is wrong
	busy  bool   // something happens to it
	down  bool   // on purpose
	spare bool   // not a part of the cluster yet
	guest bool   // it has no vote
	// serves: clients ask it, also while it is down.
	serves atomic.Bool
	// exposures are the faults injected so far that can make the node exit.
	exposures []exitCause
}

// newCluster starts nodes. spare is how many may be added later, and guests how many without a vote there may be.
func newCluster(t testing.TB, count, spare, guests int) *cluster {
	t.Helper()
	c := &cluster{place: newPlace(t, count+spare+guests), begun: count, seed: suite.Seed(t)}
	for i := range count + spare {
		c.nodes = append(c.nodes, c.node(i))
	}
	for i := range guests {
		c.guests = append(c.guests, c.node(count+spare+i))
		c.guests[i].guest = true
	}

	var dirs []string
	for _, n := range c.nodes[:count] {
		dirs = append(dirs, n.dir)
	}
	datadir.Prepare(t, dirs...)

	for _, n := range c.nodes[:count] {
		n.launch()
	}
	c.ready()
	return c
}

func (c *cluster) node(i int) *node {
	n := &node{server: &server{t: c.t, dir: filepath.Join(c.t.TempDir(), "data")}, c: c, i: i, down: i >= c.begun, spare: i >= c.begun}
	n.expose(causeTransfer) // any node can lead, and leaders transfer on their own
	n.clock = filepath.Join(filepath.Dir(n.dir), "clock")
	if c.apart {
		n.disk = volume(c.t, diskBytes)
		n.dir = filepath.Join(n.disk, "data")
	}
	c.t.Cleanup(func() {
		if n.cmd != nil {
			n.kill()
		}
		if c.t.Failed() {
			c.t.Logf("the end of the log of %s:\n%s", c.name(i), n.log.String())
		}
	})
	return n
}

// launch starts the process, and waits for nothing.
func (n *node) launch() {
	n.t.Helper()
	n.checkExit()
	binary, err := filepath.Abs(wrongBinary)
	if err != nil {
		n.t.Fatal(err)
	}
	at := func(i, port int) string { return fmt.Sprintf("%s:%d", n.c.address(i), port) }
	args := append(n.c.under(n.i), binary, "serve", "-o", "json", "--data", n.dir, "--http-addr", at(n.i, publicPort), "--ops-addr", at(n.i, opsPort), "--disk-low", "32MiB", "--shutdown-timeout", "1m")
	var join []string
	for i := range n.c.begun {
		join = append(join, at(i, clusterPort))
	}
	args = append(args, "--node-id", n.c.name(n.i), "--cluster-addr", at(n.i, clusterPort), "--join", strings.Join(join, ","), "--cluster-insecure")
	if n.guest {
		args = append(args, "--no-vote")
	}
	args = append(args, "--election-timeout", cmp.Or(os.Getenv(electionEnv), election))
	n.cmd = exec.Command(args[0], args[1:]...)
	n.cmd.Env = environment("SCRIP_TEST_CLOCK="+n.clock, "SCRIP_TEST_ARCHIVE_EARLY=1")
	n.url, n.opsURL = "http://"+at(n.i, publicPort), "http://"+at(n.i, opsPort)
	n.addr.Store(at(n.i, publicPort))
	n.down = false
	n.run()
	n.serves.Store(true)
}

// expose permits the exits that a fault can cause, also after the fault has ended.
func (n *node) expose(cause exitCause) {
	n.exposures = append(n.exposures, cause)
}

// checkExit fails the test if the process has exited for a reason that permittedExits does not list.
func (n *node) checkExit() {
	n.t.Helper()
	if !n.gone() {
		return
	}

	exit := parseExit(n.cmd.ProcessState.ExitCode(), n.log.String())
	if !exit.isPermitted(n.exposures) {
		n.t.Errorf("%s exited unexpectedly: %v: %s", n.c.name(n.i), n.cmd.ProcessState, exit.reason)
		return
	}

	n.t.Logf("%s exited as permitted: %s", n.c.name(n.i), exit.reason)
}

// kill first checks for an earlier exit, which the signal would hide.
func (n *node) kill() {
	n.t.Helper()
	n.checkExit()
	n.server.kill()
}

// gone reports that the process has ended by itself.
func (n *node) gone() bool {
	if n.cmd == nil {
		return false
	}
	select {
	case <-n.exited:
		return true
	default:
		return false
	}
}

func (n *node) crash() {
	n.down = true
	n.kill()
}

// interrupt is stop for a node that may just have been started. A process that has not come to its own first line yet knows no Ctrl-C.
func (n *node) interrupt() {
	n.t.Helper()
	eventually(n.t, n.c.name(n.i)+" to have begun", func() bool { return n.gone() || n.get("/livez", nil) })
	n.stop()
}

func (n *node) pause() {
	n.expose(causeStall)
	n.tell(syscall.SIGSTOP)
}

func (n *node) goOn() { n.tell(syscall.SIGCONT) }

func (n *node) tell(sig syscall.Signal) {
	if err := n.cmd.Process.Signal(sig); err != nil {
		n.t.Errorf("%v to %s: %v", sig, n.c.name(n.i), err)
	}
}

// revive restarts the nodes that have exited, after checking why they did.
func (c *cluster) revive() {
	for _, n := range c.nodes {
		if n.gone() {
			n.launch()
		}
	}
}

// ready waits until all nodes are up and answer.
func (c *cluster) ready() {
	c.t.Helper()
	for _, n := range c.nodes {
		if !n.down {
			c.serving(n)
		}
	}
}

// serving waits until a node answers. One that has ended by itself is started again.
func (c *cluster) serving(n *node) {
	c.t.Helper()
	eventually(c.t, c.name(n.i)+" to be ready", func() bool {
		if n.gone() {
			n.launch()
		}
		return n.get("/readyz", nil)
	})
}

// get asks the operators' port; false: there was no answer, or a refusal.
func (n *node) get(path string, into any) bool { return n.getWithin(2*time.Second, path, into) }

func (n *node) getWithin(most time.Duration, path string, into any) bool {
	res, err := callOps(n.dir, http.MethodGet, n.opsURL+path, most)
	if err != nil {
		return false
	}
	defer func() { _ = res.Body.Close() }() // read to its end, or of no interest
	if res.StatusCode != http.StatusOK {
		return false
	}
	return into == nil || json.NewDecoder(res.Body).Decode(into) == nil
}

// busy is how many nodes have something happen to them.
func (c *cluster) busy() (n int) {
	for _, o := range c.nodes {
		if o.busy {
			n++
		}
	}
	return n
}

// leader is the node that decides about redemptions. With two faults at once there may be none
// to which nothing happens.
func (c *cluster) leader() *node {
	for over := time.Now().Add(leaderMax); time.Now().Before(over); <-time.After(lookAgain) {
		if n := c.leading(); n != nil {
			return n
		}
	}
	return nil
}

func (c *cluster) leading() *node {
	for _, n := range c.nodes {
		var s struct {
			Groups []struct{ Name, State string }
		}
		if n.down || n.busy || !n.get("/status", &s) {
			continue
		}
		for _, g := range s.Groups {
			if g.State == "Leader" && strings.HasPrefix(g.Name, "shard") {
				return n
			}
		}
	}
	return nil
}

// anyNode sends each request to another node, as a load balancer does that knows of no failure.
type anyNode struct {
	c    *cluster
	next http.RoundTripper
}

func (a anyNode) RoundTrip(r *http.Request) (*http.Response, error) {
	select {
	case <-time.After(thinks):
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
	once := r.Clone(r.Context())
	once.GetBody = nil
	random := rand.New(rand.NewPCG(a.c.seed, a.c.requests.Add(1)))
	for once.URL.Host = ""; once.URL.Host == ""; {
		from := a.c.nodes
		if random.IntN(len(a.c.nodes)+len(a.c.guests)) < len(a.c.guests) {
			from = a.c.guests
		}
		if n := from[random.IntN(len(from))]; n.serves.Load() {
			once.URL.Host = n.addr.Load().(string)
		}
	}
	once.Host = once.URL.Host
	return a.next.RoundTrip(once)
}

// anybody is a client that asks any node, once or again and again.
func (c *cluster) anybody(attempts int) *client.Client {
	c.t.Helper()
	tr := &http.Transport{MaxIdleConnsPerHost: 64}
	c.t.Cleanup(tr.CloseIdleConnections)
	each := eachMax
	if attempts > 1 {
		each = patientMax
	}
	return clientOf(c.t, "http://scrip.invalid", anyNode{c, tr}, client.Retry{Attempts: attempts, Each: each, Total: settleMax})
}

// settledBy asks until there is an answer. What a test of one node calls by t is an error here.
func settledBy(ctx context.Context, ask func() error) error {
	for giveUp := time.Now().Add(settleMax); ; {
		err := ask()
		if err == nil || !client.IsUnknown(err) && !client.IsUnavailable(err) || time.Now().After(giveUp) {
			return err
		}
		select {
		case <-time.After(pauseBetween):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
