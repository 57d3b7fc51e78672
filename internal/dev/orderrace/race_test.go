package orderrace

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/dev/await"
)

func TestConcurrentOrderOperationsAreLinearizable(t *testing.T) {
	c := serve(t)
	for seed := range uint64(150) {
		if err := Run(t.Context(), c, seed); err != nil {
			t.Fatal(err)
		}
	}
}

func serve(t *testing.T) *client.Client {
	const id, token = "app-race", "token-of-the-order-race-0123456789abcdef"
	log := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelError}))
	e, err := engine.Open(engine.Config{Dir: t.TempDir(), AppID: id, AppToken: token, Logger: log, HeartbeatTimeout: 50 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	server, err := httpapi.New(httpapi.Config{Engine: e, Logger: log})
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- server.Serve(ln) }()
	transport := &http.Transport{MaxIdleConnsPerHost: clients}
	t.Cleanup(func() {
		transport.CloseIdleConnections()
		if err := errors.Join(server.Shutdown(context.Background()), <-served, e.Close()); err != nil {
			t.Error(err)
		}
	})
	await.Until(t, "the engine to be ready", func() bool { ready, _ := e.Services().Node.Ready(); return ready })
	c, err := client.New(client.Config{URL: "http://" + ln.Addr().String(), AppID: id, AppToken: token, HTTP: &http.Client{Transport: transport}})
	if err != nil {
		t.Fatal(err)
	}
	return c
}
