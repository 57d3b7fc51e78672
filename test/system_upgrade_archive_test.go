//go:build system

package test

import (
	"fmt"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// TestSystemUpgradeOfTheArchive writes segments before, during and after a rolling upgrade. A node that
// has written some can still go back, and a new node and a restore read those of both releases on demand.
func TestSystemUpgradeOfTheArchive(t *testing.T) {
	t.Parallel()

	older, _ := previousRelease(t)
	u := &upgrade{shift: newShift(t), older: older, newer: filepath.Dir(binary(t))}

	u.startOlder(rollingDefaults + " " + flashSaleBudget)

	c := u.client("n1")
	sale := newFlashSale(t, c)

	segments := func() float64 { return u.highest("n2", "scrip_history_segments") }
	archiveMore := func() {
		before := segments()

		eventually(t, "another segment on n2", func() bool {
			sale.sellBatch(c)

			return segments() > before
		})
	}
	runWith := func(program string, nodes ...string) {
		for _, node := range nodes {
			u.restart(node, syscall.SIGTERM, program)
			u.well(upgradeNodes...)
		}
	}

	archiveMore()
	runWith(u.newer, "n1", "n2")
	archiveMore()
	runWith(u.older, "n2")
	runWith(u.newer, "n2", "n3")

	u.follow("runbook: finalize")
	archiveMore()
	archiveMore()
	u.same()

	u.run(fmt.Sprintf("scrip backup --data n2 --to %s", filepath.Join(u.dir, "backup")))

	t.Log("a non-voter reads the first segment from a peer")

	u.run(fmt.Sprintf("scrip serve --data n4 --node-id n4 --no-vote --archive-cache 1 %s --cluster-addr %s --join %s --http-addr %s --ops-addr %s &\n",
		flashSaleBudget, u.port("127.0.0.1:7104"), u.port("127.0.0.1:7101"), u.port("127.0.0.1:8104"), u.port("127.0.0.1:9104")))
	eventually(t, "n4 to be ready, with remote segments", func() bool {
		return u.get(u.ops("n4")+"/readyz", nil) && u.highest("n4", "scrip_history_remote_bytes") > 0
	})
	sale.wantContinues(u.client("n4"))

	t.Log("a restored server reads it from the backup")

	if restored := u.run("scrip restore --from backup --data n5 --on-demand --erasures n2"); !strings.Contains(restored, "stay in the backup") {
		t.Errorf("the restore left nothing in the backup:\n%s", restored)
	}

	u.run(fmt.Sprintf("scrip serve --data n5 --end-recovery %s --http-addr %s --ops-addr %s &\n",
		flashSaleBudget, u.port("127.0.0.1:8105"), u.port("127.0.0.1:9105")))
	eventually(t, "n5 to be ready", func() bool { return u.get(u.ops("n5")+"/readyz", nil) })
	sale.wantContinues(u.client("n5"))
}
