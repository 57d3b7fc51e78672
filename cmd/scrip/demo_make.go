package main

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
	"github.com/scrip-engine/scrip/internal/clock"
)

// A new directory of a demo begins with three weeks of a shop. An engine whose clock begins
// three weeks ago lives through them in memory, so that everything is as true as if it had
// happened: dates, limits, ledgers, counters. What it leaves is copied into demoFolder, whole or
// not at all, and moves into the data directory from there. A start after a crash finishes that.

const (
	// demoFolder is in the data directory while the demo moves in.
	demoFolder = ".scrip-demo"
	// demoCopying begins the names of copies that are not finished.
	demoCopying = demoFolder + newSuffix
	// demoDays is how long the shop has been open.
	demoDays = 21
	// demoBeat is how long an engine in memory, which has nobody to wait for, takes to lead.
	demoBeat = 20 * time.Millisecond
)

// makeDemo fills a data directory that has nothing, and leaves every other one as it is.
func makeDemo(ctx context.Context, s *serverSettings, log *slog.Logger) error {
	if err := placeDemo(s.Data); err != nil {
		return err
	}
	if fresh, err := isFresh(s.Data); err != nil || !fresh || s.ClusterAddr != "" {
		return err // the nodes of a cluster begin together, with the example campaign
	}
	key, err := firstCredentials(ctx, s, log)
	if err != nil {
		return err
	}
	files, now := vfs.NewMem(), clock.System{}.Now().UTC()
	past := clock.NewFake(now.AddDate(0, 0, -demoDays))
	e, err := engine.Open(engine.Config{
		Dir: "demo", FS: files, Shards: s.Shards, Currency: s.Currency, CaseSensitive: s.CaseSensitive, TimeZone: s.TimeZone, Defaults: s.Defaults,
		AppID: key.AppID, AppToken: key.AppToken, MemoryBudgetBytes: int64(s.MemoryBudget),
		Logger: slog.New(slog.DiscardHandler), Clock: past, HeartbeatTimeout: demoBeat, Starting: ctx, Version: version,
	})
	if err != nil {
		return fmt.Errorf("create the demo: %w", err)
	}
	shop := newDemoShop(e, past, now)
	if err := errors.Join(shop.live(ctx), e.Close()); err != nil {
		return fmt.Errorf("create the demo: %w", err)
	}
	if err := copyDemo(files, "demo", s.Data); err != nil {
		return fmt.Errorf("write the demo: %w", err)
	}
	return placeDemo(s.Data)
}

// copyDemo writes the files into demoFolder, which is there once they are all on the disk.
func copyDemo(files vfs.FS, from, dir string) error {
	part, err := os.MkdirTemp(dir, demoCopying+"*") // for its owner alone
	if err != nil {
		return err
	}
	_, err = vfs.Clone(files, vfs.Default, from, part, vfs.CloneSync)
	if err == nil {
		err = keepToOwner(part)
	}
	if err != nil {
		return errors.Join(err, os.RemoveAll(part))
	}
	if err := os.Rename(part, filepath.Join(dir, demoFolder)); err != nil {
		return errors.Join(err, os.RemoveAll(part))
	}
	return syncDir(dir)
}

// keepToOwner takes from everybody else what may be done with a folder and its files.
func keepToOwner(dir string) error {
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

// placeDemo moves what lies in demoFolder into the data directory, and removes what a crash left
// of a copy. Each start of a server begins with it.
func placeDemo(dir string) error {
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
	made, err := os.ReadDir(from)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, e := range made {
		// Two first starts at the same instant: the one that comes second has lost.
		if _, err := os.Lstat(filepath.Join(dir, e.Name())); err == nil {
			return errors.Join(fmt.Errorf("%s already has data: restart the server", dir), os.RemoveAll(from))
		}
		if err := os.Rename(filepath.Join(from, e.Name()), filepath.Join(dir, e.Name())); err != nil {
			return err
		}
	}
	return errors.Join(os.Remove(from), syncDir(dir))
}
