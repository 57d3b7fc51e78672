//go:build system

package test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// smallMachine shows so much memory to all processes that the test starts, and is the
// command that holds a process to it.
func smallMachine(t testing.TB, mebibytes int) []string {
	t.Helper()
	overFile(t, "/proc/meminfo", fmt.Sprintf("MemTotal: %d kB\nMemFree: %d kB\nMemAvailable: %d kB\n", mebibytes<<10, mebibytes<<10, mebibytes<<10))
	return []string{"prlimit", fmt.Sprintf("--data=%d", mebibytes<<20)}
}

// A budget that does not follow the machine ends the process in the middle of a sale, and
// again at each start, since what filled the memory is still there.
func TestSystemSmallMachine(t *testing.T) {
	s := startUnder(t, smallMachine(t, 512), t.TempDir())
	c := s.client()
	s.createMany()
	if n := s.largeBatches(4); n == 0 {
		t.Error("no large batch was redeemed")
	}
	if _, err := s.once().CreateCampaign(t.Context(), campaignOfCards("too many", 5_000_000)); keyOf(err) != wire.KeyCapacity {
		t.Fatalf("a campaign that is too large for the machine: %v", err)
	}
	if job := makeCards(t, c, "cards", 200_000); job.Status != wire.AsyncDone {
		t.Fatalf("%+v", job)
	}
	list, err := c.Vouchers(t.Context(), client.VoucherQuery{Campaign: "cards"})
	if err != nil || len(list.Data) < 3 {
		t.Fatalf("%+v, %v", list, err)
	}
	for i, restart := range []func(){func() {}, s.kill, s.stop} {
		if restart(); s.cmd == nil {
			s.begin()
		}
		if _, err := c.RedeemCode(t.Context(), list.Data[i].Code, "", &wire.Order{Amount: wire.Some[int64](1)}); err != nil {
			t.Errorf("a redemption on a full machine, start %d: %v", i, err)
		}
		s.running()
	}
}

// A default that shrinks under a working shop refuses its next redemption.
func TestSystemMovedToASmallerMachine(t *testing.T) {
	s := start(t, t.TempDir(), "--memory-budget", "1GiB")
	c := s.client()
	if job := makeCards(t, c, "cards", 600_000); job.Status != wire.AsyncDone {
		t.Fatalf("%+v", job)
	}
	s.stop()
	s.flags, s.under = nil, smallMachine(t, 400)
	s.begin()
	if _, err := c.CreateVoucher(t.Context(), "ONE-MORE", giftOf(100)); err != nil {
		t.Errorf("a new code after the move: %v", err)
	}
	if log := s.log.String(); !strings.Contains(log, "keeps its current budget") || !strings.Contains(log, "exceeds available memory") {
		t.Error("the log does not say that the budget was kept, and is above what there is")
	}
}

func campaignOfCards(name string, cards int64) *wire.CampaignCreate {
	return &wire.CampaignCreate{Name: name, CampaignType: wire.CampaignGiftVouchers,
		VouchersCount: wire.Some(cards), Voucher: &wire.CampaignVoucher{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](100)}}}
}

// makeCards makes a campaign of gift cards and returns how its job ended.
func makeCards(t testing.TB, c *client.Client, name string, cards int64) *wire.AsyncAction {
	t.Helper()
	made, err := c.CreateCampaign(t.Context(), campaignOfCards(name, cards))
	if err != nil {
		t.Fatal(err)
	}
	job, err := c.Wait(context.WithoutCancel(t.Context()), made.AsyncActionID, nil)
	if job == nil {
		t.Fatal(err)
	}
	return job
}
