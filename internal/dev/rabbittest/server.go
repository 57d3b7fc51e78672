package rabbittest

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Server is a node of RabbitMQ. It has the user guest, with the password guest.
type Server struct {
	Addr string
	t    testing.TB
	dir  string
	root string // unpacked packages
	env  []string
	node *exec.Cmd
}

const node = "scrip@localhost"

// Start serves until the test ends. settings are lines of rabbitmq.conf.
func Start(t testing.TB, settings ...string) *Server {
	t.Helper()
	addrs := freeAddrs(t, 3)
	s := &Server{Addr: addrs[0], t: t, dir: t.TempDir(), root: unpacked(t)}
	_, names, _ := net.SplitHostPort(addrs[1])
	_, others, _ := net.SplitHostPort(addrs[2])
	file := func(name string, lines ...string) string {
		path := filepath.Join(s.dir, name)
		if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	s.env = []string{
		"PATH=" + filepath.Join(s.root, "usr/lib/erlang/bin") + ":/usr/bin:/bin", "HOME=" + s.dir,
		"ERL_EPMD_PORT=" + names, "ERL_EPMD_ADDRESS=127.0.0.1",
		"ERL_INETRC=" + file("inetrc", "{lookup, [file]}."), // disable DNS
		"RABBITMQ_NODENAME=" + node, "RABBITMQ_DIST_PORT=" + others,
		"RABBITMQ_CONFIG_FILE=" + file("rabbitmq.conf", append(settings, "listeners.tcp.1 = "+s.Addr)...),
		"RABBITMQ_ADVANCED_CONFIG_FILE=" + file("advanced.config", "[{kernel, [{inet_dist_use_interface, {127,0,0,1}}]}]."),
		"RABBITMQ_ENABLED_PLUGINS_FILE=" + file("plugins", "[]."), "RABBITMQ_CONF_ENV_FILE=" + file("env"),
		"RABBITMQ_FEATURE_FLAGS_FILE=" + filepath.Join(s.dir, "flags"),
		"RABBITMQ_MNESIA_BASE=" + filepath.Join(s.dir, "data"), "RABBITMQ_LOG_BASE=" + filepath.Join(s.dir, "log"), "RABBITMQ_LOGS=-",
		"RUNNING_UNDER_SYSTEMD=true", // exec instead of forking
	}
	// Otherwise the node starts an epmd daemon that outlives the test.
	epmd := s.run("epmd", "usr/lib/erlang/bin/epmd", "-address", "127.0.0.1", "-port", names)
	t.Cleanup(func() { end(epmd) })
	t.Cleanup(s.Kill)
	s.Begin()
	return s
}

// Begin starts or restarts the node and waits until it is ready.
func (s *Server) Begin() {
	s.t.Helper()
	s.node = s.run("node", "usr/lib/rabbitmq/lib/rabbitmq_server-*/sbin/rabbitmq-server")
	await.Until(s.t, "RabbitMQ", func() bool {
		conn, err := amqp.Dial("amqp://" + s.Addr)
		return err == nil && conn.Close() == nil
	})
}

// Kill is kill -9.
func (s *Server) Kill() {
	if s.node != nil {
		end(s.node)
		s.node = nil
	}
}

// Call invokes an Erlang function on the node, given as "module function [args]".
func (s *Server) Call(function string) {
	s.t.Helper()
	cookie, err := os.ReadFile(filepath.Join(s.dir, ".erlang.cookie"))
	if err != nil {
		s.t.Fatal(err)
	}
	cmd := exec.Command(filepath.Join(s.root, "usr/lib/erlang/bin/erl_call"), "-sname", node, "-c", string(cookie), "-a", function)
	cmd.Env = s.env
	if out, err := cmd.CombinedOutput(); err != nil {
		s.t.Fatalf("%s: %v: %s", function, err, out)
	}
}

// run starts a packaged binary and logs its output to a file.
func (s *Server) run(name, pattern string, args ...string) *exec.Cmd {
	s.t.Helper()
	found, err := filepath.Glob(filepath.Join(s.root, pattern))
	if err != nil || len(found) != 1 {
		s.t.Fatalf("there is no %s in %s: 'make test-system' unpacks it (%v)", pattern, s.root, err)
	}
	path := filepath.Join(s.dir, name+".log")
	log, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		s.t.Fatal(err)
	}
	defer log.Close()
	cmd := exec.Command(found[0], args...)
	cmd.Env, cmd.Dir, cmd.Stdout, cmd.Stderr = s.env, s.dir, log, log
	if err := cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
	return cmd
}

func end(cmd *exec.Cmd) {
	_ = cmd.Process.Kill() // it may be gone
	_ = cmd.Wait()         // it was killed
}

// unpacked is where tools/scripts/system-deps.sh puts packages.
func unpacked(t testing.TB) string {
	t.Helper()
	dir, err := os.Getwd()
	for err == nil && dir != "/" {
		if _, none := os.Stat(filepath.Join(dir, "go.mod")); none == nil {
			return filepath.Join(dir, "bin", "system")
		}
		dir = filepath.Dir(dir)
	}
	t.Fatalf("this is no test of the module: %v", err)
	return ""
}

// freeAddrs reserves n loopback addresses.
func freeAddrs(t testing.TB, n int) (all []string) {
	t.Helper()
	for range n {
		all = append(all, suite.FreeAddress(t))
	}
	return all
}
