package cli

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/server"
)

// syncedLog describes Scrip's durability in reports.
const syncedLog = "each success is synced (fdatasync) to the log of a single-voter group before the response"

// spawnWait bounds the start of a spawned server.
const spawnWait = 30 * time.Second

// target opens the benchmark target. The caller closes it.
func (c *benchCmd) target(a *app, config *bench.Config) (*bench.Target, func() error, error) {
	if !c.Apart {
		return c.open(a, config)
	}
	if c.Target != "spawn" && c.Target != "bare" {
		return nil, nil, usage(errors.New("--apart: only a spawned target can be pinned to CPUs"))
	}
	rest, err := splitCPUs()
	if err != nil {
		return nil, nil, usage(fmt.Errorf("--apart: %w", err))
	}
	t, end, err := c.open(a, config)
	if err != nil {
		return nil, nil, err
	}
	if err := rest(); err != nil {
		return nil, nil, errors.Join(err, end())
	}
	return t, end, nil
}

func (c *benchCmd) open(a *app, config *bench.Config) (*bench.Target, func() error, error) {
	if c.isRehearsal() {
		return c.openRehearsal(a, config)
	}

	starting, cancel := context.WithTimeout(a.ctx, spawnWait)
	defer cancel()

	switch c.Target {
	case "spawn":
		return c.spawn(starting, a.version)
	case "bare":
		return c.spawnBare(starting, a.version)
	case "engine":
		return c.openEngine(a.version)
	}
	if err := c.checkWriteConsent(config); err != nil {
		return nil, nil, err
	}
	return c.connect(a)
}

// isEphemeral reports whether the target and its data are discarded on exit.
func (c *benchCmd) isEphemeral() bool {
	return c.Target == "spawn" || c.Target == "engine" || c.Target == "bare"
}

// checkAddress validates an external target's URL.
func (c *benchCmd) checkAddress() error {
	u, err := url.Parse(c.Target)
	if err != nil || u.Scheme != "http" || u.Host == "" || u.Path != "" && u.Path != "/" {
		return usage(fmt.Errorf("--target: %q must be spawn, engine, bare or http://HOST:PORT (TLS would skew the results; run the generator behind the proxy)", c.Target))
	}
	return nil
}

// connect targets a running server.
func (c *benchCmd) connect(a *app) (*bench.Target, func() error, error) {
	if err := c.checkAddress(); err != nil {
		return nil, nil, err
	}
	token, err := c.AppToken.Reveal("app-token")
	if err != nil {
		return nil, nil, usage(err)
	}
	warnLiteralSecret(a, c.AppToken, "app-token")
	given := server.Credentials{AppID: c.AppID, AppToken: token, URL: c.Target}
	if given.AppID == "" {
		known := connection{Data: c.Data}
		if given, err = known.complete(given); err != nil {
			return nil, nil, err
		}
	}
	return overHTTP(&bench.Target{Name: "server", Durability: "as the server is configured; Scrip: " + syncedLog, Dir: c.Data}, given)
}

func overHTTP(t *bench.Target, key server.Credentials) (*bench.Target, func() error, error) {
	u, err := url.Parse(key.URL)
	if err != nil {
		return nil, nil, err
	}
	if t.Address = u.Host; u.Port() == "" {
		t.Address = net.JoinHostPort(u.Hostname(), "80")
	}
	t.Key = bench.Credentials{AppID: key.AppID, AppToken: key.AppToken}
	admin, release, err := bench.NewHTTPAdmin(key.URL, t.Key)
	if err != nil {
		return nil, nil, usage(err)
	}
	t.Admin = admin
	if key.OpsURL != "" {
		t.Metrics = metricsFrom(key.OpsURL)
	}
	return t, func() error { release(); return nil }, nil
}

func (c *benchCmd) tempDir() (dir string, remove func() error, err error) {
	dir, err = os.MkdirTemp(c.Dir, "scrip-bench-")
	if err != nil && c.Dir != "" {
		return "", nil, usage(fmt.Errorf("--dir: %w", err))
	}
	if err != nil {
		return "", nil, fmt.Errorf("temporary data directory: %w", err)
	}
	return dir, func() error { return os.RemoveAll(dir) }, nil
}

// spawn starts this program on a temporary data directory.
func (c *benchCmd) spawn(starting context.Context, version string) (_ *bench.Target, _ func() error, err error) {
	dir, remove, err := c.tempDir()
	if err != nil {
		return nil, nil, err
	}
	data := filepath.Join(dir, "data")
	child, first, err := startSelf(starting, filepath.Join(dir, "log"), c.serveArgs(data, filepath.Join(dir, "backup"))...)
	if err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	end := func() error { return errors.Join(child.stop(), remove()) }
	var banner server.Announcement
	if err := json.Unmarshal(first, &banner); err != nil {
		return nil, nil, errors.Join(fmt.Errorf("spawned server: %w", err), end())
	}
	key, _, err := server.ReadCredentials(data)
	if err != nil {
		return nil, nil, errors.Join(err, end())
	}
	key.URL, key.OpsURL = banner.URL, banner.OpsURL
	t, release, err := overHTTP(&bench.Target{Name: "spawn", Version: version, Dir: data, Durability: syncedLog}, key)
	if err != nil {
		return nil, nil, errors.Join(err, end())
	}
	return t, func() error { return errors.Join(release(), end()) }, nil
}

// serveArgs returns the arguments of a spawned server.
func (c *benchCmd) serveArgs(data, backup string) []string {
	args := []string{"serve", "-o", "json", "--data", data, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0",
		"--log-level", "warn"}

	if c.Production {
		args = append(args, "--backup-to", backup, "--webhook-networks", "127.0.0.0/8")
	}

	return args
}

// spawnBare runs the baseline handler in its own process, like a real server.
func (c *benchCmd) spawnBare(starting context.Context, version string) (*bench.Target, func() error, error) {
	dir, remove, err := c.tempDir()
	if err != nil {
		return nil, nil, err
	}
	child, first, err := startSelf(starting, filepath.Join(dir, "log"), "bench-bare")
	if err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	t := &bench.Target{Name: "bare", Version: version, Address: string(first), Durability: "none: the handler returns a fixed response"}
	return t, func() error { return errors.Join(child.stop(), remove()) }, nil
}

// OpenEngine opens an engine in this process.
func (c *benchCmd) openEngine(version string) (*bench.Target, func() error, error) {
	dir, remove, err := c.tempDir()
	if err != nil {
		return nil, nil, err
	}
	e, err := engine.Open(engine.Config{Dir: dir, Version: version, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	t := &bench.Target{Name: "engine", Version: version, Dir: dir, Durability: syncedLog, Engine: e, Admin: bench.NewEngineAdmin(e)}
	return t, func() error { return errors.Join(e.Close(), remove()) }, nil
}

// child is a spawned process. Bench signals no other.
type child struct {
	cmd *exec.Cmd
	log *os.File
}

// startSelf runs this program with other arguments and returns the first line that it
// prints. It kills the process if starting ends before that.
func startSelf(starting context.Context, logPath string, args ...string) (_ *child, first []byte, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, nil, err
	}
	c := &child{cmd: exec.Command(self, args...)}
	if c.log, err = os.Create(logPath); err != nil {
		return nil, nil, err
	}
	c.cmd.Stderr = c.log
	c.cmd.SysProcAttr = ownGroup() // Ctrl-C reaches only the parent, which stops the child
	out, err := c.cmd.StdoutPipe()
	if err == nil {
		err = c.cmd.Start()
	}
	if err != nil {
		return nil, nil, errors.Join(fmt.Errorf("start %s: %w", self, err), c.log.Close())
	}
	keep := context.AfterFunc(starting, func() { _ = c.cmd.Process.Kill() }) // closes the pipe
	line, err := bufio.NewReader(out).ReadBytes('\n')
	keep()
	if err != nil {
		text, _ := server.ReadBounded(logPath, 1<<20) // diagnostic only
		return nil, nil, errors.Join(fmt.Errorf("the spawned process did not start: %s", server.OneLine(string(text))), c.stop())
	}
	go func() { _, _ = io.Copy(io.Discard, out) }() // ends with the process
	return c, line[:len(line)-1], nil
}

// stop sends SIGTERM, and kills the process after spawnWait.
func (c *child) stop() error {
	err := c.cmd.Process.Signal(syscall.SIGTERM)
	if errors.Is(err, os.ErrProcessDone) {
		err = nil
	}
	late := time.AfterFunc(spawnWait, func() { _ = c.cmd.Process.Kill() })
	ended := c.cmd.Wait()
	late.Stop()
	return errors.Join(err, ended, c.log.Close())
}
