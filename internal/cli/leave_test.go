package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/internal/server/demo"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: a load balancer sends customers to a server that stops, and that refuses them; or who is in a
// hurry has to look up kill -9.
func TestAStoppingServerServesUntilOthersHaveNoticed(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	p := start(t, nil, "serve", "-o", "json", "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "--stop-after", "1h")
	p.until(t, "{")
	p.signal(t, syscall.SIGTERM)
	p.err.await(t, 0, `"msg":"stopping"`)
	f := func(want int, text string, args ...string) {
		t.Helper()
		if r := call(t, append(args, "--data", dir)...); r.code != want || !strings.Contains(r.out+r.err, text) {
			t.Errorf("%v: %v, want exit %d and %q", args, r, want, text)
		}
	}
	f(exitOK, "App token", "keys", "create", "--name", "till") // a change, on a new connection
	for t.Context().Err() == nil && !strings.Contains(call(t, "status", "--data", dir).err, "not ready: draining") {
	}
	f(exitOK, "App token", "keys", "create", "--name", "till 2")
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go func() { // a second one counts only when it can be no echo of the first
		for ctx.Err() == nil {
			_ = p.cmd.Process.Signal(syscall.SIGTERM) // fails when it has ended
			time.Sleep(signalDebounce / 10)           // sleep: passing time makes it a second signal
		}
	}()
	if code := p.end(t); code == exitOK {
		t.Error("the second signal was taken for the first")
	}
}

// pause returns when the process stands still. SIGSTOP alone only asks for it: on a busy machine the process
// goes on for a while, and answers requests.
func (p *process) pause(t *testing.T) {
	t.Helper()
	p.signal(t, syscall.SIGSTOP)
	var s syscall.WaitStatus
	for {
		_, err := syscall.Wait4(p.cmd.Process.Pid, &s, syscall.WUNTRACED, nil)
		if errors.Is(err, syscall.EINTR) {
			continue
		}
		if err != nil || !s.Stopped() {
			t.Fatalf("the process does not stand still: %v, %v", s, err)
		}
		return
	}
}

// Without it a code is used when a server that stood still goes on, long after its client has hung up (P5).
func TestStalledServerDropsExpiredRequests(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	srv, line := serveDemo(t, dir)
	key, _, err := server.ReadCredentials(dir)
	if err != nil {
		t.Fatal(err)
	}
	body := (&demo.Code{Text: codeIn(line)}).Body()
	srv.pause(t)
	conn, err := net.Dial("tcp", strings.TrimPrefix(key.URL, "http://"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := fmt.Fprintf(conn, "POST /v1/redemptions HTTP/1.1\r\nHost: x\r\nX-App-Id: %s\r\nX-App-Token: %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s",
		key.AppID, key.AppToken, len(body), body); err != nil {
		t.Fatal(err)
	}
	if err := conn.(*net.TCPConn).CloseWrite(); err != nil { // as who hangs up, but we want to read what she would miss
		t.Fatal(err)
	}
	time.Sleep(2 * time.Second) // sleep: passing time is the subject
	srv.signal(t, syscall.SIGCONT)
	resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(resp.Body)
	if err = errors.Join(err, resp.Body.Close()); err != nil || resp.StatusCode != 503 || !strings.Contains(string(text), wire.NotDone) {
		t.Errorf("%s %s, %v", resp.Status, text, err)
	}
	if status, body := paste(t, line); status != 200 {
		t.Errorf("the code was used, or cannot be: %d %s", status, body)
	}
	srv.signal(t, syscall.SIGTERM)
	srv.end(t)
}
