package test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

// restoreOneOff restores a one-off backup with the given erasure lists, or else with the waiver.
func restoreOneOff(files vfs.FS, backup, dir string, erasures ...string) (BackupInfo, error) {
	return RestoreTo(context.Background(), RestoreConfig{FS: files, From: backup, Dir: dir, Erasures: erasures, WithoutErasures: len(erasures) == 0})
}

// openIn opens a restored directory with the world's clock.
func (w *world) openIn(files vfs.FS, dir string, change func(*Config)) *world {
	w.t.Helper()

	out := &world{t: w.t, fs: files, clock: w.clock}
	out.Engine = open(w.t.(*testing.T), files, func(c *Config) { c.Clock, c.Dir = w.clock, dir }, change)
	out.c = out.campaigns.Default()

	return out
}

// disksAtEachWrite returns the disks that a kill or a power failure would leave before each change that
// run makes while isWatched, and at the end.
func disksAtEachWrite(disk *vfs.MemFS, isWatched func() bool, run func(vfs.FS)) (disks []*vfs.MemFS) {
	var mu sync.Mutex

	random := rand.New(rand.NewPCG(1, 2))
	crash := func() {
		mu.Lock()
		defer mu.Unlock()

		for _, percent := range []int{0, 50, 100} {
			disks = append(disks, disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: percent, RNG: random}))
		}
	}

	run(errorfs.Wrap(exclusiveLocks{disk, &mu}, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind.ReadOrWrite() == errorfs.OpIsWrite && isWatched() {
			crash()
		}

		return nil
	})))
	crash()

	return disks
}

// exclusiveLocks keeps Lock from overlapping a CrashClone. MemFS.Lock takes its read lock twice, which
// deadlocks with a clone in between.
type exclusiveLocks struct {
	vfs.FS
	cloning *sync.Mutex
}

func (e exclusiveLocks) Lock(name string) (io.Closer, error) {
	e.cloning.Lock()
	defer e.cloning.Unlock()

	return e.FS.Lock(name)
}

// interruptedShop has a backup with views, after which a customer was erased and a card paid 300.
type interruptedShop struct {
	*world
	from RestoreConfig
}

func newInterruptedShop(t *testing.T, isContinuous bool) (*interruptedShop, *vfs.MemFS) {
	disk := vfs.NewCrashableMem()
	s := &interruptedShop{world: newWorldOn(t, disk, 1, func(c *Config) { nodeConfig(c).CopySmallViews = true })}

	s.shop().Create("CARD", `{"gift":{"amount":1000}}`)
	s.shop().Customer(`{"source_id":"ann","email":"ann@example.com"}`)
	s.ok(s.customers.AwaitViews(t.Context()))

	erase := func() {
		s.advance(1000)
		s.ok(s.customers.DeleteCustomer(t.Context(), s.c, "ann"))
	}

	if s.from = (RestoreConfig{From: "backup", Dir: "restored"}); isContinuous {
		kept := s.keepIn(s.place("backup"))
		s.from.At = kept.round()
		erase()
		kept.round()
		kept.endRounds()
	} else {
		_, err := s.node.Backup(t.Context(), "backup")
		s.ok(err)
		erase()
		s.from.Erasures = []string{"data"}
	}

	s.ok(s.Close())

	return s, disk
}

// restore restores the backup and reconciles the payment.
func (s *interruptedShop) restore(disk vfs.FS) {
	cfg := s.from
	cfg.FS = disk
	cfg.Complete = func(*BackupInfo) error {
		r := s.openIn(disk, cfg.Dir, func(c *Config) { c.Reconcile, c.Restoring = true, true })
		_, err := r.bulk.Reconcile(s.t.Context(), &KnownRedemption{Code: "CARD", Order: "o-1", Credits: 300}, true)

		return errors.Join(err, r.Close())
	}

	info, err := RestoreTo(s.t.Context(), cfg)
	s.ok(err)

	if info.ViewsBytes == 0 || info.ViewsError != "" {
		s.t.Fatalf("restored %d bytes of views: %s", info.ViewsBytes, info.ViewsError)
	}
}

// isRejected reports whether the directory is an unfinished restore. It fails unless it is that, empty or
// complete.
func (s *interruptedShop) isRejected(disk vfs.FS) bool {
	names, err := disk.List(s.from.Dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(names) == 0 {
		return false
	}

	e, err := Open(Config{
		FS: disk, Dir: s.from.Dir, Clock: s.clock, EndRecovery: true,
		HeartbeatTimeout: 20 * time.Millisecond, Logger: slog.New(slog.DiscardHandler),
	})
	if errors.Is(err, engine.ErrUnfinishedRestore) {
		return true
	}

	s.ok(err)

	r := &world{t: s.t, Engine: e, clock: s.clock, c: e.campaigns.Default()}
	defer func() { s.ok(r.Close()) }()

	_, err = r.customers.Customer(s.t.Context(), r.c, "ann")
	r.wants(err, wire.KeyNotFound)

	if balance := r.shop().Voucher("CARD").Gift.Balance.Value; balance != 700 {
		s.t.Fatalf("the directory with %q starts with balance = %d, want 700", names, balance)
	}

	return false
}

// wantRepeatToStart restores over an unfinished restore. Its engine stays reachable until t ends.
func (s *interruptedShop) wantRepeatToStart(t *testing.T, disk vfs.FS) {
	repeat := &interruptedShop{world: &world{t: t, clock: s.clock}, from: s.from}
	repeat.restore(disk)

	if repeat.isRejected(disk) {
		t.Fatal("the repeated restore does not start")
	}
}

//test:norace
func TestCrashAtEveryStepOfARestore(t *testing.T) {
	t.Parallel()

	for name, isContinuous := range map[string]bool{"one-off": false, "continuous": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			s, disk := newInterruptedShop(t, isContinuous)

			always := func() bool { return true }

			var unfinished []*vfs.MemFS

			for _, crashed := range disksAtEachWrite(disk, always, s.restore) {
				if s.isRejected(crashed) {
					unfinished = append(unfinished, crashed)
				}
			}

			if len(unfinished) == 0 {
				t.Fatal("no crash left an unfinished restore")
			}

			t.Logf("%d crashes left an unfinished restore", len(unfinished))

			// The last has the most files to remove. A repeat is a restore with these steps in front.
			last := unfinished[len(unfinished)-1]
			for _, crashed := range disksAtEachWrite(last, always, s.restore) {
				s.isRejected(crashed)
			}

			step := suite.Size(61, 1) // coprime with the kinds of crashes
			for i := 0; i < len(unfinished)-1; i += step {
				t.Run(fmt.Sprint("repeat after crash ", i), func(t *testing.T) {
					s.wantRepeatToStart(t, unfinished[i])
				})

				unfinished[i] = nil // the restored disks would not fit in memory at once
			}
		})
	}
}

func TestUnfinishedRestoreIsNoSourceOfKeysOrErasures(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.node.Backup(t.Context(), "backup")
	w.ok(err)

	_, err = RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "backup", Dir: "restored", WithoutErasures: true, Complete: func(*BackupInfo) error {
		if _, err := OpenKeyring(Config{FS: w.fs, Dir: "restored"}); !errors.Is(err, engine.ErrUnfinishedRestore) {
			t.Errorf("keyring: %v, want %v", err, engine.ErrUnfinishedRestore)
		}

		if _, err := restoreOneOff(w.fs, "backup", "other", "restored"); !errors.Is(err, engine.ErrUnfinishedRestore) {
			t.Errorf("erasures: %v, want %v", err, engine.ErrUnfinishedRestore)
		}

		return nil
	}})
	w.ok(err)
}

func TestOneOffBackupNeedsErasuresOrAWaiver(t *testing.T) {
	bucket := Bucket{Endpoint: buckettest.New(t).URL, PathStyle: true}
	w := newWorld(t, 1, func(c *Config) { c.Backup.Bucket = bucket })

	for i, backup := range []string{"backup", "s3://shop/once"} {
		_, err := w.node.Backup(t.Context(), backup)
		w.ok(err)

		cfg := RestoreConfig{FS: w.fs, From: backup, Bucket: bucket, Dir: fmt.Sprint("restored-", i)}
		if _, err := RestoreTo(t.Context(), cfg); !errors.Is(err, engine.ErrNeedsErasures) {
			t.Errorf("%s: %v, want %v", backup, err, engine.ErrNeedsErasures)
		}

		cfg.Erasures = []string{"data/" + erasuresFile}
		_, err = RestoreTo(t.Context(), cfg)
		w.ok(err)

		cfg.Dir, cfg.Erasures, cfg.WithoutErasures = cfg.Dir+"-waived", nil, true
		_, err = RestoreTo(t.Context(), cfg)
		w.ok(err)
	}
}

func TestErasureListExistsFromEveryStart(t *testing.T) {
	w := newWorld(t, 1)

	// Releases up to v1.7.0 had no list before the first erasure.
	w.ok(durable.Remove(w.fs, "data", erasuresFile))
	w.reopen()

	_, err := w.fs.Stat("data/" + erasuresFile)
	w.ok(err)
}
