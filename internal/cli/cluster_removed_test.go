//go:build unix

package cli

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: a node that was removed lets each request wait for ten seconds, until somebody stops it;
// or one that was only cut off refuses for good.
func TestRemovedNodeFailsFast(t *testing.T) {
	suite.Serial(t) // has a time limit
	c := startCluster(t)
	key, _, err := server.ReadCredentials(filepath.Join(c.dir, "0"))
	if err != nil {
		t.Fatal(err)
	}
	ask := func(urls string, attempts int) error {
		t.Helper()
		cl, err := client.New(client.Config{URL: urls, AppID: key.AppID, AppToken: key.AppToken, Retry: client.Retry{Attempts: attempts}})
		if err != nil {
			t.Fatal(err)
		}
		defer cl.Close()
		_, err = cl.Voucher(t.Context(), "NONE")
		return err
	}
	first, last := "http://"+c.at(0, 0), "http://"+c.at(0, 2)

	// Cut off for a while, and a member as before.
	n3 := c.nodes[2]
	n3.pause(t)
	<-time.After(2 * time.Second) // longer than the others wait for it; nothing depends on how long
	n3.signal(t, syscall.SIGCONT)
	if err := ask(last, 0); !client.IsNotFound(err) {
		t.Errorf("a node that was cut off: %v", err)
	}

	// Cut off while it is removed: nothing in its own log says so.
	n3.pause(t)
	if r := call(t, "cluster", "remove", "n3", "--data", c.data(0)); r.code != exitOK {
		t.Fatal(r)
	}
	n3.signal(t, syscall.SIGCONT)
	for !strings.Contains(readiness(t.Context(), "http://"+c.at(3, 2)), "- removed from the cluster: stop this node") {
		<-time.After(clusterPollInterval) // the test's time is the bound
	}
	began := time.Now()
	var reported *wire.Error
	if err := ask(last, 1); !errors.As(err, &reported) || reported.Key != wire.KeyUnavailable || !strings.Contains(reported.Details, "removed") {
		t.Errorf("it answers %v", err)
	}
	if took := time.Since(began); took > 5*time.Second {
		t.Errorf("after %v", took)
	}
	if err := ask(last+","+first, 0); !client.IsNotFound(err) {
		t.Errorf("a client that knows another node: %v", err)
	}

	// Its directory does not come back, and an empty one does.
	n3.signal(t, syscall.SIGTERM)
	n3.end(t)
	c.start(2)
	if code := c.nodes[2].end(t); code != exitFailure || !strings.Contains(c.nodes[2].err.String(), "this directory was removed from the cluster") {
		t.Errorf("it starts again: %d\n%s", code, c.nodes[2].err.String())
	}
	if err := os.RemoveAll(filepath.Join(c.dir, "2")); err != nil {
		t.Fatal(err)
	}
	c.start(2)
	c.ready()
	if err := ask(last, 0); !client.IsNotFound(err) {
		t.Errorf("a node that was added again: %v", err)
	}

	// The command ends also where it was given to the node itself.
	own := []string{"--data", c.data(2)}
	if r := call(t, append([]string{"cluster", "remove", "n3"}, own...)...); r.code != exitOK {
		t.Error(r)
	}
	if r := call(t, append([]string{"cluster", "drain", "n2"}, own...)...); r.code != exitUnavailable || !strings.Contains(r.err, "use another node") {
		t.Error(r)
	}
	c.stop()
}

// readiness is what /readyz says; empty while nobody answers.
func readiness(ctx context.Context, ops string) string {
	q, err := http.NewRequestWithContext(ctx, http.MethodGet, ops+"/readyz?verbose", nil)
	if err != nil {
		return ""
	}
	a, err := http.DefaultClient.Do(q)
	if err != nil {
		return ""
	}
	defer a.Body.Close()
	text, _ := io.ReadAll(a.Body)
	return string(text)
}
