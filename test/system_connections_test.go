//go:build system

package test

import (
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Anybody's idle connections take all descriptors: the log cannot open its next file, or
// a probe finds a listener that has ended, and the process is gone.
func TestSystemIdleConnections(t *testing.T) {
	t.Parallel()
	const descriptors, idle = 256, 400
	s := startUnder(t, []string{"prlimit", "--nofile=256:256"}, t.TempDir())
	c := s.client()
	if _, err := c.Project(t.Context()); err != nil { // its connection is there before the others
		t.Fatal(err)
	}
	address := s.addr.Load().(string)
	opened := 0
	for range idle {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close() })
		opened++
	}
	probes := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: waitMax}
	if job := makeCards(t, c, "beside idle connections", 300_000); job.Status != wire.AsyncDone {
		t.Errorf("codes beside %d idle connections and %d descriptors: %+v", opened, descriptors, job)
	}
	for range 20 {
		res, err := probes.Get(s.opsURL + "/livez")
		if err != nil || res.StatusCode != http.StatusOK {
			t.Fatalf("livez: %v", err)
		}
		_ = res.Body.Close()
	}
	s.running()
	if n := strings.Count(s.log.String(), "too many connections"); n != 1 {
		t.Errorf("the log says %d times that connections are refused, want 1", n)
	}
}
