package cli

import (
	"errors"
	"log/slog"
	"path/filepath"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/server"
)

type initCmd struct{ server.Settings }

// Run initializes the data directory. An existing one is left unchanged.
func (c *initCmd) Run(a *app) error {
	if err := c.Check(); err != nil {
		return err
	}
	warnLiteralSecret(a, c.AppToken, "app-token")
	c.Version = a.version
	log := server.NewLogger(a.err, &c.Settings, new(slog.LevelVar), a.stderrTTY)
	e, key, err := server.OpenEngine(a.ctx, &c.Settings, nil, webhooks.NewSender(nil), log, prometheus.NewRegistry(), nil)
	if err != nil {
		return err
	}
	_, created := e.Services().FirstKey()
	status := e.Services().Status()
	if err := errors.Join(e.Close(), server.RestoreOwner(c.Data, c.Data)); err != nil {
		return err
	}
	if !created {
		return errors.New("the data directory " + c.Data + " already exists")
	}
	out := struct {
		Data        string `json:"data"`
		Credentials string `json:"credentials"`
		AppID       string `json:"app_id"`
		Shards      int    `json:"shards"`
	}{c.Data, filepath.Join(c.Data, server.CredentialsFile), key.AppID, len(status.Shards)}
	return a.show(out, func(t *table) {
		t.field("Data", out.Data)
		t.field("Credentials", out.Credentials)
		t.field("App id", out.AppID)
		t.field("Shards", out.Shards)
	})
}
