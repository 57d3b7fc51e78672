package natstest

import (
	"net"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Server keeps its address and data across restarts.
type Server struct {
	URL  string
	t    testing.TB
	args []string
	cmd  *exec.Cmd
}

// Start runs a server on loopback until the test ends.
func Start(t testing.TB) *Server {
	t.Helper()
	addr := suite.FreeAddress(t)
	s := &Server{URL: "nats://" + addr, t: t}
	host, port, err := net.SplitHostPort(addr)
	s.check(err)
	program := filepath.Join(t.TempDir(), "nats-server")
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", program, "github.com/nats-io/nats-server/v2").CombinedOutput(); err != nil {
		t.Fatalf("build the NATS server: %v: %s", err, out)
	}
	s.args = []string{program, "-a", host, "-p", port, "-js", "-sd", t.TempDir()}
	t.Cleanup(s.Kill)
	s.Begin()
	return s
}

// Begin starts the process and waits until it accepts connections.
func (s *Server) Begin() {
	s.t.Helper()
	cmd := exec.Command(s.args[0], s.args[1:]...)
	s.check(cmd.Start())
	s.cmd = cmd
	await.Until(s.t, "NATS", func() bool {
		conn, err := nats.Connect(s.URL)
		if err == nil {
			conn.Close()
		}
		return err == nil
	})
}

// Kill sends SIGKILL and waits for the process to exit.
func (s *Server) Kill() {
	if s.cmd != nil {
		s.check(s.cmd.Process.Kill())
		_ = s.cmd.Wait() // reports the signal
		s.cmd = nil
	}
}

// Connect returns a client that lasts until the server is killed.
func (s *Server) Connect() jetstream.JetStream {
	s.t.Helper()
	conn, err := nats.Connect(s.URL, nats.NoReconnect())
	s.check(err)
	s.t.Cleanup(conn.Close)
	js, err := jetstream.New(conn)
	s.check(err)
	return js
}

func (s *Server) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}
