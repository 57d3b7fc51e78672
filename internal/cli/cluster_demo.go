package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/internal/server/demo"
	"github.com/scrip-engine/scrip/wire"
)

// clusterDemoCmd implements `make cluster`.
type clusterDemoCmd struct {
	Data   string        `help:"Directory for the nodes' data." default:"./data/cluster" placeholder:"DIR"`
	Port   int           `help:"First of three API ports. Ops ports start 10 higher, and cluster ports 20 higher." default:"8101"`
	Rest   time.Duration `help:"Delay before a stopped node is restarted." default:"10s"`
	Rounds int           `hidden:"" help:"Exit after this many reports."`
}

const (
	demoNodes    = 3
	demoShoppers = 4
	demoPause    = 5 * time.Millisecond // between a shopper's redemptions
	demoReport   = time.Second
	demoStart    = time.Minute // startup timeout
	demoEnd      = 20 * time.Second
	// The demo redeems sharedCode and the user yourCode, so each can be counted.
	sharedCode = "CLUSTER-DEMO"
	yourCode   = "CLUSTER-DEMO-YOURS"
)

// demoNode is a server process that is restarted when it exits.
type demoNode struct {
	name     string
	api, ops string
	cmd      *exec.Cmd
	ended    chan error
	began    time.Time // exit time while cmd is nil
}

type clusterDemo struct {
	*clusterDemoCmd
	a     *app
	nodes []*demoNode
	join  []string

	mu      sync.Mutex // guards the fields below
	done    int
	failed  int
	slowest time.Duration // since the last report
	lastErr error         // latest failure
}

func (c *clusterDemoCmd) address(from, i int) string {
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(c.Port+from+i))
}

// Run starts three nodes and reports on a redemption load until Ctrl-C.
func (c *clusterDemoCmd) Run(a *app) (err error) {
	d := &clusterDemo{clusterDemoCmd: c, a: a}
	for i := range demoNodes {
		d.nodes = append(d.nodes, &demoNode{name: fmt.Sprintf("n%d", i+1), api: "http://" + c.address(0, i), ops: "http://" + c.address(10, i)})
		d.join = append(d.join, c.address(20, i))
	}
	defer func() { err = errors.Join(err, d.stop()) }()
	for i := range d.nodes {
		if err := d.start(i); err != nil {
			return err
		}
	}
	cl, key, err := d.connect()
	if err != nil {
		return err
	}
	defer cl.Close()
	before, err := d.explain(cl, key)
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(a.ctx)
	defer stop()
	var shoppers sync.WaitGroup
	for range demoShoppers {
		shoppers.Go(func() { d.shop(ctx, cl) })
	}
	d.watch(ctx)
	stop()
	shoppers.Wait()
	return d.audit(cl, before)
}

// start launches a node in its own process group, so only the demo receives Ctrl-C.
func (d *clusterDemo) start(i int) error {
	n := d.nodes[i]
	dir := filepath.Join(d.Data, n.name)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	log, err := os.OpenFile(filepath.Join(d.Data, n.name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close() // the child has its own descriptor
	program, err := os.Executable()
	if err != nil {
		return err
	}
	n.cmd = exec.Command(program, "serve", "--data", dir, "--node-id", n.name, "--memory-budget", "256MiB",
		"--http-addr", strings.TrimPrefix(n.api, "http://"), "--ops-addr", strings.TrimPrefix(n.ops, "http://"),
		"--ops-token", "auto", "--cluster-addr", d.join[i], "--join", strings.Join(d.join, ","))
	n.cmd.Stdout, n.cmd.Stderr = log, log
	inOwnGroup(n.cmd)
	if err := n.cmd.Start(); err != nil {
		n.cmd = nil
		return err
	}
	ended, cmd := make(chan error, 1), n.cmd
	n.ended, n.began = ended, time.Now()
	go func() { ended <- cmd.Wait() }()
	return nil
}

// connect waits until all nodes are ready and the first has written its key.
func (d *clusterDemo) connect() (*client.Client, server.Credentials, error) {
	ctx, cancel := context.WithTimeout(d.a.ctx, demoStart)
	defer cancel()
	for {
		key, ok, err := server.UsableCredentials(filepath.Join(d.Data, d.nodes[0].name))
		if err != nil {
			return nil, key, err
		}
		if ok && key.AppID != "" && d.allReady(ctx) {
			var all []string
			for _, n := range d.nodes {
				all = append(all, n.api)
			}
			cl, err := client.New(client.Config{URL: strings.Join(all, ","), AppID: key.AppID, AppToken: key.AppToken, UserAgent: "scrip-cli/" + d.a.version})
			return cl, key, err
		}
		for _, n := range d.nodes {
			select {
			case err := <-n.ended:
				n.cmd = nil
				return nil, key, fmt.Errorf("node %s exited (%w): see %s", n.name, err, filepath.Join(d.Data, n.name+".log"))
			default:
			}
		}
		select {
		case <-time.After(clusterPollInterval):
		case <-ctx.Done():
			return nil, key, fmt.Errorf("the nodes are not ready, see their logs in %s: %w", d.Data, ctx.Err())
		}
	}
}

func (d *clusterDemo) allReady(ctx context.Context) bool {
	s, err := d.status(ctx)
	if err != nil || len(s.Nodes) < demoNodes {
		return false
	}
	for _, n := range s.Nodes {
		if !n.Ready || n.State != opsapi.NodeMember {
			return false
		}
	}
	return true
}

// status queries the first node that responds.
func (d *clusterDemo) status(ctx context.Context) (s opsapi.ClusterStatus, err error) {
	for _, n := range d.nodes {
		if n.cmd == nil {
			continue
		}
		probeCtx, cancel := context.WithTimeout(ctx, 3*time.Second)
		err = (&opsConnection{Ops: n.ops, Data: filepath.Join(d.Data, n.name)}).call(probeCtx, http.MethodGet, "/cluster", nil, &s)
		cancel()
		if err == nil {
			return s, nil
		}
	}
	return s, err
}

type uses struct{ demo, yours int64 }

// explain creates the codes, prints instructions and returns the initial usage counts.
func (d *clusterDemo) explain(cl *client.Client, key server.Credentials) (before uses, err error) {
	v := new(wire.VoucherCreate)
	if err := json.Unmarshal([]byte(`{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`), v); err != nil {
		return before, err
	}
	for _, code := range []string{sharedCode, yourCode} {
		if _, err := cl.CreateVoucher(d.a.ctx, code, v); err != nil && !client.Is(err, wire.KeyDuplicateFound) {
			return before, err
		}
	}
	if before, err = usedByAll(d.a.ctx, cl); err != nil {
		return before, err
	}
	s, err := d.status(d.a.ctx)
	if err != nil {
		return before, err
	}
	d.printf("Three nodes replicate the data in %s. You can redeem on any of them:\n", d.Data)
	for _, n := range d.nodes {
		d.printf("  %s", server.CurlCommand(&demo.Code{Text: yourCode}, n.api, key))
	}
	leader := s.Groups[len(s.Groups)-1].Leader
	for _, n := range d.nodes {
		if n.name == leader {
			d.printf("\nThe leader is %s. Kill it from another terminal to see the others take over:\n\n  kill -9 %d\n", n.name, n.cmd.Process.Pid)
		}
	}
	d.printf("It restarts after %v. Ctrl-C stops all nodes.\n", d.Rest)
	return before, nil
}

func (d *clusterDemo) printf(format string, args ...any) {
	_, _ = fmt.Fprintf(d.a.out, format+"\n", args...) // best effort
}

func usedByAll(ctx context.Context, cl *client.Client) (all uses, err error) {
	demo, err := used(ctx, cl, sharedCode)
	yours, errYours := used(ctx, cl, yourCode)
	return uses{demo, yours}, errors.Join(err, errYours)
}

func used(ctx context.Context, cl *client.Client, code string) (int64, error) {
	v, err := cl.Voucher(ctx, code)
	if err != nil || v.Redemption == nil {
		return 0, err
	}
	return v.Redemption.RedeemedQuantity, nil
}

// shop redeems with fresh idempotency keys until ctx is done.
func (d *clusterDemo) shop(ctx context.Context, cl *client.Client) {
	for ctx.Err() == nil {
		began := time.Now()
		// Ignore cancellation so that every redemption is counted.
		_, err := cl.Redeem(context.Background(), &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: sharedCode}}})
		took := time.Since(began)
		d.mu.Lock()
		d.slowest = max(d.slowest, took)
		if err == nil {
			d.done++
		} else {
			d.failed, d.lastErr = d.failed+1, err
		}
		d.mu.Unlock()
		select {
		case <-time.After(demoPause):
		case <-ctx.Done():
		}
	}
}

// watch prints progress and restarts exited nodes until ctx is done.
func (d *clusterDemo) watch(ctx context.Context) {
	tick := time.NewTicker(demoReport)
	defer tick.Stop()
	for round := 0; d.Rounds == 0 || round < d.Rounds; round++ {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		for i, n := range d.nodes {
			d.supervise(i, n)
		}
		leader := "no leader"
		if s, err := d.status(ctx); err == nil && s.Groups[len(s.Groups)-1].Leader != "" {
			leader = s.Groups[len(s.Groups)-1].Leader + " leads"
		}
		d.mu.Lock()
		line := fmt.Sprintf("%s  %d redeemed, the slowest took %d ms; %s", time.Now().Format(time.TimeOnly), d.done, d.slowest.Milliseconds(), leader)
		if d.failed > 0 {
			line += fmt.Sprintf("; %d failed: %s", d.failed, server.OneLine(d.lastErr.Error()))
		}
		d.slowest = 0
		d.mu.Unlock()
		if ctx.Err() == nil {
			d.printf("%s", line)
		}
	}
}

func (d *clusterDemo) supervise(i int, n *demoNode) {
	if n.cmd == nil {
		if time.Since(n.began) < d.Rest {
			return
		}
		if err := d.start(i); err != nil {
			d.printf("%s cannot be started: %v", n.name, err)
			n.began = time.Now()
			return
		}
		d.printf("%s restarted with process ID %d", n.name, n.cmd.Process.Pid)
		return
	}
	select {
	case err := <-n.ended:
		n.cmd, n.began = nil, time.Now()
		d.printf("%s exited (%v)", n.name, err)
	default:
	}
}

// audit compares acknowledged redemptions with the code's counter.
func (d *clusterDemo) audit(cl *client.Client, before uses) error {
	ctx, cancel := context.WithTimeout(context.Background(), demoEnd)
	defer cancel()
	now, err := usedByAll(ctx, cl)
	if err != nil {
		return err
	}
	demo, yours := now.demo-before.demo, now.yours-before.yours
	d.printf("\n%d redemptions were acknowledged, and the code was used %d times. Uses of your code: %d.", d.done, demo, yours)
	if d.failed == 0 && int64(d.done) != demo {
		return errors.New("these numbers must be equal")
	}
	return nil
}

func (d *clusterDemo) stop() error {
	var errs []error
	for _, n := range d.nodes {
		if n.cmd != nil {
			if err := n.cmd.Process.Signal(syscall.SIGTERM); !errors.Is(err, os.ErrProcessDone) {
				errs = append(errs, err)
			}
		}
	}
	for _, n := range d.nodes {
		if n.cmd == nil {
			continue
		}
		select {
		case <-n.ended:
		case <-time.After(demoEnd):
			errs = append(errs, fmt.Errorf("%s did not stop and was killed", n.name), n.cmd.Process.Kill())
			<-n.ended
		}
	}
	return errors.Join(errs...)
}
