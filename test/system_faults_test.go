//go:build system

package test

import (
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: there is no backup any more, and nobody is called.
func TestSystemRunbooksOfBackups(t *testing.T) {
	t.Parallel()
	s, disk := newShift(t), smallDisk(t, 64<<20)
	for _, node := range []string{"n1", "n2", "n3"} {
		s.run(fmt.Sprintf("scrip serve --data %[1]s --node-id %[1]s --cluster-addr %[2]s --join %[3]s,%[4]s,%[5]s --http-addr %[6]s --ops-addr %[7]s --backup-to %[8]s/backup &\n",
			node, s.port("127.0.0.1:710"+node[1:]), s.port("127.0.0.1:7101"), s.port("127.0.0.1:7102"), s.port("127.0.0.1:7103"),
			s.port("127.0.0.1:810"+node[1:]), s.port("127.0.0.1:910"+node[1:]), disk))
	}
	s.well("n1", "n2", "n3")
	s.watch("n1", "n2", "n3")
	s.fires("ScripBackupOld")
	occupy(t, disk+"/other", 0)
	n := 0
	s.firesWhile(func() {
		n++
		if err := makeVoucher(s.client("n1"), fmt.Sprint("LATE-", n)); err != nil && !client.IsUnavailable(err) && !client.IsUnknown(err) {
			t.Errorf("a change while the backup has no room: %v", err)
		}
	}, "ScripBackupBehind")
}

// Without it: a backup that would be lost with the data, that nobody has read, or whose old moments somebody has deleted,
// calls nobody.
func TestSystemRunbooksOfABackupAtRisk(t *testing.T) {
	t.Parallel()
	s := newShift(t)
	s.run(fmt.Sprintf("scrip serve --data n1 --backup-to kept --http-addr %s --ops-addr %s &\n", s.port("127.0.0.1:8101"), s.port("127.0.0.1:9101")))
	eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	s.watch("n1")
	s.fires("ScripBackupAtRisk")
	s.fires("ScripBackupUnchecked")
	eventually(t, "a backup to be whole", func() bool {
		return slices.ContainsFunc(s.measured("n1", "scrip_engine_backup_time_seconds"), func(at float64) bool { return at > 0 })
	})
	eventually(t, "the server to check it by itself", func() bool {
		return slices.ContainsFunc(s.measured("n1", "scrip_engine_backup_checked_time_seconds"), func(at float64) bool { return at > 0 })
	})
	s.run("rm -r kept/*\n")
	s.fires("ScripBackupBegunAnew")
}

// Without it: room ends, a clock jumps, or somebody guesses codes, and nobody is called.
func TestSystemRunbooksCapacity(t *testing.T) {
	t.Parallel()
	const mark = 48 << 20
	s, disk := newShift(t), smallDisk(t, 320<<20)
	s.clocks()
	s.run(fmt.Sprintf("scrip serve --data %s/data --disk-low 48MiB --memory-budget 16MiB --http-addr %s --ops-addr %s &\n", disk, s.port("127.0.0.1:8101"), s.port("127.0.0.1:9101")))
	eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	s.watch("n1")
	cl := s.client("n1")

	made, err := cl.CreateCampaign(t.Context(), &wire.CampaignCreate{
		Name: "Ends", Voucher: &wire.CampaignVoucher{Type: "DISCOUNT_VOUCHER", Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)}},
		CampaignTerms: wire.CampaignTerms{Limits: []wire.CampaignLimit{{Scope: wire.ScopePerCampaign, Redemptions: wire.Some[int64](1)}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := cl.AddVoucher(t.Context(), made.ID, "LAST", nil); err != nil {
		t.Fatal(err)
	}
	if _, err := cl.RedeemCode(t.Context(), "LAST", "", &wire.Order{Amount: wire.Some[int64](1000)}); err != nil {
		t.Fatal(err)
	}
	s.fires("ScripBudgetEnds")

	var late wire.RedeemRequest
	if err := late.Decode([]byte(`{"sold":true,"redeemables":[{"object":"voucher","id":"LAST","given":{"amount":500}}],"order":{"source_id":"late","amount":1000}}`)); err != nil {
		t.Fatal(err)
	}
	if _, err := cl.Redeem(t.Context(), &late); err != nil {
		t.Fatal(err)
	}
	s.fires("ScripSoldBeyondLimit")

	stranger, err := client.New(client.Config{URL: "http://" + s.port("127.0.0.1:8101"), AppID: "nobody", AppToken: strings.Repeat("x", 40), Retry: client.Retry{Attempts: 1}})
	if err != nil {
		t.Fatal(err)
	}
	defer stranger.Close()
	n := 0
	s.firesWhile(func() {
		for range 10 {
			n++
			if _, err := cl.RedeemCode(t.Context(), fmt.Sprint("GUESS-", n), "", nil); !client.IsNotFound(err) {
				t.Errorf("a code that does not exist: %v", err)
			}
			if _, err := stranger.Project(t.Context()); err == nil {
				t.Error("a stranger came in")
			}
		}
	}, "ScripKeyGuesses", "ScripCredentialsTried")

	if _, err := cl.Generate(t.Context(), made.ID, 250_000, nil); err != nil { // most of what many codes at once may take
		t.Fatal(err)
	}
	s.clock("data", "9h")
	s.fires("ScripClockJumped", "ScripJobRepeats")
	if _, err := s.once("n1").AddVoucher(t.Context(), made.ID, "TOMORROW", nil); !client.Is(err, wire.KeyClockJump) {
		t.Errorf("a change by a clock that has jumped: %v", err)
	}
	s.clock("data", "0s")
	note := wire.Raw(`{"note":"` + strings.Repeat("x", 3500) + `"}`)
	s.firesWhile(func() {
		for range 100 { // many codes at once leave a share to single ones
			_, err := s.once("n1").CreateVoucher(t.Context(), "", &wire.VoucherCreate{Gift: &wire.Gift{Amount: wire.Some[int64](1)}, Metadata: note})
			if client.Is(err, wire.KeyCapacity) || client.Is(err, wire.KeyClockJump) {
				return
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}, "ScripMemoryEnds")
	occupy(t, disk+"/other", mark/2+4<<20)
	s.firesWhile(func() {
		res, err := callOps(disk+"/data", http.MethodPost, s.ops("n1")+"/backup?to="+t.TempDir()+"/backup", waitMax)
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close() // its status tells
		if res.StatusCode == http.StatusOK {
			t.Error("a snapshot has taken the last room")
		}
	}, "ScripDiskEnds", "ScripSnapshotRefused")
}

// Without it: a disk stands still, and nobody is called before the process ends; or clients are turned
// away, and nobody knows.
func TestSystemRunbooksOfASlowDisk(t *testing.T) {
	t.Parallel()
	disk := volume(t, 256<<20)
	s := newShift(t) // its server ends before the disk goes
	s.run(fmt.Sprintf("scrip serve --data %s/data --disk-low 16MiB --http-addr %s --ops-addr %s &\n", disk, s.port("127.0.0.1:8101"), s.port("127.0.0.1:9101")))
	eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	s.watch("n1")
	if err := makeVoucher(s.client("n1"), "WAITS"); err != nil {
		t.Fatal(err)
	}
	freeze := func(how string) {
		t.Helper()
		if out, err := exec.Command("fsfreeze", how, disk).CombinedOutput(); err != nil {
			t.Fatalf("fsfreeze %s: %v: %s", how, err, out)
		}
	}
	ctx, stop := context.WithCancel(t.Context())
	var customers sync.WaitGroup
	defer customers.Wait()
	defer stop()
	freeze("-f")
	defer freeze("-u")
	customer := s.once("n1")
	comes := func() {
		customers.Go(func() {
			_, _ = customer.RedeemCode(ctx, "WAITS", "", nil) // it waits for the disk, or is turned away
		})
	}
	for range 1100 { // more than a server takes at once
		comes()
	}
	s.firesWhile(comes, "ScripDiskSlow", "ScripOverloaded")
}

func TestSystemRunbookOfTheThroughputLimit(t *testing.T) {
	t.Parallel()

	s := newShift(t)
	s.run(fmt.Sprintf("scrip serve --data n1 --http-addr %s --ops-addr %s &\n", s.port("127.0.0.1:8101"), s.port("127.0.0.1:9101")))
	eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	s.watch("n1")

	c := s.client("n1")
	sale := newFlashSale(t, c)

	s.firesWhile(func() { sale.sellBatch(c) }, "ScripThroughputLimit")
}
