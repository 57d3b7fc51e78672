package test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/await"
)

// The periodic clock comparison also collects disk states, but discards slow responses. Stopping a
// node must not appear safe because the last comparison missed another node's full disk.
func TestStatusReportsFullDiskMissedByClockComparison(t *testing.T) {
	c := bootstraptest.NewCluster(t, 2) // compares no clocks in the background
	a, b := c.Nodes[0], c.Nodes[1]
	b.Node.Disk.Low.Store(true)

	await.Until(t, "b to respond", func() bool {
		status, err := a.Node.ClusterStatus(t.Context())
		a.OK(err)

		reported := status.Nodes[1]
		if reported.Reached && !reported.DiskLow {
			t.Errorf("node %s: DiskLow = false, want true", reported.Name)
		}

		return reported.Reached
	})
}

func TestLateResponseDoesNotCountAsFullDisk(t *testing.T) {
	c := bootstraptest.NewCluster(t, 3)
	a := c.Nodes[0].Node
	c.Nodes[1].Node.Disk.Low.Store(true)

	compare := func() bool {
		previous := a.Stamper.Compared.Load()
		a.CompareClocks(t.Context())
		return a.Stamper.Compared.Load() != previous
	}
	await.Until(t, "b to report a full disk, and c free space", func() bool { return compare() && a.IsFullForJobs() && !a.IsFull() })

	c.Net.Isolate("c", "a", "b")
	await.Until(t, "a comparison without c", compare)
	if a.IsFull() {
		t.Error("writes are rejected although c has just reported free space")
	}

	c.Advance(time.Minute)
	await.Until(t, "a later comparison without c", compare)
	if !a.IsFull() {
		t.Error("writes are accepted although b is full and c has been silent for a minute")
	}
}
