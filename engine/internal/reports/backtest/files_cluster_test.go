package backtest

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

func TestResultsOfAnAbsentNodeAreUnavailable(t *testing.T) {
	cluster := bootstraptest.NewCluster(t, 2)
	reader, owner := worldOf(cluster.Nodes[0]), worldOf(cluster.Nodes[1])
	check := func(node string) error {
		return reader.service.checkResults(t.Context(), &reader.Call, fileRef{Node: node, Name: "RESULTS"})
	}

	// The owner does not serve its files yet, as during a restart.
	reader.Wants(check("b"), wire.KeyUnavailable)
	reader.Wants(check("removed"), wire.KeyNotFound)
	reader.Wants(check("a"), wire.KeyNotFound)

	owner.service.Start()
	await.Until(t, "the owner to report the file as missing", func() bool {
		return core.IsKey(check("b"), wire.KeyNotFound)
	})
}
