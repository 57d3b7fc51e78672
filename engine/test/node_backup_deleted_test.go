package test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/storage/backups"
)

// deleted removes the pieces whose names have a part, as somebody does who needs room.
func (w *keptWorld) deleted(part string) {
	w.t.Helper()
	all, err := w.node.BackupState.Store.List(context.Background(), "")
	w.ok(err)
	n := 0
	for _, o := range all {
		if strings.Contains(o.Name, part) {
			n++
			w.ok(w.node.BackupState.Store.Remove(context.Background(), o.Name))
		}
	}
	if n == 0 {
		w.t.Fatalf("there is no %s", part)
	}
}

// Without it: somebody deletes old backups while the server runs, status says for hours that everything can be restored,
// and nothing can.
func TestDeletedBackupFilesAreDetectedWithinAMinute(t *testing.T) {
	ctx := context.Background()
	plain := newWorld(t, 1)
	w := plain.begin("kept")
	w.shop().TenPercent("spring", "", "")
	w.shop().Add("spring", "A", `{"redemption":{"quantity":99}}`)
	used := int64(0)
	redeem := func() {
		w.advance(1000)
		w.shop().Redeem("A", "")
		used++
		w.round()
	}
	names := func(part string) (all []string) {
		exists, err := w.node.BackupState.Store.List(ctx, "")
		w.ok(err)
		for _, o := range exists {
			if strings.Contains(o.Name, part) {
				all = append(all, o.Name)
			}
		}
		return all
	}
	bases := func() int { return len(names("/base.zst")) }
	check := func(part string) {
		t.Helper()
		redeem()
		w.advance(59_000)
		w.deleted(part)
		left := bases()
		w.advance(1000)
		if err := w.try1(); !errors.Is(err, backups.ErrLost) || !strings.Contains(err.Error(), "does not contain") {
			t.Fatalf("without %s: %v", part, err)
		}
		w.warns("lost_pieces")
		w.round()
		w.round()
		if bases() <= left {
			t.Errorf("without %s no new snapshot was written", part)
		}
		w.warns()
		if got := w.round(); int64(got) != w.clock.UnixMilli() {
			t.Errorf("without %s it goes up to %s", part, got)
		}
		w.restored("kept", "r-"+strings.ReplaceAll(part, "/", "-"), 0).usedTimes(map[string]int64{"A": used})
	}
	redeem()
	redeem()
	w.advance(25 * 3600_000)
	for _, g := range w.core.Shards {
		w.ok(w.node.ArchiveOld(ctx, g)) // makes a file beside the log
	}
	w.round()
	w.round()
	all := names("/base.zst")
	check(all[0]) // older moments are gone
	check("/base/")
	check("/group-00000001.zst")
	check("files/")
	redeem()
	redeem()
	all = names("/log/")
	check(all[len(all)-2])
	check("/log/")
}

// Without it: the last line of a server that moves to another machine says that its backup is complete, and the
// new machine finds nothing.
func TestShutdownChecksBackup(t *testing.T) {
	f := func(gone, want, not string) {
		t.Helper()
		var log locked
		plain := newWorld(t, 1, func(c *Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
		w := plain.begin("kept")
		w.shop().TenPercent("spring", "", "")
		w.shop().Add("spring", "A", `{"redemption":{"quantity":9}}`)
		w.round()
		for range 3 {
			w.advance(1000)
			w.shop().Redeem("A", "")
			w.round()
		}
		w.deleted(gone)
		w.core.Stop() // as Close does first
		w.k = w.node.FlushBackup(w.k)
		if text := log.String(); !strings.Contains(text, want) || strings.Contains(text, not) {
			t.Errorf("without %s the log says:\n%s", gone, text)
		}
	}
	f("/base/", "stopped without a backup", "is complete")
	f("/log/0000000002-", "the backup is complete", "stopped")
}
