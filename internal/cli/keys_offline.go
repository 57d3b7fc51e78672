package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"os"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// offline creates a key in a stopped server's data directory. Write access is the only
// authorization.
func (c *keysCreateCmd) offline(a *app) (err error) {
	ring, err := engine.OpenKeyring(engine.Config{Dir: c.Data,
		Logger: slog.New(slog.NewTextHandler(a.err, &slog.HandlerOptions{Level: slog.LevelError}))})
	if errors.Is(err, raftstore.ErrLocked) {
		return fmt.Errorf("a server is using %s: stop it first, or use --by-ops instead of --offline", c.Data)
	}
	if err != nil {
		return server.WithPermissionHint(err, c.Data)
	}
	defer func() { err = errors.Join(err, ring.Close(), server.RestoreOwner(c.Data, c.Data)) }()
	key, err := ring.Create(a.ctx, c.request())
	if err != nil {
		return err
	}
	opens := func(stored server.Credentials) bool {
		return ring.Opens(auth.Credentials{AppID: stored.AppID, AppToken: stored.AppToken})
	}
	return errors.Join(a.showKey(key), c.save(a, opens, key)) // the token cannot be retrieved later
}

// byOps creates a key through the ops port, which can already grant console access.
func (c *keysCreateCmd) byOps(a *app) error {
	ctx, cancel := context.WithTimeout(a.ctx, opsTimeout)
	defer cancel()
	key := new(wire.APIKey)
	ops := opsConnection{Ops: c.Ops, Data: c.Data, opsAuth: c.opsAuth}
	params := url.Values{"name": {c.Name}, "role": {c.Role}, "scope": c.Scope, "network": c.Network}
	if c.Expires != 0 {
		params.Set("expires", wire.Time(c.Expires).String())
	}
	if err := ops.call(ctx, http.MethodPost, "/access-key", params, key); err != nil {
		return err
	}
	opens := func(server.Credentials) bool {
		cl, err := c.client(a)
		if err != nil {
			return false
		}
		defer cl.Close()
		_, err = cl.Keys(ctx, client.Page{Limit: 1})
		return !client.Is(err, wire.KeyUnauthorized) // other errors do not show that the key is invalid
	}
	return errors.Join(a.showKey(key), c.save(a, opens, key))
}

// save saves an unrestricted ADMIN key to the credentials file, unless the stored key is valid.
func (c *keysCreateCmd) save(a *app, opens func(server.Credentials) bool, key *wire.APIKey) error {
	stored, ok, err := server.UsableCredentials(c.Data)
	if err != nil {
		return err
	}
	if key.Role != engine.RoleAdmin || key.Scopes != nil || key.Networks != nil || ok && opens(stored) {
		return nil
	}
	stored.AppID, stored.AppToken = key.AppID, key.Secret
	if err := server.SaveCredentials(c.Data, stored, os.Rename); err != nil {
		return err
	}
	a.notef("scrip: %s/%s has the new key", c.Data, server.CredentialsFile)
	return nil
}

type keysEndTokensCmd struct{ opsConnection }

func (c *keysEndTokensCmd) Run(a *app) error {
	var done struct {
		Changed bool `json:"changed"`
	}
	if err := c.call(a.ctx, http.MethodPost, "/signing-key", nil, &done); err != nil {
		return err
	}
	return a.show(done, func(t *table) { t.field("Bearer tokens", "revoked; new tokens are signed with a new key") })
}
