package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/wire"
)

// Keyring manages the API keys of a stopped server, so that an operator can regain access. Its
// changes go through the log.
type Keyring struct{ e *Engine }

// OpenKeyring opens an existing data directory. It uses only Dir, FS, Logger, Clock and Exit.
func OpenKeyring(cfg Config) (_ *Keyring, err error) {
	if err := cfg.withDefaults(); err != nil {
		return nil, err
	}
	if _, err := cfg.FS.Stat(cfg.FS.PathJoin(cfg.Dir, node.ReplicaDir)); err != nil {
		return nil, fmt.Errorf("%s is not a data directory: %w", cfg.Dir, err)
	}
	e := newEngine(cfg)
	defer func() {
		if err != nil {
			err = errors.Join(err, e.Close())
		}
	}()
	if err := e.base.OpenCatalog(); err != nil {
		return nil, err
	}
	if e.node.Recovery != nil {
		// Avoid reusing lost IDs. The directory stays in recovery mode.
		if err := e.node.ProposeGeneration(e.core.Running); err != nil {
			return nil, err
		}
		e.node.Recovery = nil
	}
	return &Keyring{e}, nil
}

// Create creates an API key in the default project, like POST /v1/keys.
func (k *Keyring) Create(ctx context.Context, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return k.e.access.CreateKey(ctx, k.e.campaigns.Default(), req)
}

// OperatorKey creates an API key in the default project. The ops port uses it to restore access to
// a running server.
func (s *Services) OperatorKey(ctx context.Context, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return s.Access.CreateKey(ctx, s.Campaigns.Default(), req)
}

// Opens reports whether c is a valid API key.
func (k *Keyring) Opens(c auth.Credentials) bool {
	_, ok := k.e.access.Authenticate([]byte(c.AppID), []byte(c.AppToken))
	return ok
}

// Close closes the directory, so that its server can be started.
func (k *Keyring) Close() error { return k.e.Close() }
