package test

import (
	"fmt"
	"log/slog"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// firstWarning notices the start of an upgrade, which logs the removed settings before it writes anything.
type firstWarning struct{ atomic.Bool }

func (w *firstWarning) Write(line []byte) (int, error) {
	w.Store(true)
	return len(line), nil
}

//test:norace
func TestCrashAtEveryStepOfASettingsUpgrade(t *testing.T) {
	t.Parallel()

	disk := vfs.NewCrashableMem()
	old := newWorldOn(t, disk, 1, func(c *Config) { nodeConfig(c).Supports = catalog.Format8 })
	old.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	old.shop().Redeem("CARD", `,"order":{"amount":700}`)

	settings := &catalog.UpdateProject{Project: old.c.Caller.Project, Compatibility: catalog.Set("v1.1.0"), SessionsTakeOver: catalog.Set(false)}
	_, err := old.core.Change(t.Context(), catalog.Header{NotAfter: old.core.NotAfter()}, settings)
	old.ok(err)
	old.ok(old.Close())

	var warned firstWarning

	crashes := disksAtEachWrite(disk, warned.Load, func(files vfs.FS) {
		log := slog.New(slog.NewTextHandler(&warned, &slog.HandlerOptions{Level: slog.LevelWarn}))
		old.ok(old.openError(func(c *Config) { c.FS, c.Logger = files, log }))
	})
	if !warned.Load() {
		t.Fatal("the upgrade logged no warning")
	}

	// Each write has three disks, which kept none, half and all of the unsynced data.
	for i := 0; i < len(crashes); i += 2 {
		t.Run(fmt.Sprint("crash ", i), func(t *testing.T) {
			w := (&world{t: t, fs: crashes[i], clock: old.clock}).openDir("data")

			notes, err := w.access.Audit(t.Context(), w.c, AuditQuery{Event: "project.upgraded"})
			w.ok(err)

			format, balance := w.core.Shards[0].Log.ActiveVersion(), w.shop().Voucher("CARD").Gift.Balance.Value
			if notes.Total != 2 || format != catalog.Format9 || balance != 4300 {
				t.Errorf("%d notes, format %d, balance %d; want 2, 9 and 4300", notes.Total, format, balance)
			}
		})
	}
}
