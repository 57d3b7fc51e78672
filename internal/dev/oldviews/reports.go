package oldviews

import (
	"errors"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// OutdateReports marks the reports in a closed data directory with one log as those of v1.4.0.
func OutdateReports(fs vfs.FS, dataDir string) error {
	const metaKey, reportsOfV140, shards = "\x01", 14, 1

	options := &pebble.Options{FS: fs, DisableWAL: true, Logger: quietLogger{pebble.DefaultLogger}}

	db, err := pebble.Open(fs.PathJoin(dataDir, "views", "db"), options)
	if err != nil {
		return err
	}

	return errors.Join(db.Set([]byte(metaKey), []byte{reportsOfV140, shards}, pebble.NoSync), db.Flush(), db.Close())
}

type quietLogger struct{ pebble.Logger }

// Infof implements pebble.Logger.
func (quietLogger) Infof(string, ...any) {}
