package test

import (
	"context"
	"math/rand/v2"
	"os"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/oldviews"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

const (
	simOutdatedReports = "outdated reports"
	// simUpgradeDelay bounds the delay of an upgrade, which must not look like a stalled disk.
	simUpgradeDelay = 2 * time.Second
)

// varyRestart turns half of the kills and power losses into an upgrade of the reports. It draws no random
// number and spares the earlier seeds, so that their plans stay the same.
func (e *simEpisode) varyRestart(planSeed uint64) {
	isRestart := e.fault.name == "kill" || e.fault.name == "power loss"

	if planSeed >= shopsim.FirstGrocerSeed && isRestart && e.seed%2 == 0 {
		e.fault.name, e.fault.inject = simOutdatedReports, (*simulation).outdateReports
	}
}

// delayedUpgrade holds up the creation of the views' second store. So few records would otherwise be
// indexed before the next checkout.
type delayedUpgrade struct {
	vfs.FS
	released <-chan struct{}
}

func (d delayedUpgrade) MkdirAll(dir string, perm os.FileMode) error {
	if dir == d.PathJoin(simDataDir, "views", "next") {
		select {
		case <-d.released:
		case <-time.After(simUpgradeDelay):
		}
	}

	return d.FS.MkdirAll(dir, perm)
}

// outdateReports restarts the victim as after an upgrade that changes the reports.
func (s *simulation) outdateReports(victim *simNode, rng *rand.Rand) func() {
	s.must(s.processOf(victim).domain.Views.Close()) // a crash alone would lose all of so small a store
	victim.crash(rng, 100)
	s.must(oldviews.OutdateReports(victim.files, simDataDir))

	held, release := context.WithCancel(victim.t.Context())
	victim.disk.FS = delayedUpgrade{FS: victim.files, released: held.Done()}

	victim.start()
	s.eventually(victim.checkReady)

	return release
}
