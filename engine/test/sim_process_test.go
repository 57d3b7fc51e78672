package test

import (
	"context"
	"errors"
	"net"
	"net/http"
	"testing"

	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

// simProcess is an open engine with its API server.
type simProcess struct {
	*Engine
	api    shopsim.Client
	server *httpapi.Server
	served chan error

	shardLag, catalogLag replicaLag
}

func openSimProcess(config Config) (*simProcess, error) {
	e, err := Open(config)
	if err != nil {
		return nil, err
	}

	// A standalone server has no faults, so it may take as long as a busy machine needs.
	limits := httpapi.Limits{RequestTimeout: simTimeout, ReadTimeout: patience}
	if e.core.IsStandalone() {
		limits.RequestTimeout = patience
	}

	server, err := httpapi.New(httpapi.Config{Engine: e.Engine, Logger: config.Logger, Limits: limits, NoIOUring: true})
	if err != nil {
		return nil, errors.Join(err, e.Close())
	}

	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, errors.Join(err, e.Close())
	}

	p := &simProcess{Engine: e, server: server, served: make(chan error, 1)}
	p.api = shopsim.Client{
		HTTP:     &http.Client{Transport: new(http.Transport), Timeout: patience},
		URL:      "http://" + listener.Addr().String(),
		AppID:    config.AppID,
		AppToken: config.AppToken,
	}

	go func() { p.served <- server.Serve(listener) }()

	return p, nil
}

// close releases the process, which may be nil.
func (p *simProcess) close(t *testing.T) {
	if p == nil {
		return
	}

	p.endLagAfter(0)
	p.api.HTTP.CloseIdleConnections()
	if err := errors.Join(p.server.Shutdown(context.Background()), <-p.served); err != nil {
		t.Errorf("stop the API server: %v", err)
	}

	// The engine was disconnected, and may have exited, so it need not close cleanly.
	if err := p.Close(); err != nil {
		p.core.Log.Warn("the engine did not close cleanly", "error", err)
	}
}

// knowsAllOrders reports whether the process can tell that an order has earlier records. Its shard
// tracks the recent ones, and its views must have reached those.
func (p *simProcess) knowsAllOrders() bool {
	g := p.core.Shards[0]

	return g.Untracked == 0 || p.domain.ViewsCover(g, g.Untracked)
}
