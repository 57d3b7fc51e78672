package released

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/internal/dev/await"
)

const (
	appID    = "app-released"
	appToken = "token-of-the-released-directories-0123456789"
)

// waitMax ends a wait that hangs; no verdict depends on how long one takes.
var waitMax = await.Max()

// shifted is the machine's clock, so far ahead or behind.
type shifted time.Duration

// Now implements clock.Clock.
func (s shifted) Now() time.Time { return time.Now().Add(time.Duration(s)).UTC() }

// UnixMilli implements clock.Clock.
func (s shifted) UnixMilli() int64 { return s.Now().UnixMilli() }

// listener is a shop's server that takes every event.
type listener struct{}

// CheckURL implements engine.WebhookSender.
func (listener) CheckURL(string) error { return nil }

// Send implements engine.WebhookSender.
func (listener) Send(context.Context, *webhooks.Message) (int, error) { return http.StatusOK, nil }

// node is an engine in this process with its server.
type node struct {
	answers.Server
	engine *engine.Engine
	stop   func()
}

// open serves a data directory, by a clock that says now at first.
func open(t *testing.T, dir string, now time.Time, change func(*engine.Config)) *node {
	t.Helper()
	n, err := serve(t, dir, now, change)
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "the engine to be ready", func() bool {
		ready, _ := n.engine.Services().Node.Ready()
		return ready
	})
	return n
}

// serve is open for any goroutine. It returns before the engine is ready.
func serve(t *testing.T, dir string, now time.Time, change func(*engine.Config)) (*node, error) {
	log := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	cfg := engine.Config{Dir: dir, Currency: "EUR", AppID: appID, AppToken: appToken, Logger: log,
		Clock: shifted(time.Until(now)), HeartbeatTimeout: 50 * time.Millisecond, Webhooks: listener{}, Version: "test"}
	if change != nil {
		change(&cfg)
	}
	e, err := engine.Open(cfg)
	if err != nil {
		return nil, err
	}
	server, err := httpapi.New(httpapi.Config{Engine: e, Logger: log})
	if err != nil {
		return nil, errors.Join(err, e.Close())
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, errors.Join(err, e.Close())
	}
	served := make(chan error, 1)
	go func() { served <- server.Serve(ln) }()
	transport := &http.Transport{}
	n := &node{engine: e, Server: answers.Server{URL: "http://" + ln.Addr().String(), AppID: appID, AppToken: appToken,
		HTTP: &http.Client{Transport: transport, Timeout: waitMax}}}
	n.stop = func() {
		n.stop = func() {}
		transport.CloseIdleConnections()
		ctx, cancel := context.WithTimeout(context.Background(), waitMax)
		defer cancel()
		if err := errors.Join(server.Shutdown(ctx), <-served, e.Close()); err != nil {
			t.Error(err)
		}
	}
	t.Cleanup(func() { n.stop() })
	return n, nil
}

// eventually looks until the condition holds.
func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	await.Until(t, what, holds)
}
