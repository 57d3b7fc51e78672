package test

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// changeNewestLog changes a byte in the middle of the newest log file.
func changeNewestLog(t *testing.T, fs vfs.FS) {
	t.Helper()
	names, err := fs.List("data/replica/log")
	if err != nil {
		t.Fatal(err)
	}
	names = slices.DeleteFunc(names, func(n string) bool { return !strings.HasSuffix(n, ".log") })
	path := "data/replica/log/" + slices.Max(names)
	f, err := fs.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	b, err := io.ReadAll(f)
	if err := errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
	b[len(b)*3/4] ^= 4
	if f, err = fs.Create(path, vfs.WriteCategoryUnspecified); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Write(b); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		t.Fatal(err)
	}
}

// Without it: a node whose disk has changed one byte serves without redemptions that it
// had acknowledged, so that their codes work again; or has no way on without a backup;
// or gives the ids of what was lost to something else.
func TestADamagedLogIsRejectedUntilItsLossIsAccepted(t *testing.T) {
	suite.Parallel(t)
	disk := vfs.NewCrashableMem()
	w := newWorldOn(t, disk, 1)
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	var ids []string
	for range 60 {
		ids = append(ids, w.shop().Redeem("MANY", "").ID)
	}
	after := disk.CrashClone(vfs.CrashCloneCfg{})
	changeNewestLog(t, after)
	if _, err := bare(t, after, newExits()); !errors.Is(err, raftstore.ErrLost) || !strings.Contains(err.Error(), "--accept-data-loss") {
		t.Fatalf("%v", err)
	}
	accept := func(c *Config) { c.AcceptDataLoss, c.Clock = true, w.clock }
	w.Engine = open(t, after, accept)
	w.c = w.campaigns.Default()
	if _, err := w.shop().Try("new", "MANY", ""); bootstraptest.KeyOf(err) != wire.KeyUnavailable {
		t.Errorf("a change in recovery: %v", err)
	}
	left := w.shop().Voucher("MANY").Redemption.RedeemedQuantity
	if left < 20 || left > 55 {
		t.Errorf("%d of 60 redemptions are left", left)
	}
	w.ok(w.Close())
	w.Engine = open(t, after, func(c *Config) { c.EndRecovery, c.Clock = true, w.clock })
	w.c = w.campaigns.Default()
	if r := w.shop().Redeem("MANY", ""); slices.Contains(ids, r.ID) {
		t.Errorf("the id %s was given out before", r.ID)
	}
	w.fs = after
	w.reopen()
	w.shop().Redeem("MANY", "")
}
