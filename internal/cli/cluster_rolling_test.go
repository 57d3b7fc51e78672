package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// clusterOf are the processes of three nodes.
type clusterOf struct {
	t     *testing.T
	dir   string
	port  int
	nodes [3]*process
}

// startCluster starts three nodes, which are members when it returns.
func startCluster(t *testing.T) *clusterOf {
	t.Helper()
	c := &clusterOf{t: t, dir: t.TempDir(), port: suite.FreePorts(t, 9)}
	for range 2 { // an authority that is there signs again
		if r := call(t, "cluster", "certs", filepath.Join(c.dir, "certs"), "n1", "n2", "n3"); r.code != exitOK {
			t.Fatal(r)
		}
	}
	for i := range c.nodes {
		c.start(i)
	}
	c.ready()
	return c
}

func (c *clusterOf) at(from, i int) string {
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(c.port+from+i))
}

func (c *clusterOf) data(i int) string { return filepath.Join(c.dir, strconv.Itoa(i)) }

func (c *clusterOf) start(i int) {
	c.t.Helper()
	name, certs := fmt.Sprintf("n%d", i+1), filepath.Join(c.dir, "certs")
	c.nodes[i] = start(c.t, nil, "serve", "--data", c.data(i), "--node-id", name,
		"--cluster-ca", filepath.Join(certs, "ca.crt"), "--cluster-cert", filepath.Join(certs, name+".crt"), "--cluster-key", filepath.Join(certs, name+".key"),
		"--http-addr", c.at(0, i), "--ops-addr", c.at(3, i), "--cluster-addr", c.at(6, i), "--memory-budget", "64MiB",
		"--join", strings.Join([]string{c.at(6, 0), c.at(6, 1), c.at(6, 2)}, ","))
}

// ready waits until all nodes are members and take requests.
func (c *clusterOf) ready() {
	c.t.Helper()
	for {
		var s opsapi.ClusterStatus
		err := (&opsConnection{Ops: "http://" + c.at(3, 0), Data: c.data(0)}).call(c.t.Context(), http.MethodGet, "/cluster", nil, &s)
		able := 0
		for _, n := range s.Nodes {
			if n.Ready && n.State == opsapi.NodeMember {
				able++
			}
		}
		if err == nil && able == len(c.nodes) {
			return
		}
		select {
		case <-time.After(clusterPollInterval):
		case <-c.t.Context().Done():
			c.t.Fatalf("%+v, %v", s, err)
		}
	}
}

// stop ends all nodes.
func (c *clusterOf) stop() {
	c.t.Helper()
	for _, n := range c.nodes {
		n.signal(c.t, syscall.SIGTERM)
	}
	for _, n := range c.nodes {
		n.end(c.t)
	}
}

// Without it: every new version costs a shop some orders.
func TestARollingRestartLosesNoRequest(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	key, _, err := server.ReadCredentials(filepath.Join(c.dir, "0"))
	if err != nil {
		t.Fatal(err)
	}
	var urls []string
	for i := range c.nodes {
		urls = append(urls, "http://"+c.at(0, i))
	}
	shop := func(first int) *client.Client {
		cl, err := client.New(client.Config{URL: strings.Join(append(urls[first:len(urls):len(urls)], urls[:first]...), ","), AppID: key.AppID, AppToken: key.AppToken})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(cl.Close)
		return cl
	}
	v := new(wire.VoucherCreate)
	if err := json.Unmarshal([]byte(`{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`), v); err != nil {
		t.Fatal(err)
	}
	if _, err := shop(0).CreateVoucher(t.Context(), sharedCode, v); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var shoppers sync.WaitGroup
	var done [3]int
	for i := range done {
		cl := shop(i)
		shoppers.Go(func() {
			for ctx.Err() == nil {
				_, err := cl.Redeem(context.Background(), &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: sharedCode}}})
				if err != nil {
					t.Errorf("after %d redemptions: %v", done[i], err)
					return
				}
				done[i]++
			}
		})
	}
	for i, n := range c.nodes {
		n.signal(t, syscall.SIGTERM)
		if code := n.end(t); code != exitOK {
			t.Errorf("node %d ended with %d\n%s", i+1, code, n.err.String())
		}
		c.start(i)
		c.ready()
	}
	stop()
	shoppers.Wait()
	used, err := used(t.Context(), shop(0), sharedCode)
	if want := int64(done[0] + done[1] + done[2]); err != nil || used != want {
		t.Errorf("%d redemptions were answered, and %d made: %v", want, used, err)
	}
	c.stop()
}
