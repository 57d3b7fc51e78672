//go:build system

package test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// upgrade is a cluster whose nodes get another program one by one, and a shop that goes on meanwhile.
type upgrade struct {
	*shift
	older, newer string // folders of the two programs

	over  sync.WaitGroup
	stop  chan struct{}
	used  atomic.Int64 // acknowledged redemptions of UPGRADE
	codes atomic.Int64 // codes that were made meanwhile
}

func (u *upgrade) shop() *client.Client {
	var urls []string
	for _, node := range []string{"n1", "n2", "n3"} {
		urls = append(urls, "http://"+u.port("127.0.0.1:810"+node[1:]))
	}
	transport := &http.Transport{}
	u.t.Cleanup(transport.CloseIdleConnections)
	return clientOf(u.t, strings.Join(urls, ","), transport, client.Retry{Total: waitMax})
}

// trade redeems, and makes a code now and then, until the test says stop. No request may fail.
func (u *upgrade) trade(who int) {
	c := u.shop()
	defer c.Close()
	for n := 0; ; n++ {
		select {
		case <-u.stop:
			return
		default:
		}
		if _, err := c.RedeemCode(context.Background(), "UPGRADE", "", &wire.Order{Amount: wire.Some[int64](1000)}); err != nil {
			u.t.Errorf("a redemption failed: %v", err)
			return
		}
		u.used.Add(1)
		if n%10 != 0 {
			continue
		}
		code := fmt.Sprintf("NEW-%d-%d", who, n)
		_, err := c.CreateVoucher(context.Background(), code, (&item{uses: 1}).create())
		if err == nil {
			_, err = c.RedeemCode(context.Background(), code, "", &wire.Order{Amount: wire.Some[int64](1000)})
		}
		if err != nil {
			u.t.Errorf("%s: %v", code, err)
			return
		}
		u.codes.Add(1)
	}
}

// change stops a node as a supervisor does, and starts the program of a folder on its directory.
func (u *upgrade) change(node, program string) {
	u.t.Helper()
	u.end(node, syscall.SIGTERM)
	u.program = program
	u.run(u.starts[node])
	u.well("n1", "n2", "n3")
	before := u.used.Load()
	eventually(u.t, "the shop to go on", func() bool { return u.used.Load() >= before+20 || u.t.Failed() })
	u.same()
}

// same compares what all nodes hold, whatever program they run.
func (u *upgrade) same() {
	u.t.Helper()
	eventually(u.t, "all nodes to hold the same", func() bool {
		out := u.run("curl -sf " + u.ops("n1") + "/digests || true")
		if strings.Contains(out, `"equal":false`) {
			u.t.Fatalf("the nodes hold different things: %s", out)
		}
		return strings.Count(out, `"equal":true`) == 2 && !strings.Contains(out, "not_compared")
	})
}

// Without it: a cluster has to stand still for a new version, loses requests meanwhile, or cannot go
// back when the new version disappoints.
func TestSystemUpgrade(t *testing.T) {
	t.Parallel()
	older, olderVersion := previousRelease(t)
	u := &upgrade{shift: newShift(t), older: older, newer: filepath.Dir(binary(t)), stop: make(chan struct{})}
	u.program = u.older
	u.follow("cluster: start")
	u.well("n1", "n2", "n3")
	if out := u.run("scrip cluster status --ops " + u.ops("n2")); !strings.Contains(out, olderVersion) {
		t.Fatalf("the cluster does not run the previous release, %s:\n%s", olderVersion, out)
	}
	if _, err := u.client("n1").CreateVoucher(t.Context(), "UPGRADE", (&item{}).create()); err != nil {
		t.Fatal(err)
	}
	for who := range 3 {
		u.over.Go(func() { u.trade(who) })
	}
	u.change("n1", u.newer)
	u.change("n2", u.newer)
	u.change("n2", u.older) // the way back
	u.change("n2", u.newer)
	u.change("n3", u.newer)
	u.follow("runbook: finalize")
	if out := u.run("scrip cluster status --ops " + u.ops("n2")); strings.Contains(out, olderVersion) {
		t.Errorf("after the upgrade:\n%s", out)
	}
	close(u.stop)
	u.over.Wait()
	v, err := u.client("n3").Voucher(t.Context(), "UPGRADE")
	if err != nil || v.Redemption.RedeemedQuantity != u.used.Load() {
		t.Errorf("%d redemptions were acknowledged: %+v, %v", u.used.Load(), v, err)
	}
	u.same()
	t.Logf("%d redemptions, %d codes", u.used.Load(), u.codes.Load())
	u.refusesTheOlder("n3")
}

// refusesTheOlder starts the older program where the newer formats are in use.
func (u *upgrade) refusesTheOlder(node string) {
	u.program = u.older
	u.end(node, syscall.SIGTERM)
	u.run(u.starts[node])
	eventually(u.t, "the older program to refuse", func() bool {
		text, err := os.ReadFile(u.log.Name())
		return err == nil && strings.Contains(string(text), "written by a newer binary")
	})
	delete(u.pids, node) // it ends by itself
}

// previousRelease returns the directory and version of the binary that scripts/previous-release.sh built.
func previousRelease(t *testing.T) (dir, version string) {
	t.Helper()

	dir, err := filepath.Abs("../bin/previous-release")
	if err != nil {
		t.Fatal(err)
	}

	commit, err := os.ReadFile(filepath.Join(dir, "commit"))
	if err != nil {
		t.Fatalf("run scripts/previous-release.sh first: %v", err)
	}

	return dir, strings.TrimSpace(string(commit))
}
