//go:build system

package test

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

var upgradeNodes = []string{"n1", "n2", "n3"}

// upgrade is a cluster whose nodes change their binary one by one, under load.
type upgrade struct {
	*shift
	older, newer string // directories of the two binaries
	shop         *upgradeShop
}

// rollingDefaults are the settings with which a cluster of the previous release upgrades node by node.
const rollingDefaults = "--defaults 2027-01"

// startOlder starts a cluster of the previous release, with further flags.
func (u *upgrade) startOlder(flags string) {
	u.t.Helper()

	u.program = u.older
	u.run(strings.ReplaceAll(u.take("cluster: start"), "--node-id", flags+" --node-id"))
	u.well(upgradeNodes...)
}

// step starts a product job and runs action. It then waits for the job and for checkouts on every
// node, and compares the replicas.
func (u *upgrade) step(name string, action func()) {
	u.t.Helper()
	u.t.Log(name)

	job := u.shop.startProductJob()
	action()
	u.well(upgradeNodes...)

	u.shop.writeByFormat()
	u.shop.awaitCheckouts()
	u.shop.awaitProductJob(job)
	u.same()
}

// restart ends a node with a signal, and starts the binary in program on its data.
func (u *upgrade) restart(node string, signal syscall.Signal, program string) {
	u.t.Helper()

	u.end(node, signal)
	u.program = program
	u.run(u.starts[node])
}

// lead makes a node the leader of every log.
func (u *upgrade) lead(node string) {
	u.t.Helper()
	u.run("scrip cluster transfer " + node + " --data " + node)
}

// same compares what all nodes hold, whatever program they run.
func (u *upgrade) same() {
	u.t.Helper()
	eventually(u.t, "all nodes to hold the same", func() bool {
		var digests strings.Builder
		u.get(u.ops("n1")+"/digests", func(r io.Reader) error {
			_, err := io.Copy(&digests, r)
			return err
		})

		out := digests.String()
		if strings.Contains(out, `"equal":false`) {
			u.t.Fatalf("the nodes hold different things: %s", out)
		}
		return strings.Count(out, `"equal":true`) == 2 && !strings.Contains(out, "not_compared")
	})
}

// TestSystemUpgrade checks that a rolling upgrade from the previous release fails no request, loses
// or repeats no write, and can be reverted until it is finalized.
func TestSystemUpgrade(t *testing.T) {
	t.Parallel()

	older, olderVersion := previousRelease(t)
	u := &upgrade{shift: newShift(t), older: older, newer: filepath.Dir(binary(t))}
	u.startOlder(rollingDefaults)
	if out := u.run("scrip cluster status --data n2"); !strings.Contains(out, olderVersion) {
		t.Fatalf("the cluster does not run the previous release, %s:\n%s", olderVersion, out)
	}

	if _, err := u.client("n1").UpdateProject(t.Context(), &wire.ProjectUpdate{PriceLists: wire.Some(wire.PriceListsNewest)}); err != nil {
		t.Fatal(err)
	}

	u.shop = startUpgradeShop(u.shift)
	u.step("upgrade n1", func() { u.restart("n1", syscall.SIGTERM, u.newer) })
	u.step("a new leader with two old followers", func() { u.lead("n1") })
	u.shop.expectOlderFormat("n1")
	u.step("upgrade n2", func() { u.restart("n2", syscall.SIGTERM, u.newer) })
	u.step("an old leader with two new followers", func() { u.lead("n3") })
	u.step("downgrade n2", func() { u.restart("n2", syscall.SIGTERM, u.older) })
	u.step("upgrade n2 again", func() { u.restart("n2", syscall.SIGTERM, u.newer) })
	u.step("upgrade n3", func() { u.restart("n3", syscall.SIGTERM, u.newer) })

	if paid := u.shop.tokens.Load(); paid > 0 {
		t.Errorf("%d quotes had a token before the upgrade was finalized", paid)
	}

	u.step("finalize", func() { u.follow("runbook: finalize") })
	if out := u.run("scrip cluster status --data n2"); strings.Contains(out, olderVersion) {
		t.Errorf("after the upgrade:\n%s", out)
	}

	u.step("transfer leadership in the new format", func() { u.lead("n1") })
	u.step("apply a plan to the old promotion", u.shop.applyPlan)
	u.step("use a setting of the new format", func() { u.shop.ok(u.shop.useNewSetting("n1")) })
	u.step("kill the leader, which replays both formats", func() { u.restart("n1", syscall.SIGKILL, u.newer) })

	u.shop.stop()

	if u.shop.tokens.Load() == 0 {
		t.Error("no checkout has paid with a token since the upgrade was finalized")
	}

	for _, node := range upgradeNodes {
		u.shop.audit(node)
	}
	u.same()
	u.refusesTheOlder("n3")
}

// refusesTheOlder starts the older program where the newer formats are in use.
func (u *upgrade) refusesTheOlder(node string) {
	u.restart(node, syscall.SIGTERM, u.older)
	eventually(u.t, "the older program to refuse", func() bool {
		text, err := os.ReadFile(u.log.Name())
		return err == nil && strings.Contains(string(text), "written by a newer binary")
	})
	delete(u.pids, node) // it ends by itself
}

// previousRelease returns the directory and version of the binary that tools/scripts/previous-release.sh built.
func previousRelease(t *testing.T) (dir, version string) {
	t.Helper()

	dir, err := filepath.Abs("../bin/previous-release")
	if err != nil {
		t.Fatal(err)
	}

	commit, err := os.ReadFile(filepath.Join(dir, "commit"))
	if err != nil {
		t.Fatalf("run tools/scripts/previous-release.sh first: %v", err)
	}

	return dir, strings.TrimSpace(string(commit))
}
