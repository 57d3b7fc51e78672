package postgrestest

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Server has the user shop, with the password secret, and the database warehouse.
type Server struct {
	Addr string
	t    testing.TB
	dir  string
	bin  string
	cmd  *exec.Cmd
}

// Start serves until the test ends.
func Start(t testing.TB) *Server {
	t.Helper()
	s := &Server{Addr: suite.FreeAddress(t), t: t, dir: t.TempDir(), bin: findBinDir(t)}
	password := filepath.Join(s.dir, "password")
	if err := os.WriteFile(password, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s.run("initdb", "--pgdata", s.data(), "--username", "shop", "--pwfile", password, "--auth", "scram-sha-256", "--encoding", "UTF8", "--locale", "C.UTF-8", "--no-sync")
	t.Cleanup(s.Kill)
	s.Begin()
	s.SQL("postgres", "CREATE DATABASE warehouse")
	return s
}

func (s *Server) data() string { return filepath.Join(s.dir, "data") }

// Begin starts or restarts the server and waits until it is ready.
func (s *Server) Begin() {
	s.t.Helper()
	host, port, _ := net.SplitHostPort(s.Addr)
	s.cmd = s.command("postgres", "-D", s.data(), "-h", host, "-p", port, "-c", "unix_socket_directories=", "-c", "fsync=off")
	log, err := os.OpenFile(filepath.Join(s.dir, "log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		s.t.Fatal(err)
	}
	defer log.Close()
	s.cmd.Stdout, s.cmd.Stderr = log, log
	if err := s.cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
	await.Until(s.t, "PostgreSQL", func() bool { return s.command("pg_isready", "-q", "-h", host, "-p", port).Run() == nil })
}

// Kill is kill -9.
func (s *Server) Kill() {
	if s.cmd == nil {
		return
	}
	_ = s.cmd.Process.Kill() // it may have ended
	_ = s.cmd.Wait()         // reports the signal
	s.cmd = nil
}

// SQL runs statements and returns one line per row, with columns separated by |.
func (s *Server) SQL(database, text string) string {
	s.t.Helper()
	return s.run("psql", "-X", "-q", "-A", "-t", "-v", "ON_ERROR_STOP=1", "-d", "postgres://shop:secret@"+s.Addr+"/"+database, "-c", text)
}

func (s *Server) run(program string, args ...string) string {
	s.t.Helper()
	out, err := s.command(program, args...).CombinedOutput()
	if err != nil {
		s.t.Fatalf("%s: %v: %s", program, err, out)
	}
	return string(out)
}

// command uses a user namespace because PostgreSQL will not run as root. The test still owns the
// files.
func (s *Server) command(program string, args ...string) *exec.Cmd {
	// The PID namespace keeps backends from outliving the server.
	args = append([]string{"unshare", "--user", "--map-user=1000", "--map-group=1000", "--pid", "--fork", "--kill-child", filepath.Join(s.bin, program)}, args...)
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Env, cmd.Dir = []string{"PATH=/usr/bin:/bin", "HOME=" + s.dir, "LC_ALL=C.UTF-8"}, s.dir
	return cmd
}

func findBinDir(t testing.TB) string {
	t.Helper()
	found, err := filepath.Glob("/usr/lib/postgresql/*/bin")
	if err != nil || len(found) == 0 {
		t.Fatalf("there is no PostgreSQL: 'make test-system' installs it (%v)", err)
	}
	return found[len(found)-1]
}
