package test

import (
	"testing"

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
