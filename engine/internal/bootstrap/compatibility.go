package bootstrap

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/raftstore"
)

// The newest formats that v1.1.0 wrote.
const (
	legacyLogFormat   = 2
	legacyViewsFormat = 7
)

// recordUpgrade records which release last served the data. It must run before anything creates
// a key, raises the log format or opens the views, because those destroy the evidence.
func (b *Base) recordUpgrade(ctx context.Context) error {
	if found, err := b.Core.LoadUpgradeRecord(); found || err != nil {
		return err
	}
	v := b.Core.Catalog.View()
	// A merge of several logs raises the format by itself.
	joined := b.Node.Recovery != nil && v.Cluster() != nil && v.Cluster().FormerShards > 0
	if len(v.Projects()) == 0 || b.Core.CatLog.ActiveVersion() > legacyLogFormat && !joined {
		b.Core.ExpectNoUpgradeRecord()
		return nil
	}
	release, err := b.lastRelease(v)
	if err != nil {
		b.Core.Log.Warn("cannot determine which release last served this node; check compatibility in GET /v1/project",
			"default", core.CompatibilityCurrent, "error", err)
	}
	switch {
	case release == core.CompatibilityLegacy:
		return b.writeUpgradeRecord(ctx, upgradeRecordFor(v))
	case b.Core.IsStandalone():
		b.Core.ExpectNoUpgradeRecord()
	case release == core.CompatibilityCurrent: // a node that skipped v1.2.0 must not decide otherwise
		return b.writeUpgradeRecord(ctx, core.UpgradeRecord{})
	}
	return nil
}

func (b *Base) writeUpgradeRecord(ctx context.Context, record core.UpgradeRecord) error {
	write := func() error { return b.Core.WriteUpgradeRecord(ctx, record) }

	return b.retryRecord(ctx, write, "compatibility", core.CompatibilityCurrent)
}

// retryRecord retries across leader changes, which are common during a rolling upgrade. Without the
// record, the named setting has the value fallback.
func (b *Base) retryRecord(ctx context.Context, write func() error, setting, fallback string) error {
	for {
		err := write()
		var outcomeErr *core.OutcomeError
		if errors.As(err, &outcomeErr) && outcomeErr.Outcome == coupon.CapacityExceeded {
			// Only a running server can free space in the catalog.
			b.Core.Log.Error("the catalog is too full to record which release last served the data; set "+setting+" with PUT /v1/project",
				"default", fallback)
			return nil
		}
		if b.Core.IsStandalone() || !errors.Is(err, raftstore.ErrNotProposed) && !errors.Is(err, raftstore.ErrUnknown) {
			return err
		}
		select {
		case <-time.After(node.PollInterval):
		case <-ctx.Done():
			return err
		}
	}
}

func upgradeRecordFor(v catalog.View) (record core.UpgradeRecord) {
	for _, p := range v.Projects() {
		record.LastProject = max(record.LastProject, p.Ordinal)
		for _, k := range v.Keys(p.Ordinal) {
			record.LastKey = max(record.LastKey, k.Ordinal)
		}
	}
	return record
}

// lastRelease examines data in an old log format, which v1.2.0 can serve without raising it.
// v1.2.0 leaves other traces: it notes its continuous backup in the catalog, rebuilds the views
// at its first start, and names the server in each backup.
func (b *Base) lastRelease(v catalog.View) (string, error) {
	if node.LoadBackupRecord(v).Kept != nil {
		return core.CompatibilityCurrent, nil
	}
	format, err := b.storedViewsFormat()
	legacy := format <= legacyViewsFormat
	if backup := b.Node.Recovery; errors.Is(err, fs.ErrNotExist) && backup != nil && backup.Bytes > 0 {
		legacy = backup.Of == ""
	} else if err != nil {
		return "", fmt.Errorf("read the format of the views: %w", err)
	}
	if legacy {
		return core.CompatibilityLegacy, nil
	}
	return core.CompatibilityCurrent, nil
}

// storedViewsFormat reads the format of the views from where v1.0.0 to v1.2.0 stored it.
func (b *Base) storedViewsFormat() (uint64, error) {
	const formatKey = "\x01"
	values, err := b.probeViews("db", formatKey)
	if err != nil {
		return 0, err
	}
	format, n := binary.Uvarint(values[0])
	if n <= 0 {
		return 0, errors.New("malformed format number")
	}
	return format, nil
}

// probeViews reads keys from a closed store of the views. The value of a missing key is nil.
func (b *Base) probeViews(store string, keys ...string) (values [][]byte, err error) {
	dir := b.Core.FS.PathJoin(b.cfg.Dir, "views", store)
	if _, err := b.Core.FS.Stat(dir); err != nil {
		return nil, err
	}
	db, err := pebble.Open(dir, &pebble.Options{
		FS: b.Core.FS, ReadOnly: true, Logger: probeLogger{pebble.DefaultLogger, b.Core.Log},
		// The default listener exits the process. Get returns the same error.
		EventListener: &pebble.EventListener{DataCorruption: func(pebble.DataCorruptionInfo) {}},
	})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	values = make([][]byte, len(keys))

	for i, key := range keys {
		value, closer, err := db.Get([]byte(key))
		if errors.Is(err, pebble.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}

		values[i] = bytes.Clone(value)
		if err := closer.Close(); err != nil {
			return nil, err
		}
	}

	return values, nil
}

// probeLogger sends Pebble's non-fatal messages to the server's log.
type probeLogger struct {
	pebble.Logger
	log *slog.Logger
}

// Infof implements pebble.Logger.
func (l probeLogger) Infof(format string, args ...any) {
	l.log.Debug("reading the views", "detail", fmt.Sprintf(format, args...))
}

// Errorf implements pebble.Logger.
func (l probeLogger) Errorf(format string, args ...any) {
	l.log.Warn("reading the views", "error", fmt.Sprintf(format, args...))
}

// logLegacyProjects names the projects and active keys that have the behaviour of v1.1.0.
func (b *Base) logLegacyProjects() {
	v := b.Core.Catalog.View()
	for _, p := range v.Projects() {
		if !b.Core.IsLegacy(p) {
			continue
		}
		b.Core.Log.Info("project keeps the behaviour of v1.1.0; set compatibility with PUT /v1/project to change it", "project", p.Name)
		for _, k := range v.Keys(p.Ordinal) {
			if b.Core.HasLegacyRights(p, k) && k.Open(b.Core.Clock.UnixMilli()) {
				b.Core.Log.Warn("key keeps the wider rights that its scopes had in v1.1.0; replace it to narrow them",
					"project", p.Name, "key_id", k.ID, "name", k.Name, "scopes", k.Scopes)
			}
		}
	}
}
