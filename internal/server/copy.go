package server

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// A copy serves a shop's data for a rehearsal. Settings does not apply to it, so no flag, variable or file can give it
// a mail server, queue, tracer, backup or peer. The webhooks that the data has are rendered and discarded.

// CopyConfig configures ServeCopy.
type CopyConfig struct {
	Dir     string // which the copy changes irreversibly
	Project string // name or ID
	// Ahead is added to the machine's time.
	Ahead   time.Duration
	Version string
	Logger  *slog.Logger
}

const copyAddr = "127.0.0.1:0"

// ServeCopy serves a disposable data directory on loopback until ctx is canceled. It calls ready with its
// addresses and a new key.
func ServeCopy(ctx context.Context, cfg CopyConfig, ready func(Credentials) error) (err error) {
	s := &server{settings: &Settings{Data: cfg.Dir, ShutdownTimeout: closeTimeout}, log: cfg.Logger, failed: make(chan error, 2)}
	defer func() { err = errors.Join(err, s.close()) }()

	tuneRuntime(0, s.log)

	if err := s.openCopy(ctx, cfg); err != nil {
		return err
	}

	key, err := unlockProject(ctx, s.engine.Services(), cfg.Project)
	if err != nil {
		return err
	}

	go func() { s.failed <- s.api.Serve(s.apiLn) }()
	go func() { s.failed <- s.ops.Serve(s.opsLn) }()

	if err := ready(Credentials{AppID: key.AppID, AppToken: key.Secret, URL: localURL(s.apiLn.Addr()), OpsURL: localURL(s.opsLn.Addr())}); err != nil {
		return err
	}

	select {
	case <-ctx.Done():
		return nil
	case err := <-s.failed:
		return err
	}
}

// openCopy leaves the ops server without an engine, so that it serves metrics and accepts no commands.
func (s *server) openCopy(ctx context.Context, cfg CopyConfig) (err error) {
	reg := prometheus.NewRegistry()
	reg.MustRegister(collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))

	s.engine, err = engine.Open(engine.Config{
		Dir: cfg.Dir, Version: cfg.Version, Logger: s.log, Registerer: reg, Starting: ctx, Exit: exitHandler(s.log),
		Clock: clock.Ahead(cfg.Ahead), Webhooks: discardedWebhooks{},
		EndRecovery:    true,
		AcceptDataLoss: true, // a cluster's node then abandons its peers
	})
	if err != nil {
		return err
	}

	if s.api, err = httpapi.New(httpapi.Config{Engine: s.engine, Logger: s.log, Registerer: reg}); err != nil {
		return err
	}

	if s.ops, err = httpapi.NewOps(httpapi.OpsConfig{Logger: s.log, Gatherer: reg}); err != nil {
		return err
	}

	s.ops.Guard(rand.Text()) // profiles could expose the data to other users of the machine

	if s.apiLn, err = net.Listen("tcp", copyAddr); err != nil {
		return err
	}

	s.opsLn, err = net.Listen("tcp", copyAddr)

	return err
}

// unlockProject returns a new key of a project, and lets it start a sale without approval.
func unlockProject(ctx context.Context, services *engine.Services, project string) (*wire.APIKey, error) {
	call := services.Campaigns.Default()

	var exists bool
	if call.Caller, exists = services.Access.InProject(call.Caller, project); !exists {
		return nil, fmt.Errorf("there is no project %q", project)
	}

	if _, err := services.Access.UpdateProject(ctx, call, &wire.ProjectUpdate{Releases: wire.Cleared[wire.ReleasesUpdate]()}); err != nil {
		return nil, err
	}

	return services.Access.CreateKey(ctx, call, &wire.APIKeyCreate{Name: "Rehearsal", Role: engine.RoleAdmin})
}

// discardedWebhooks accepts every event without sending it.
type discardedWebhooks struct{}

func (discardedWebhooks) CheckURL(string) error { return nil }

func (discardedWebhooks) Send(context.Context, *webhooks.Message) (int, error) {
	return http.StatusOK, nil
}
