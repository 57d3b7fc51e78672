package test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// interruptedLogs is testdata/logs/interrupted.tar.gz.
type interruptedLogs struct {
	Now                    int64
	Job                    string
	Delivered, Undelivered []string // redemptions
}

// loadInterruptedLogs returns a world that is not open.
func loadInterruptedLogs(t *testing.T) (*world, *interruptedLogs) {
	t.Helper()

	recorded := new(interruptedLogs)
	w := &world{t: t, fs: loadLogs(t, "interrupted", recorded)}
	w.clock = clock.NewFakeMilli(recorded.Now)

	return w, recorded
}

// wantCards checks the balances of the recorded cards, which paid 700 before the archive and 300 after.
func (w *world) wantCards(balance int64) {
	w.t.Helper()

	for i := range 8 {
		if got := w.shop().Voucher(fmt.Sprint("CARD-", i)).Gift.Balance.Value; got != balance {
			w.t.Errorf("balance of card %d = %d, want %d", i, got, balance)
		}
	}
}

func TestMergeFailsAnUnfinishedImport(t *testing.T) {
	t.Parallel()

	for dir, opened := range map[string]func(*world) *world{
		"data": func(w *world) *world { return w.openDir("data") },
		"restored": func(w *world) *world {
			restored, _ := w.opened(RestoreConfig{From: "backup", Dir: "restored"})
			return restored
		},
	} {
		t.Run(dir, func(t *testing.T) {
			old, recorded := loadInterruptedLogs(t)

			w := opened(old)
			w.awaitJobs()

			job, err := w.bulk.AsyncAction(t.Context(), w.c, recorded.Job)
			w.ok(err)

			if job.Status != wire.AsyncFailed || !strings.Contains(jsonOf(t, job), "import the file again") {
				t.Errorf("job = %s, want a failure with a remedy", jsonOf(t, job))
			}

			campaign, _ := w.core.Catalog.View().CampaignByRef(w.c.Caller.Project, "Many")
			if kept := w.domain.CountCodes(campaign) - 1; kept == 0 || kept != job.Result.DoneCount {
				t.Errorf("%d codes are kept, and the job reports %d", kept, job.Result.DoneCount)
			}

			input, err := durable.ReadFile(w.fs, dir+"/unfinished-jobs/"+recorded.Job)
			w.ok(err)

			again, err := w.bulk.Import(t.Context(), w.shop().Keyed("again"), "Many", FormatCSV, strings.NewReader(string(input)))
			w.ok(err)
			w.awaitJobs()

			if got := w.domain.CountCodes(campaign); got != 5001 {
				t.Errorf("codes after job %s = %d, want 5001", again.AsyncActionID, got)
			}
		})
	}
}

func TestMergeCompletesAPendingFence(t *testing.T) {
	t.Parallel()

	old, _ := loadInterruptedLogs(t)
	_, err := restoreOneOff(old.fs, "backup", "restored")
	old.ok(err)

	// No leader task runs in recovery mode, so these are the terms that the merge has left.
	restored := old.openDir("restored")
	campaign, _ := restored.core.Catalog.View().CampaignByRef(restored.c.Caller.Project, "Often")

	if terms, _ := restored.core.Shards[0].State.Campaign(campaign.Ordinal); terms.Limit != 2 {
		t.Errorf("limit in the shard = %d, want 2", terms.Limit)
	}

	w := old.openDir("data")
	w.keys.Store(100) // beyond the recorded ones
	await.Until(t, "the fence", func() bool { return len(w.core.Catalog.View().PendingFences()) == 0 })

	for i := range 8 {
		code := fmt.Sprint("OFTEN-", i)
		w.shop().Redeem(code, `,"order":{"amount":700}`)
		_ = w.shop().Declined(code, `,"order":{"amount":700}`, wire.KeyQuantityExceeded)
	}
}

// webhookInbox accepts all events.
type webhookInbox struct {
	mu     sync.Mutex
	bodies strings.Builder
}

func (*webhookInbox) CheckURL(string) error { return nil }

func (in *webhookInbox) Send(_ context.Context, m *webhooks.Message) (int, error) {
	in.mu.Lock()
	defer in.mu.Unlock()

	in.bodies.Write(m.Body)

	return 200, nil
}

func (in *webhookInbox) has(id string) bool {
	in.mu.Lock()
	defer in.mu.Unlock()

	return strings.Contains(in.bodies.String(), id)
}

func TestMergeKeepsUndeliveredEvents(t *testing.T) {
	t.Parallel()

	old, recorded := loadInterruptedLogs(t)
	inbox := new(webhookInbox)
	old.openDir("data", func(c *Config) { c.Webhooks = inbox })

	for _, id := range recorded.Undelivered {
		await.Until(t, "the event of "+id, func() bool { return inbox.has(id) })
	}

	if slices.ContainsFunc(recorded.Delivered, inbox.has) {
		t.Error("the webhook has started from the beginning")
	}
}

// scarceDisk reports a fixed free space.
type scarceDisk struct {
	vfs.FS
	free uint64
}

func (d scarceDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{AvailBytes: d.free, TotalBytes: 1 << 40}, nil
}

func (w *world) openError(change func(*Config)) error {
	cfg := Config{FS: w.fs, Dir: "data", Clock: w.clock, HeartbeatTimeout: 20 * time.Millisecond, Logger: slog.New(slog.DiscardHandler)}
	change(&cfg)

	e, err := Open(cfg)
	if err != nil {
		return err
	}

	return e.Close()
}

func (w *world) wantFourLogs() {
	w.t.Helper()

	if names, err := w.fs.List("data/" + node.HistoryDir); len(names) != 4 {
		w.t.Errorf("archives = %q, want four: %v", names, err)
	}

	if exists(w.fs, "data/replica.merged") {
		w.t.Error("the attempt has left its files")
	}
}

func TestMergeChecksFreeSpaceFirst(t *testing.T) {
	t.Parallel()

	old, _ := loadInterruptedLogs(t)

	if err := old.openError(func(c *Config) { c.FS = scarceDisk{c.FS, 32 << 20} }); !errors.Is(err, diskspace.ErrNoSpace) {
		t.Fatalf("error = %v, want %v", err, diskspace.ErrNoSpace)
	}

	old.wantFourLogs()
	old.openDir("data").wantCards(4000)
}

func TestClusterWithSeveralLogsIsNotMerged(t *testing.T) {
	t.Parallel()

	old, _ := loadInterruptedLogs(t)

	peers, err := json.Marshal([]node.MemberRecord{{Node: "a-1", Name: "a"}, {Node: "b-1", Name: "b"}})
	old.ok(err)
	old.ok(durable.WriteFile(old.fs, "data/replica/nodes.json", peers))

	err = old.openError(func(c *Config) {
		c.Cluster, c.AcceptDataLoss = &Cluster{Name: "a", Listen: addresses(t, 1)[0]}, true
	})
	if err == nil || !strings.Contains(err.Error(), "remove all nodes but one") {
		t.Fatalf("error = %v, want the procedure", err)
	}

	old.wantFourLogs()

	// The procedure for a cluster whose previous version no longer runs.
	old.openDir("data", func(c *Config) { c.AcceptDataLoss, c.EndRecovery = true, true }).wantCards(4000)
}

// migrationCrashes returns the disks of crashes during a migration: at one of every crashStride writes,
// and at all writes that replace the folders. More would not fit in memory at once.
func migrationCrashes(t *testing.T, offset int64) []*vfs.MemFS {
	old, _ := loadInterruptedLogs(t)
	disk := old.fs.(*vfs.MemFS)
	old.ok(errors.Join(disk.RemoveAll("backup"), durable.SyncDir(disk, "")))

	var writes atomic.Int64

	isWatched := func() bool {
		// The new views open after the migration, and have crash tests of their own.
		isOver := isMerged(disk) && exists(disk, "data/views")
		isReplacing := offset == 0 && exists(disk, "data/replica.retired")

		return isReplacing || !isOver && writes.Add(1)%crashStride == offset
	}

	return disksAtEachWrite(disk, isWatched, func(files vfs.FS) {
		old.ok(old.openError(func(c *Config) { c.FS = files }))
	})
}

const crashStride = 29

//test:norace
func TestCrashAtEveryStepOfAMigration(t *testing.T) {
	t.Parallel()

	old, recorded := loadInterruptedLogs(t)

	for offset := range suite.Size[int64](1, crashStride) {
		for i, files := range migrationCrashes(t, offset) {
			t.Run(fmt.Sprintf("crash %d of pass %d", i, offset), func(t *testing.T) {
				w := (&world{t: t, fs: files, clock: old.clock}).openDir("data")
				w.wantCards(4000)

				if format := w.core.Shards[0].Log.ActiveVersion(); !isMerged(files) || format < 8 {
					t.Errorf("merged = %t, format = %d", isMerged(files), format)
				}

				for _, id := range recorded.Undelivered {
					_, err := w.orders.Rollback(t.Context(), w.c, id, new(wire.RollbackRequest))
					w.ok(err)
				}

				w.wantCards(4300)
			})
		}
	}
}

func isMerged(disk vfs.FS) bool {
	names, err := disk.List("data")
	isTemporary := func(name string) bool {
		return strings.HasSuffix(name, ".merged") || strings.HasSuffix(name, ".retired")
	}

	return err == nil && !slices.ContainsFunc(names, isTemporary) && !exists(disk, "data/history/shard-1")
}
