package cli

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/internal/sys/certfiles/certtest"
	"github.com/scrip-engine/scrip/wire"
)

// lastMoment is when a process that hangs is ended, before the end of all tests: one
// that outlived them would be nobody's. Until then it may take its time.
const lastMoment = 10 * time.Second

// process is scrip as a process of its own.
type process struct {
	cmd   *exec.Cmd
	lines *bufio.Scanner // of stdout
	err   logText
	said  []string
}

// logText is what a process writes to stderr, for who reads it while the process runs.
type logText struct {
	mu   sync.Mutex // guards the fields below
	text bytes.Buffer
	more chan struct{} // closed with the next line; nil: nobody waits
}

func (l *logText) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.more != nil {
		close(l.more)
		l.more = nil
	}
	return l.text.Write(b)
}

func (l *logText) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// await returns the first line from at on that has all the words, and where the next one begins.
func (l *logText) await(t *testing.T, at int, words ...string) (line string, next int) {
	t.Helper()
	for {
		l.mu.Lock()
		rest := l.text.String()[at:]
		if l.more == nil {
			l.more = make(chan struct{})
		}
		more := l.more
		l.mu.Unlock()
		for {
			var whole bool
			if line, rest, whole = strings.Cut(rest, "\n"); !whole {
				break
			}
			at += len(line) + 1
			if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(line, w) }) {
				return line, at
			}
		}
		select {
		case <-more:
		case <-t.Context().Done():
			t.Fatalf("no line with %q:\n%s", words, l)
		}
	}
}

// start runs the program as a process.
func start(t *testing.T, env []string, args ...string) *process {
	t.Helper()
	return startWith(t, func(*process) {}, env, args...)
}

// startWith lets prepare change the process before it begins.
func startWith(t *testing.T, prepare func(*process), env []string, args ...string) *process {
	t.Helper()
	suite.Parallel(t)
	ctx := context.Background()
	if end, ok := t.Deadline(); ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, end.Add(-lastMoment))
		t.Cleanup(cancel)
	}
	p := &process{cmd: exec.CommandContext(ctx, os.Args[0], args...)}
	p.cmd.Env = append(os.Environ(), append(env, asProgram+"=1")...)
	p.cmd.Stderr = &p.err
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	p.lines = bufio.NewScanner(out)
	prepare(p)
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if p.cmd.ProcessState == nil {
			_ = p.cmd.Process.Kill()
			_ = p.cmd.Wait() // the test has failed already
		}
	})
	return p
}

// until reads stdout up to the line that begins so, and returns it.
func (p *process) until(t *testing.T, prefix string) string {
	t.Helper()
	for p.lines.Scan() {
		p.said = append(p.said, p.lines.Text())
		if strings.HasPrefix(p.lines.Text(), prefix) {
			return p.lines.Text()
		}
	}
	t.Fatalf("no line begins with %q: %q\n%s", prefix, p.said, p.err.String())
	return ""
}

// end reads the rest and returns the exit code.
func (p *process) end(t *testing.T) int {
	t.Helper()
	for p.lines.Scan() {
		p.said = append(p.said, p.lines.Text())
	}
	err := p.cmd.Wait()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	return p.cmd.ProcessState.ExitCode()
}

func (p *process) signal(t *testing.T, s syscall.Signal) {
	t.Helper()
	if err := p.cmd.Process.Signal(s); err != nil {
		t.Fatal(err)
	}
}

// serveDemo starts a server with the example campaign on ports of the system's
// choice, and returns it with its curl line.
func serveDemo(t *testing.T, dir string, args ...string) (*process, string) {
	t.Helper()
	p := start(t, nil, append([]string{"serve", "--demo", "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0"}, args...)...)
	return p, p.until(t, "curl ")
}

// paste gives a line to a shell, as somebody would who copies it, with a curl
// that prints its arguments; then it sends what they say. So the quoting is
// tested where there is no curl.
func paste(t *testing.T, line string) (status int, body string) {
	t.Helper()
	words, err := exec.Command("sh", "-c", `curl() { printf '%s\0' "$@"; }; `+line).Output()
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	r, err := http.NewRequest(http.MethodPost, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	args := strings.Split(strings.TrimSuffix(string(words), "\x00"), "\x00")
	for i := 0; i < len(args); i++ {
		switch {
		case args[i] == "-H":
			i++
			name, value, _ := strings.Cut(args[i], ": ")
			r.Header.Set(name, value)
		case args[i] == "-d":
			i++
			r.Body = io.NopCloser(strings.NewReader(args[i]))
		case strings.HasPrefix(args[i], "http"):
			if r.URL, err = r.URL.Parse(args[i]); err != nil {
				t.Fatal(err)
			}
		case args[i] != "-sS":
			t.Fatalf("curl gets %q", args[i])
		}
	}
	transport := &http.Transport{DisableKeepAlives: true}
	resp, err := transport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode, string(text)
}

// Without this what the README promises a newcomer does not hold: the first
// start, the line to copy, the other verbs, the stop, and the next start, which
// continues.
func TestFromTheFirstStartToTheSecond(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	srv, line := serveDemo(t, dir)
	if info, err := os.Stat(filepath.Join(dir, server.CredentialsFile)); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("credentials: %v, %v", info, err)
	}
	link, err := os.ReadFile(filepath.Join(dir, server.WelcomeFile))
	if info, errFile := os.Stat(filepath.Join(dir, server.WelcomeFile)); err != nil || errFile != nil || info.Mode().Perm() != 0o600 || !strings.Contains(string(link), "/console/welcome#") {
		t.Errorf("the link for the first owner: %q, %v, %v", link, err, errFile)
	}
	if all := strings.Join(srv.said, "\n") + srv.err.String(); strings.Contains(all, "welcome#") || !strings.Contains(all, server.WelcomeFile) {
		t.Errorf("whoever reads the log can become the owner, or does not learn how:\n%s", all)
	}
	if status, body := paste(t, line); status != 200 || !strings.Contains(body, `"result":"SUCCESS"`) {
		t.Errorf("the line to copy: %d %s", status, body)
	}
	if status, body := paste(t, line); status != 400 || !strings.Contains(body, wire.KeyQuantityExceeded) {
		t.Errorf("a second time: %d %s", status, body)
	}
	verbs(t, dir)

	second := start(t, nil, "serve", "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0")
	if code := second.end(t); code != exitFailure || second.err.String() != "scrip: another process is using the data directory "+dir+"\n" || len(second.said) != 0 {
		t.Errorf("a second process: exit %d, %q, %q", code, second.said, second.err.String())
	}

	srv.signal(t, syscall.SIGINT)
	_ = srv.cmd.Process.Signal(syscall.SIGINT) // the echo of a supervisor; too late is fine
	if code := srv.end(t); code != exitOK || !strings.Contains(srv.err.String(), `"msg":"stopped"`) {
		t.Fatalf("after Ctrl-C: exit %d\n%s", code, srv.err.String())
	}
	if r := call(t, "redeem", "SUMMER15", "--data", dir); r.code != exitUnavailable {
		t.Errorf("with the server down: %v", r)
	}

	srv, again := serveDemo(t, dir)
	if r := call(t, "redeem", "summer15", "--customer", "ann", "--data", dir); r.code != exitDeclined || !strings.Contains(r.err, wire.KeyQuantityExceeded) {
		t.Errorf("what was redeemed before the stop: %v", r)
	}
	if code := codeIn(line); strings.Contains(again, code) {
		t.Errorf("after the start the used code %s is suggested again", code)
	}
	if status, body := paste(t, again); status != 200 {
		t.Errorf("the line of the second start: %d %s", status, body)
	}
	srv.signal(t, syscall.SIGTERM)
	if code := srv.end(t); code != exitOK {
		t.Errorf("after SIGTERM: exit %d\n%s", code, srv.err.String())
	}
}

func codeIn(line string) string {
	_, rest, _ := strings.Cut(line, `"id":"`)
	code, _, _ := strings.Cut(rest, `"`)
	return code
}

// verbs goes through the command line against a real server.
func verbs(t *testing.T, dir string) {
	t.Helper()
	f := func(want int, text string, args ...string) {
		t.Helper()
		if r := call(t, append(args, "--data", dir)...); r.code != want || !strings.Contains(r.out+r.err, text) {
			t.Errorf("%v: %v, want exit %d and %q", args, r, want, text)
		}
	}
	f(exitOK, "redeemed", "redeem", "summer15", "--customer", "ann", "--amount", "100000", "--key", "k-1")
	f(exitOK, "already redeemed with this key", "redeem", "summer15", "--customer", "ann", "--amount", "100000", "--key", "k-1")
	f(exitDeclined, wire.KeyIdempotencyKeyConflict, "redeem", "summer15", "--customer", "ann", "--amount", "1", "--key", "k-1")
	f(exitDeclined, wire.KeyVoucherExpired, "redeem", "EARLYBIRD-2025")
	f(exitNotFound, wire.KeyNotFound, "redeem", "no-such-code")
	f(exitOK, "voucher_expired", "explain", "EARLYBIRD-2025")
	f(exitOK, "on its items: 25 % off bottles", "explain", "--item", "bottle:1:1900")
	f(exitOK, "1 of 10000 uses", "voucher", "SUMMER15")
	f(exitOK, "redemption.succeeded", "events", "--limit", "0")
	f(exitOK, "shard-0", "status")
	f(exitOK, "App token", "keys", "create", "--name", "till")
	f(exitOK, "till", "keys", "ls")

	file := write(t, "codes.csv", "Code\nNEW-1\nNEW-2\nNEW-2\n")
	f(exitFailure, "Created       2", "import", file, "--campaign", "summer-sale")
	f(exitFailure, "Created       2", "import", file, "--campaign", "summer-sale") // the same job, not another one
	if rejects, err := os.ReadFile(file + ".rejects.csv"); err != nil || !strings.Contains(string(rejects), "NEW-2,"+wire.KeyDuplicateFound) {
		t.Errorf("rejects: %q, %v", rejects, err)
	}
	codes := filepath.Join(t.TempDir(), "codes.csv")
	f(exitOK, "Created     300", "generate", "--campaign", "summer-sale", "--count", "300", "--pattern", "GEN-####-####", "--csv", codes)
	if text, err := os.ReadFile(codes); err != nil || strings.Count(string(text), "\nGEN-") != 300 || !strings.Contains(string(text), "\nNEW-1,") {
		t.Errorf("%d bytes of codes, %v", len(text), err)
	}
}

// Without this a backup cannot be made from the command line, or a restored
// directory serves changes before anybody has looked at it (P2).
func TestBackupAndRestore(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	srv, line := serveDemo(t, dir)
	if status, body := paste(t, line); status != 200 {
		t.Fatalf("%d %s", status, body)
	}
	backup, restored := filepath.Join(t.TempDir(), "backup"), filepath.Join(t.TempDir(), "restored")
	if r := call(t, "backup", "--to", backup, "--data", dir); r.code != 0 {
		t.Fatal(r)
	}
	if r := call(t, "backup", "--to", backup, "--data", dir); r.code == 0 {
		t.Error("a backup was written over another one")
	}
	srv.signal(t, syscall.SIGINT)
	if code := srv.end(t); code != 0 {
		t.Fatal(code, srv.err.String())
	}
	if r := call(t, "restore", "--from", backup, "--data", restored, "--without-erasures"); r.code != 0 || !strings.Contains(r.out, "Restore point") {
		t.Fatal(r)
	}
	if r := call(t, "restore", "--from", backup, "--data", restored, "--without-erasures"); r.code == 0 {
		t.Error("a data directory was restored over")
	}
	stored, _, err := server.ReadCredentials(dir)
	if err != nil {
		t.Fatal(err)
	}
	redeemAt := func(code, patience string, args ...string) result {
		t.Helper()
		args = append([]string{"serve", "--data", restored, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "-o", "json"}, args...)
		srv := start(t, nil, args...)
		var say server.Announcement
		if err := json.Unmarshal([]byte(srv.until(t, "{")), &say); err != nil {
			t.Fatal(err)
		}
		r := call(t, "redeem", code, "--server", say.URL, "--app-id", stored.AppID, "--app-token", "@"+write(t, "token", stored.AppToken), "--timeout", patience)
		srv.signal(t, syscall.SIGINT)
		if exit := srv.end(t); exit != 0 {
			t.Fatal(exit, srv.err.String())
		}
		return r
	}
	if r := redeemAt("NO-MATTER", "1s"); r.code == 0 {
		t.Errorf("in recovery: %v", r)
	}
	if r := redeemAt(codeIn(line), "30s", "--end-recovery"); r.code != exitDeclined || !strings.Contains(r.err, wire.KeyQuantityExceeded) {
		t.Errorf("what was redeemed before the backup: %v", r)
	}
}

// Without this a follower misses events, or Ctrl-C looks like a failure to a
// supervisor.
func TestFollowUntilCtrlC(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	server, line := serveDemo(t, dir)
	follower := start(t, nil, "events", "--follow", "--data", dir, "-o", "json", "--cursor", firstCursor(t, dir))
	if status, body := paste(t, line); status != 200 {
		t.Fatalf("%d %s", status, body)
	}
	for {
		var e wire.Event
		if err := json.Unmarshal([]byte(follower.until(t, "{")), &e); err != nil {
			t.Fatal(err)
		}
		if e.Type == wire.EventRedemptionSucceeded && e.Data.Code == codeIn(line) {
			break
		}
	}
	whole := start(t, nil, "events", "--follow", "--from-beginning", "--data", dir, "-o", "json")
	var oldest wire.Event
	if err := json.Unmarshal([]byte(whole.until(t, "{")), &oldest); err != nil || oldest.Cursor != firstCursor(t, dir) {
		t.Errorf("the journal begins with %+v, %v", oldest, err)
	}
	for name, p := range map[string]*process{"follower": follower, "from the beginning": whole} {
		p.signal(t, syscall.SIGINT)
		if code := p.end(t); code != 0 {
			t.Errorf("%s: exit %d, %s", name, code, p.err.String())
		}
	}
	server.signal(t, syscall.SIGINT)
	if code := server.end(t); code != 0 {
		t.Errorf("server: exit %d, %s", code, server.err.String())
	}
}

func firstCursor(t *testing.T, dir string) string {
	t.Helper()
	r := call(t, "events", "--limit", "1", "--data", dir, "-o", "json")
	var e wire.Event
	if err := json.Unmarshal([]byte(r.out), &e); err != nil || e.Cursor == "" {
		t.Fatalf("%v: %v", err, r)
	}
	return e.Cursor
}

// Without this automation cannot fix the first key, or a directory can be made
// twice.
func TestInitWithAGivenKey(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	env := []string{"SCRIP_APP_ID=mine", "SCRIP_APP_TOKEN=my-own-token-of-a-sufficient-length", "SCRIP_DATA=" + dir}
	p := start(t, env, "init")
	if code := p.end(t); code != 0 || !strings.Contains(strings.Join(p.said, "\n"), "mine") {
		t.Fatalf("exit %d, %q, %s", code, p.said, p.err.String())
	}
	if c, ok, err := server.ReadCredentials(dir); err != nil || !ok || c.AppID != "mine" || c.AppToken != "my-own-token-of-a-sufficient-length" {
		t.Errorf("%+v, %v", c, err)
	}
	again := start(t, env, "init")
	if code := again.end(t); code != exitFailure || !strings.Contains(again.err.String(), "already exists") {
		t.Errorf("exit %d, %s", code, again.err.String())
	}
	littered := t.TempDir()
	if err := os.Mkdir(filepath.Join(littered, "lost+found"), 0o700); err != nil {
		t.Fatal(err)
	}
	mounted := start(t, nil, "init", "--data", littered)
	if code := mounted.end(t); code != 0 {
		t.Errorf("on a fresh mount: exit %d, %s", code, mounted.err.String())
	}
	if c, ok, err := server.ReadCredentials(littered); err != nil || !ok || c.AppToken == "" {
		t.Errorf("on a fresh mount the key is lost: %+v, %v", c, err)
	}
}

// Without this a taken port, found after the data directory was opened, leaves a
// process that serves half, or a trace instead of a line.
func TestAddressInUse(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	srv, _ := serveDemo(t, dir)
	taken, _, err := server.ReadCredentials(dir)
	if err != nil {
		t.Fatal(err)
	}
	fresh := filepath.Join(t.TempDir(), "other")
	other := start(t, nil, "serve", "--data", fresh, "--ops-addr", "127.0.0.1:0", "--http-addr", strings.TrimPrefix(taken.URL, "http://"))
	if code := other.end(t); code != exitFailure || !strings.Contains(other.err.String(), "address already in use") {
		t.Errorf("exit %d, %s", code, other.err.String())
	}
	if _, err := os.Stat(fresh); !os.IsNotExist(err) {
		t.Errorf("the data directory was made: %v", err)
	}
	srv.signal(t, syscall.SIGINT)
	if code := srv.end(t); code != 0 {
		t.Errorf("exit %d", code)
	}
}

// Without this the program does not find its certificate, or serves without one.
func TestServeTLS(t *testing.T) {
	t.Parallel()
	ca, dir := certtest.NewCA(t), t.TempDir()
	certFile, keyFile := ca.Files(t, dir, "codes.example")
	args := []string{"serve", "-o", "json", "--data", filepath.Join(dir, "data"), "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0",
		"--https-addr", "127.0.0.1:0", "--tls-cert", certFile, "--tls-key"}
	wrong := start(t, nil, append(args, certFile)...)
	if code := wrong.end(t); code != exitFailure || !strings.Contains(wrong.err.String(), certFile) {
		t.Errorf("with a wrong key: exit %d, %s", code, wrong.err.String())
	}
	srv := start(t, nil, append(args, keyFile)...)
	var values server.Announcement
	if err := json.Unmarshal([]byte(srv.until(t, "{")), &values); err != nil {
		t.Fatal(err)
	}
	client := http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: ca.Pool}}}
	defer client.CloseIdleConnections()
	res, err := client.Get(values.TLSURL + "/v1/vouchers")
	if err != nil {
		t.Fatal(err)
	}
	if err := res.Body.Close(); err != nil || res.StatusCode != http.StatusUnauthorized {
		t.Errorf("%s, %v", res.Status, err)
	}
	srv.signal(t, syscall.SIGINT)
	if code := srv.end(t); code != 0 {
		t.Errorf("exit %d, %s", code, srv.err.String())
	}
}
