package bootstrap_test

import (
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// forgetProductRecord leaves the catalog as v1.6.0 and earlier releases wrote it.
func forgetProductRecord(w *bootstraptest.World) {
	w.Helper()

	record, found := w.Core.Catalog.View().DocumentByRef(1, catalog.DocumentBackup, "compatibility-v1.6.0")
	if !found {
		w.Fatal("the joining nodes wrote no upgrade record")
	}

	deletion := &catalog.DeleteDocument{Project: record.Project, Kind: record.Kind, Document: record.Ordinal}
	_, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, deletion)
	w.OK(err)
}

// restart opens the directory with the current release.
func restart(w *bootstraptest.World, withViews bool) {
	w.Helper()
	w.Close()

	if !withViews {
		w.OK(w.Core.FS.RemoveAll("data/views"))
	}

	w.UpgradeTo(catalog.NewestVersion)
}

const (
	oldPricing = "pricing_compatibility: v1.5.0"
	oldImports = "import_compatibility: v1.5.0"
)

func TestLastReleaseOfOneServer(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		format   uint32
		hasViews bool
		want     []string
	}{
		"new directory, restored": {catalog.NewestVersion, false, nil},
		"served by v1.6.0":        {catalog.Format6, true, nil},
		"format 7, restored":      {catalog.Format7, false, nil},
		"format 6, restored":      {catalog.Format6, false, []string{oldPricing, oldImports}},
	} {
		t.Run(name, func(t *testing.T) {
			w := bootstraptest.New(t, 1, bootstraptest.Older(tc.format))
			w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)

			restart(w, tc.hasViews)
			wantNotes(w, tc.want...)

			later := &catalog.CreateProject{Name: "later", Currency: "USD"}
			campaigns.ApplyProjectDefaults(later)
			_, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, later)
			w.OK(err)
			w.OK(w.Core.RequireFormat(t.Context(), catalog.NewestVersion))

			restart(w, true)
			wantNotes(w, tc.want...)
		})
	}
}

func TestLastReleaseOfCluster(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		hasStamp bool
		want     []string
	}{
		"from v1.5.0":                {false, []string{oldPricing, oldImports}},
		"from v1.6.0, not finalized": {true, []string{oldPricing}},
	} {
		t.Run(name, func(t *testing.T) {
			var c *bootstraptest.Cluster

			reconnect := func(cfg *bootstrap.Config) {
				if isRestart := c != nil; isRestart {
					cfg.Membership.Network = c.Net.Node()
				}
			}

			c = bootstraptest.NewCluster(t, 3, bootstraptest.Older(catalog.Format6), reconnect)
			forgetProductRecord(c.Lead(0))

			for _, w := range c.Nodes {
				w.Close()
			}

			var starting sync.WaitGroup
			for _, w := range c.Nodes {
				starting.Go(func() { restart(w, tc.hasStamp) })
			}
			starting.Wait()

			for _, w := range c.Nodes {
				wantNotes(w, tc.want...)
			}
		})
	}
}
