package migrate

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// wasServedByV160 examines data in an old log format, which v1.6.0 can serve without raising it. That
// release stamps the views with their position. Earlier ones advance the position without the stamp.
func (m *Migration) wasServedByV160() (bool, error) {
	const positionKey, stampKey = "\x02\x00\x00", "\x03\x00\x00" // of the first shard

	values, err := m.probeViews("db", positionKey, stampKey)
	if errors.Is(err, fs.ErrNotExist) {
		values, err = m.probeViews("next", positionKey, stampKey) // has replaced the other store
	}
	if err != nil {
		return false, fmt.Errorf("read the views: %w", err)
	}

	position, stamp := binread.New(values[0]), binread.New(values[1])
	indexVersion, stamped := stamp.Uvarint(), stamp.Uvarint()

	return indexVersion != 0 && stamped == position.Uvarint(), nil
}

// storedViewsFormat reads the format of the views from where v1.0.0 to v1.2.0 stored it.
func (m *Migration) storedViewsFormat() (uint64, error) {
	const formatKey = "\x01"
	values, err := m.probeViews("db", formatKey)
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
func (m *Migration) probeViews(store string, keys ...string) (values [][]byte, err error) {
	dir := m.node.FS.PathJoin(m.node.Settings.Dir, node.ViewsDir, store)
	if _, err := m.node.FS.Stat(dir); err != nil {
		return nil, err
	}
	db, err := pebble.Open(dir, &pebble.Options{
		FS: m.node.FS, ReadOnly: true, Logger: probeLogger{pebble.DefaultLogger, m.node.Log},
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
