package bulk

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const erasedEmail = "zoe@example.com"

// filesMention reports whether a file in a folder of the data directory contains erasedEmail.
func (w *world) filesMention(folder string) bool {
	w.Helper()

	dir := w.core.FS.PathJoin(w.node.Settings.Dir, folder)
	names, err := w.core.FS.List(dir)
	w.OK(err)

	return slices.ContainsFunc(names, func(name string) bool {
		f, err := w.core.FS.Open(w.core.FS.PathJoin(dir, name))
		w.OK(err)
		text, err := io.ReadAll(f)
		w.OK(err)
		w.OK(f.Close())

		return strings.Contains(string(text), erasedEmail)
	})
}

// exportCustomers returns the document of a finished export.
func exportCustomers(t *testing.T, w *world) *catalog.Document {
	t.Helper()

	export, err := w.CreateExport(t.Context(), w.Call, &wire.ExportCreate{ExportedObject: "customer"})
	w.OK(err)

	var d *catalog.Document
	await.Until(t, "the export", func() bool {
		d, _ = w.core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentExport, export.ID)
		return readExport(d).Status == wire.ExportDone
	})

	return d
}

func TestErasureCleansFiles(t *testing.T) {
	w := newWorld(t, 1)
	w.Customer(`{"source_id":"` + erasedEmail + `"}`)
	exportCustomers(t, w)

	schema := &wire.MetadataSchemaPut{RelatedObject: "customer", Properties: wire.Raw(`{"age":{"type":"number","optional":true}}`)}
	_, err := w.campaigns.PutMetadataSchema(t.Context(), w.Call, "", schema)
	w.OK(err)
	job := w.rows(wire.AsyncCustomersUpdate, jobs.FormatJSON, `[{"source_id":"ann"},{"source_id":"`+erasedEmail+`","metadata":{"age":"old"}}]`)

	await.Until(t, "the upload to be removed", func() bool {
		names, err := w.core.FS.List(w.core.FS.PathJoin(w.node.Settings.Dir, node.SpoolDir))
		w.OK(err)

		return len(names) == 1 // the failed rows
	})

	if !w.filesMention(exportsDir) || !w.filesMention(node.SpoolDir) {
		t.Fatal("the export or the failed rows lack the customer before the erasure")
	}

	w.OK(w.customers.DeleteCustomer(t.Context(), w.Call, erasedEmail))
	w.OK(w.removeErasedData(map[uint32]bool{}))

	if export, rows := w.filesMention(exportsDir), w.filesMention(node.SpoolDir); export || rows {
		t.Errorf("the customer is in an export: %t, in failed rows: %t", export, rows)
	}

	var rejects strings.Builder
	w.OK(w.RejectsCSV(t.Context(), w.Call, job.ID, &rejects))
	if want := "\n2,," + job.Result.Failed[0].Reason + ","; !strings.Contains(rejects.String(), want) {
		t.Errorf("rejects = %q, want a row %q", rejects.String(), want)
	}
}

func TestExportStartsOverAfterAnErasure(t *testing.T) {
	w := newWorld(t, 1)
	w.Customer(`{"source_id":"` + erasedEmail + `"}`)
	d := exportCustomers(t, w)
	content := readExport(d)

	if state, err := w.resumeExport(t.Context(), d, &content); err != nil || state.Rows != 1 {
		t.Fatalf("checkpoint = %+v, %v, want one row", state, err)
	}

	w.OK(w.customers.DeleteCustomer(t.Context(), w.Call, erasedEmail))

	if state, err := w.resumeExport(t.Context(), d, &content); err != nil || len(state.Pieces) > 0 || w.filesMention(exportsDir) {
		t.Errorf("checkpoint after an erasure = %+v, %v, want an empty one", state, err)
	}
}

func TestErasureWithdrawsExportsOfOlderReleases(t *testing.T) {
	w := newWorld(t, 1)
	w.Customer(`{"source_id":"` + erasedEmail + `"}`)

	d := exportCustomers(t, w)
	content := readExport(d)
	content.Erasures = nil

	if w.isWithdrawn(d, &content) {
		t.Error("the export is withdrawn without an erasure")
	}

	w.OK(w.customers.DeleteCustomer(t.Context(), w.Call, erasedEmail))
	if !w.isWithdrawn(d, &content) {
		t.Error("the export is not withdrawn")
	}
}
