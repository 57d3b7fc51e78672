//go:build e2e

package test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const flashSaleBudget = "--memory-budget=2MiB"

// flashSale redeems one code until its records outgrow the memory budget.
type flashSale struct {
	t       *testing.T
	firstID string
	sold    int64
}

func newFlashSale(t *testing.T, c *client.Client) *flashSale {
	t.Helper()

	sale := &flashSale{t: t}

	var code wire.VoucherCreate
	sale.ok(wire.Decode([]byte(`{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`), &code))
	_, err := c.CreateVoucher(t.Context(), "SALE", &code)
	sale.ok(err)

	sale.firstID, sale.sold = sale.redeem(c, "first"), 1

	return sale
}

func (f *flashSale) ok(err error) {
	f.t.Helper()

	if err != nil {
		f.t.Fatal(err)
	}
}

// scrip runs a command that must succeed.
func (f *flashSale) scrip(args ...string) {
	f.t.Helper()

	if out, err := command(f.t, args...).CombinedOutput(); err != nil {
		f.t.Fatalf("scrip %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

func (f *flashSale) redeem(c *client.Client, key string) (id string) {
	f.t.Helper()

	r, err := c.RedeemCode(f.t.Context(), "SALE", "", &wire.Order{Amount: wire.Some[int64](1000)}, client.Key(key))
	f.ok(err)

	return r.ID
}

// sellBatch sends checkouts. Those that memory has no room for are rejected, and not counted.
func (f *flashSale) sellBatch(c *client.Client) {
	f.t.Helper()

	batch := wire.BatchRequest{Redemptions: make([]wire.BatchItem, 100)}
	for i := range batch.Redemptions {
		body := fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"SALE"}],"order":{"amount":%d}}`, 1000+i)
		f.ok(wire.Decode([]byte(body), &batch.Redemptions[i].RedeemRequest))
	}

	res, err := c.RedeemBatch(f.t.Context(), &batch)
	f.ok(err)

	for _, result := range res.Results {
		if result.Error == nil {
			f.sold++
		}
	}
}

func (f *flashSale) sellUntilArchived(s *server) {
	f.t.Helper()

	c := s.client()
	eventually(f.t, "early archiving", func() bool {
		f.sellBatch(c)

		return s.metricSum("scrip_shard_early_archived_seq") > 0
	})
}

// wantContinues checks that a server replays the first checkout and accepts a new one.
func (f *flashSale) wantContinues(c *client.Client) {
	f.t.Helper()

	if id := f.redeem(c, "first"); id != f.firstID {
		f.t.Errorf("retry = %s, want %s", id, f.firstID)
	}
	f.redeem(c, "next")

	code, err := c.Voucher(f.t.Context(), "SALE")
	f.ok(err)
	if got := code.Redemption.RedeemedQuantity; got != f.sold+1 {
		f.t.Errorf("redeemed = %d, want %d", got, f.sold+1)
	}
}

func TestFlashSaleIsRestoredFromBackup(t *testing.T) {
	t.Parallel()

	s := start(t, t.TempDir(), flashSaleBudget)
	sale := newFlashSale(t, s.client())
	sale.sellUntilArchived(s)
	s.stop()

	// The base snapshot of a backup that starts now omits the archived records.
	continuous, oneOff := filepath.Join(t.TempDir(), "continuous"), filepath.Join(t.TempDir(), "one-off")
	s.flags = append(s.flags, "--backup-to", continuous)
	s.begin()
	eventually(t, "a base snapshot", func() bool {
		bases, err := filepath.Glob(continuous + "/*/base/*/base.zst")
		sale.ok(err)

		return len(bases) > 0
	})
	sale.scrip("backup", "--data", s.dir, "--ops", s.opsURL, "--to", oneOff)
	s.stop()

	for _, backup := range []string{continuous, oneOff} {
		dir := filepath.Join(t.TempDir(), "restored")
		sale.scrip("backup", "verify", backup)
		sale.scrip("restore", "--from", backup, "--data", dir, "--erasures", s.dir)

		restored := start(t, dir, flashSaleBudget, "--end-recovery")
		sale.wantContinues(restored.client())
		restored.stop()
	}
}
