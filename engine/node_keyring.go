package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/wire"
)

// Keyring is the data directory of a stopped server, open for its keys alone: the way in
// for who owns the directory and has no key that opens it. What it changes goes through
// the log, as everything does.
type Keyring struct{ e *Engine }

// OpenKeyring opens a data directory that exists. Of cfg only Dir, FS, Logger, Clock and
// Exit matter.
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
		// Ids that were lost are not given out again. The directory stays in recovery.
		if err := e.node.ProposeGeneration(e.core.Running); err != nil {
			return nil, err
		}
		e.node.Recovery = nil
	}
	return &Keyring{e}, nil
}

// Create makes a key of the project default, as POST /v1/keys does.
func (k *Keyring) Create(ctx context.Context, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return k.e.people.CreateKey(ctx, k.e.offers.Default(), req)
}

// OperatorKey makes a key of the project default for who reaches the operators' address: the way in
// while the server runs.
func (e *Engine) OperatorKey(ctx context.Context, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return e.people.CreateKey(ctx, e.offers.Default(), req)
}

// Opens reports whether credentials are those of a key that opens the directory.
func (k *Keyring) Opens(c Credentials) bool {
	_, ok := k.e.people.Authenticate([]byte(c.AppID), []byte(c.AppToken))
	return ok
}

// Close closes the directory, so that its server can be started.
func (k *Keyring) Close() error { return k.e.Close() }
