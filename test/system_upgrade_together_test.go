//go:build system

package test

import (
	"path/filepath"
	"syscall"
	"testing"
)

// TestSystemUpgradeTogether upgrades a cluster whose project has removed settings. A node that is upgraded alone
// waits and can go back. After a stop of all nodes, every earlier sale is there and the shop sells on.
func TestSystemUpgradeTogether(t *testing.T) {
	t.Parallel()

	older, _ := previousRelease(t)
	u := &upgrade{shift: newShift(t), older: older, newer: filepath.Dir(binary(t))}

	u.startOlder("")
	u.shop = startUpgradeShop(u.shift)
	u.shop.stop()

	u.restart("n1", syscall.SIGTERM, u.newer)
	u.logs("stop all nodes, upgrade them and start them together")

	if u.get(u.ops("n1")+"/readyz", nil) {
		t.Error("n1 is ready, want it to wait for the other nodes")
	}

	u.restart("n1", syscall.SIGTERM, u.older)
	u.well(upgradeNodes...)

	for _, node := range upgradeNodes {
		u.end(node, syscall.SIGTERM)
	}

	u.program = u.newer

	for _, node := range upgradeNodes {
		u.run(u.starts[node])
	}

	u.well(upgradeNodes...)
	u.shop.start()
	u.step("finalize", func() { u.follow("runbook: finalize") })
	u.shop.stop()

	for _, node := range upgradeNodes {
		u.shop.audit(node)
	}

	u.same()
}
