package server

import (
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/server/demo"
	"github.com/scrip-engine/scrip/wire"
)

func openDemo(t *testing.T, dir string) *engine.Engine {
	t.Helper()
	s := &Settings{Data: dir}
	if err := makeDemo(t.Context(), s, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	e, _, err := OpenEngine(t.Context(), s, nil, webhooks.NewSender(nil), slog.New(slog.DiscardHandler), prometheus.NewRegistry(), nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	})
	return e
}

// Without it the first thing that somebody sees of Scrip is an empty shop, or one whose past the
// engine itself would not believe.
func TestNewDirectoryHasAShop(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	began := time.Now()
	e := openDemo(t, dir)
	c, ctx := e.Default(), t.Context()

	campaigns, err := e.Services().Campaigns.Campaigns(ctx, c, queries.CampaignQuery{Page: queries.Page{Limit: 100}})
	if err != nil {
		t.Fatal(err)
	}
	if p, err := e.Services().Access.Project(ctx, c); err != nil || p.DisplayName != "Bicicleta" {
		t.Errorf("the shop is %+v, %v", p, err)
	}
	kinds := map[string]int{}
	for _, one := range campaigns.Data {
		if !one.Active {
			kinds["paused"]++
		}
		if int64(one.StartDate) > began.UnixMilli() {
			kinds["scheduled"]++
		}
		if end := int64(one.ExpirationDate); end > 0 && end < began.UnixMilli() {
			kinds["ended"]++
		}
		kinds[one.CampaignType]++
	}
	for _, want := range []string{"paused", "scheduled", "ended", wire.CampaignGiftVouchers, wire.CampaignLoyaltyProgram, "PROMOTION"} {
		if kinds[want] == 0 {
			t.Errorf("no campaign is %s: %v", want, kinds)
		}
	}

	if rewards, err := e.Services().Loyalty.Assignments(ctx, c, "spokes-club", queries.Page{}); err != nil || len(rewards.Data) != 1 {
		t.Errorf("members spend their points on %+v, %v", rewards, err)
	}

	oldest := func() (*wire.List[wire.RedemptionEntry], error) {
		return e.Services().Reports.Redemptions(ctx, c, queries.RedemptionQuery{Page: queries.Page{Limit: 100, Order: "created_at"}})
	}
	redemptions, err := oldest()
	for e := (*wire.Error)(nil); errors.As(err, &e) && e.Key == wire.KeyUnavailable; { // lists come a moment after the rest of a start
		time.Sleep(time.Millisecond) // sleep: asks again, as clients do
		redemptions, err = oldest()
	}
	if err != nil {
		t.Fatal(err)
	}
	if redemptions.Total < 100 {
		t.Fatalf("%d redemptions", redemptions.Total)
	}
	first := time.UnixMilli(int64(redemptions.Data[0].Redemption.Date))
	if age := began.Sub(first); age < (demo.Days-2)*24*time.Hour || age > (demo.Days+1)*24*time.Hour {
		t.Errorf("the first redemption was on %v", first)
	}
	if at := e.Services().Node.ClockStatus(); at.ReplicatedAheadSeconds > 0 {
		t.Errorf("the shop lives in the future: %+v", at)
	}
	owed, err := e.Services().Reports.Liability(ctx, c, queries.LiabilityQuery{})
	if err != nil || len(owed.Data) != 1 {
		t.Fatalf("%+v, %v", owed, err)
	}
	if l := owed.Data[0]; l.IssuedSold != 160000 || l.Redeemed == 0 || l.Closing != l.Opening+l.Issued+l.Added-l.Removed-l.Redeemed+l.Refunded-l.Deleted {
		t.Errorf("%+v", l)
	}
	declines, err := e.Services().Reports.Refusals(ctx, c, queries.RefusalQuery{Customer: demo.Visitor, Key: wire.KeyVoucherExpired, WithValidations: true})
	if err != nil || declines.Total == 0 || declines.Data[0].Operation != wire.OperationValidation {
		t.Errorf("the visitor's failed validation is missing: %+v, %v", declines, err)
	}
	var jacket wire.ValidationResponse
	cart := &wire.Order{Items: []wire.OrderItem{{SKUID: "2001000000128", Quantity: wire.Some[int64](1)}, {ProductID: "bell", Quantity: wire.Some[int64](1)}}}
	if err := e.Validate(ctx, c, client.ForCode("WINTER20", "", cart), &jacket); err != nil || !jacket.Valid || jacket.Order.TotalDiscountAmount != 2780 {
		t.Errorf("a jacket by its barcode, and a bell: %+v, %v", jacket, err)
	}
	if d, err := demo.PickCode(ctx, e); d == nil || err != nil {
		t.Errorf("no code is left to try: %v", err)
	}
	if info, err := os.Stat(filepath.Join(dir, "cluster.secret")); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("others may read the secret: %v, %v", info, err)
	}
}

// Without it somebody who adds --demo finds a made-up shop among her customers.
func TestDirectoryWithDataGetsNothingAdded(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	s := &Settings{Data: dir}
	e, _, err := OpenEngine(t.Context(), s, nil, webhooks.NewSender(nil), slog.New(slog.DiscardHandler), prometheus.NewRegistry(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	e = openDemo(t, dir)
	all, err := e.Services().Campaigns.Campaigns(t.Context(), e.Default(), queries.CampaignQuery{})
	if err != nil || all.Total != 0 {
		t.Errorf("%d campaigns, %v", all.Total, err)
	}
	if d, err := demo.PickCode(t.Context(), e); d != nil || err != nil {
		t.Errorf("%+v, %v", d, err)
	}
}

// Without it a demo that was interrupted leaves a part of its files, or a directory that no
// start opens any more.
func TestDemoIsCompleteAfterCrash(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	files := vfs.NewMem()
	for _, name := range []string{"made/a", "made/b/c"} {
		if err := files.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		f, err := files.Create(name, vfs.WriteCategoryUnspecified)
		if err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
	if err := copyDemo(files, "made", dir); err != nil {
		t.Fatal(err)
	}
	// One file has moved when the process ends, and a copy was not finished.
	if err := os.Rename(filepath.Join(dir, demoFolder, "a"), filepath.Join(dir, "a")); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(dir, demoCopying+"1"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := installDemo(dir); err != nil {
		t.Fatal(err)
	}
	var found []string
	err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		found = append(found, path[len(dir):])
		return err
	})
	if err != nil || len(found) != 4 || found[1] != "/a" || found[3] != "/b/c" {
		t.Errorf("%q, %v", found, err)
	}
	// Who comes second, with a copy of his own, changes nothing.
	if err := copyDemo(files, "made", dir); err != nil {
		t.Fatal(err)
	}
	if err := installDemo(dir); err == nil {
		t.Error("what was there is replaced")
	}
	if err := installDemo(dir); err != nil {
		t.Error(err)
	}
}
