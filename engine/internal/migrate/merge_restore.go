package migrate

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/raftstore"
)

// MergeRestored returns the last step of a restore, which merges a backup's logs into one. The other
// steps of the migration run when the directory is opened.
func MergeRestored(renumberers ...core.Renumber) node.LastStep {
	return func(ctx context.Context, cfg *node.RestoreConfig, into *raftstore.Restoring, info *opsapi.BackupInfo) error {
		count := len(info.Groups) - 1
		if count < 2 {
			return nil
		}

		m := &merger{dir: &Directory{FS: cfg.FS, Path: cfg.Dir, Renumberers: renumberers}}
		if err := errors.Join(m.mergeRestored(ctx, into, count), m.release()); err != nil {
			return fmt.Errorf("merge the logs: %w", err)
		}

		info.Joined = count

		return m.dir.install(mergedHistoryDir, node.HistoryDir)
	}
}

func (m *merger) mergeRestored(ctx context.Context, into *raftstore.Restoring, count int) (err error) {
	if m.catalog, err = replayCatalog(into); err != nil {
		return err
	}

	for i := range count {
		_, err := m.replayLog(into, node.HistoryDir, count)
		if err = errors.Join(err, ctx.Err()); err != nil {
			return fmt.Errorf("log %d: %w", i, err)
		}
	}

	if err := m.checkSpace(); err != nil {
		return err
	}

	return m.merge(ctx, into)
}
