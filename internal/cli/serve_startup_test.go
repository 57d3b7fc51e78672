package cli

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/certfiles/certtest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: a node whose port is taken becomes a voter, then dies. After two such mistakes the
// cluster has no majority.
func TestANodeWhosePortIsTakenDoesNotJoin(t *testing.T) {
	t.Parallel()
	cluster, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	called := make(chan struct{})
	go func() {
		if c, err := cluster.Accept(); err == nil {
			_ = c.Close()
			close(called)
		}
	}()
	defer cluster.Close()
	certFile, keyFile := certtest.NewCA(t).Files(t, t.TempDir(), "codes.example")
	f := func(setting, name string) {
		t.Helper()
		dir := filepath.Join(t.TempDir(), "data")
		args := []string{"serve", "--data", dir, "--node-id", "n6", "--cluster-addr", "127.0.0.1:0", "--join", cluster.Addr().String(), "--tls-cert", certFile, "--tls-key", keyFile}
		for _, one := range []string{"--http-addr", "--https-addr", "--ops-addr"} {
			address := "127.0.0.1:0"
			if one == setting {
				address = cluster.Addr().String()
			}
			args = append(args, one, address)
		}
		p := start(t, nil, args...)
		if code := p.end(t); code != exitFailure || !strings.Contains(p.err.String(), name+": ") || !strings.Contains(p.err.String(), "address already in use") {
			t.Errorf("%s: exit %d, %s", setting, code, p.err.String())
		}
		if _, err := os.Stat(dir); !os.IsNotExist(err) {
			t.Errorf("%s: the data directory was made: %v", setting, err)
		}
	}
	f("--http-addr", "public address")
	f("--https-addr", "public address with TLS")
	f("--ops-addr", "ops address")
	select {
	case <-called:
		t.Error("the cluster was called")
	default:
	}
}

// Without it: clients wait for a node that starts, instead of asking another one.
func TestNodeReportsStartup(t *testing.T) {
	t.Parallel()
	port := suite.FreePorts(t, 3)
	at := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port+i)) }
	others, err := net.Listen("tcp", at(0))
	if err != nil {
		t.Fatal(err)
	}
	defer others.Close()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	values := make(chan string, 1)
	go func() {
		defer stop()
		if c, err := others.Accept(); err == nil { // it looks for the cluster now
			_ = c.Close()
		}
		res, err := http.Get("http://" + at(1) + "/v1/vouchers")
		if err != nil {
			values <- err.Error()
			return
		}
		defer res.Body.Close()
		body, _ := io.ReadAll(res.Body)
		values <- res.Status + " after " + res.Header.Get("Retry-After") + " s: " + string(body)
	}()
	r := callUntil(t, ctx, "serve", "--data", t.TempDir(), "--http-addr", at(1), "--ops-addr", "127.0.0.1:0",
		"--node-id", "n1", "--cluster-addr", at(2), "--join", at(2)+","+at(0))
	if got := <-values; r.code != exitOK || !strings.HasPrefix(got, "503 Service Unavailable after 1 s: ") || !strings.Contains(got, wire.KeyUnavailable) {
		t.Errorf("%s\n%v", got, r)
	}
}

// Without it: a script that asks for the state of a server takes its start for a fault.
func TestOpsCommandsReportStartup(t *testing.T) {
	t.Parallel()
	ops, err := httpapi.NewOps(httpapi.OpsConfig{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- ops.Serve(ln) }()
	for _, args := range [][]string{{"status"}, {"cluster", "status"}, {"backup", "--to", filepath.Join(t.TempDir(), "b")}} {
		if r := call(t, append(args, "--ops", "http://"+ln.Addr().String())...); r.code != exitUnavailable || !strings.Contains(r.err, "This node is starting") {
			t.Errorf("%v: %v", args, r)
		}
	}
	if err := errors.Join(ops.Shutdown(t.Context()), <-ended); err != nil {
		t.Error(err)
	}
}
