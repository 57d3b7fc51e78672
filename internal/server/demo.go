package server

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/server/demo"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// A demo starts with three weeks of history, simulated by an in-memory engine on a fake clock so
// that dates, limits, ledgers and counters are consistent. The result is copied atomically to
// demoFolder, then moved into the data directory. The next start completes an interrupted move.

const (
	// demoFolder is the staging directory inside the data directory.
	demoFolder = ".scrip-demo"
	// demoCopying is the prefix of incomplete copies.
	demoCopying = demoFolder + TempSuffix
	// demoBeat is the in-memory engine's election timeout.
	demoBeat = 20 * time.Millisecond
)

// makeDemo seeds the data directory if it is empty.
func makeDemo(ctx context.Context, s *Settings, log *slog.Logger) error {
	if err := installDemo(s.Data); err != nil {
		return err
	}
	if fresh, err := isFresh(s.Data); err != nil || !fresh || s.ClusterAddr != "" {
		return err // a cluster gets only the example campaign
	}
	key, err := firstCredentials(ctx, s, log)
	if err != nil {
		return err
	}
	files, now := vfs.NewMem(), clock.System{}.Now().UTC()
	past := clock.NewFake(now.AddDate(0, 0, -demo.Days))
	e, err := engine.Open(engine.Config{
		Dir: "demo", FS: files, Currency: s.Currency, CaseSensitive: s.CaseSensitive, TimeZone: s.TimeZone, Defaults: s.Defaults,
		AppID: key.AppID, AppToken: key.AppToken, MemoryBudgetBytes: int64(s.MemoryBudget),
		Logger: slog.New(slog.DiscardHandler), Clock: past, HeartbeatTimeout: demoBeat, Starting: ctx, Version: s.Version,
	})
	if err != nil {
		return fmt.Errorf("create the demo: %w", err)
	}
	if err := errors.Join(demo.Seed(ctx, e, past, now), e.Close()); err != nil {
		return fmt.Errorf("create the demo: %w", err)
	}
	if err := copyDemo(files, "demo", s.Data); err != nil {
		return fmt.Errorf("write the demo: %w", err)
	}
	return installDemo(s.Data)
}

// copyDemo durably copies the files and then renames the copy to demoFolder.
func copyDemo(files vfs.FS, from, dir string) error {
	part, err := os.MkdirTemp(dir, demoCopying+"*") // 0700
	if err != nil {
		return err
	}
	_, err = vfs.Clone(files, vfs.Default, from, part, vfs.CloneSync)
	if err == nil {
		err = restrictToOwner(part)
	}
	if err != nil {
		return errors.Join(err, os.RemoveAll(part))
	}
	if err := os.Rename(part, filepath.Join(dir, demoFolder)); err != nil {
		return errors.Join(err, os.RemoveAll(part))
	}
	return syncDir(dir)
}

// restrictToOwner recursively removes group and other permissions.
func restrictToOwner(dir string) error {
	return filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			return os.Chmod(path, 0o700)
		}
		return os.Chmod(path, 0o600)
	})
}

// installDemo moves staged files into dir and removes incomplete copies. It runs at every start.
func installDemo(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("data directory: %w", err)
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), demoCopying) {
			if err := os.RemoveAll(filepath.Join(dir, e.Name())); err != nil {
				return err
			}
		}
	}
	from := filepath.Join(dir, demoFolder)
	created, err := os.ReadDir(from)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, e := range created {
		// Lost a race with a concurrent first start.
		if _, err := os.Lstat(filepath.Join(dir, e.Name())); err == nil {
			return errors.Join(fmt.Errorf("%s already has data: restart the server", dir), os.RemoveAll(from))
		}
		if err := os.Rename(filepath.Join(from, e.Name()), filepath.Join(dir, e.Name())); err != nil {
			return err
		}
	}
	return errors.Join(os.Remove(from), syncDir(dir))
}
