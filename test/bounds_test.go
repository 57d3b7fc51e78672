//go:build e2e

package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a disk that fills up ends in a process that cannot write its own
// log, instead of in a refusal that says so.
func TestDiskBelowItsWatermark(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := start(t, dir)
	if _, err := s.client().CreateVoucher(t.Context(), "CARD", giftOf(100)); err != nil {
		t.Fatal(err)
	}
	s.stop()
	s.flags = []string{"--disk-low", "1000TiB"}
	s.begin()
	once := s.once()
	if _, err := once.RedeemCode(t.Context(), "CARD", "", &wire.Order{Amount: wire.Some[int64](1)}); keyOf(err) != wire.KeyDiskFull {
		t.Errorf("redeem: %v, want %s", err, wire.KeyDiskFull)
	}
	if v, err := once.Voucher(t.Context(), "CARD"); err != nil || v.Gift.Balance.Or(0) != 100 {
		t.Errorf("read: %+v, %v", v, err)
	}
	s.stop()
	s.flags = nil
	s.begin()
	if _, err := s.client().RedeemCode(t.Context(), "CARD", "", &wire.Order{Amount: wire.Some[int64](1)}); err != nil {
		t.Errorf("with room again: %v", err)
	}
}

// Without this a campaign that is too large for the machine takes it down, or leaves no room to redeem and to
// switch off.
func TestMemoryBudget(t *testing.T) {
	t.Parallel()
	s := start(t, t.TempDir(), "--memory-budget", "1MiB")
	c, once := s.client(), s.once()
	campaign := func(name string, codes int64) *wire.CampaignCreate {
		return &wire.CampaignCreate{Name: name, VouchersCount: wire.Some(codes), Voucher: &wire.CampaignVoucher{
			Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](1)},
		}}
	}
	if _, err := once.CreateCampaign(t.Context(), campaign("large", 100_000)); keyOf(err) != wire.KeyCapacity {
		t.Fatalf("%v, want %s", err, wire.KeyCapacity)
	}
	made, err := c.CreateCampaign(t.Context(), campaign("small", 5_000))
	if err != nil {
		t.Fatal(err)
	}
	if job, err := c.Wait(t.Context(), made.AsyncActionID, nil); err != nil || job.Result.DoneCount != 5_000 {
		t.Fatalf("%+v, %v", job, err)
	}
	list, err := c.Vouchers(t.Context(), client.VoucherQuery{Campaign: "small"})
	if err != nil || len(list.Data) == 0 {
		t.Fatalf("%+v, %v", list, err)
	}
	if _, err := c.RedeemCode(t.Context(), list.Data[0].Code, "", &wire.Order{Amount: wire.Some[int64](1)}); err != nil {
		t.Errorf("redeem beside many codes: %v", err)
	}
	for range 100_000 {
		if _, err = once.CreateVoucher(t.Context(), "", giftOf(1)); err != nil {
			break
		}
	}
	if keyOf(err) != wire.KeyCapacity {
		t.Errorf("create when full: %v, want %s", err, wire.KeyCapacity)
	}
	if _, err := once.DisableVoucher(t.Context(), list.Data[1].Code); err != nil {
		t.Errorf("switch off when full: %v", err)
	}
}

// Without this two processes write one log.
func TestSecondProcess(t *testing.T) {
	t.Parallel()
	s := start(t, t.TempDir())
	out, err := command(t, "serve", "--data", s.dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "another process is using the data directory") || strings.Count(string(out), "\n") != 1 {
		t.Fatalf("%v, and it says: %s", err, out)
	}
	if _, err := s.client().CreateVoucher(t.Context(), "FIRST", giftOf(1)); err != nil {
		t.Errorf("the first one: %v", err)
	}
}
