package test

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// imported sends a file and returns what became of each code, and why the others failed.
func (w *world) imported(campaign, format, file string) string {
	w.t.Helper()
	job, _, err := w.bulk.ImportFile(w.t.Context(), w.c, &ImportRequest{Campaign: campaign, Format: format}, strings.NewReader(file))
	if err != nil {
		return "refused: " + err.Error()
	}
	w.awaitJobs()
	done, err := w.bulk.AsyncAction(w.t.Context(), w.c, job.AsyncActionID)
	w.ok(err)
	if done.Status != wire.AsyncDone {
		return "failed: " + done.Result.Message
	}
	var rejects bytes.Buffer
	w.ok(w.bulk.RejectsCSV(w.t.Context(), w.c, job.AsyncActionID, &rejects))
	return fmt.Sprintf("%d created\n%s", done.Result.DoneCount, &rejects)
}

// export asks for an export, and returns its file.
func (w *world) export(object, parameters string) string {
	w.t.Helper()
	x, err := w.bulk.CreateExport(w.t.Context(), w.c, bootstraptest.Decode[wire.ExportCreate](w.t, fmt.Sprintf(`{"exported_object":%q,%s}`, object, parameters)))
	w.ok(err)
	return w.exported(x.ID)
}

// exported waits for an export, and returns its file.
func (w *world) exported(id string) string {
	w.t.Helper()
	for {
		seen := w.core.Catalog.View().Index()
		x, err := afterBarrier(w.core, w.bulk.Export)(w.t.Context(), w.c, id)
		w.ok(err)
		if x.Status == wire.ExportError {
			w.t.Fatalf("%+v", x)
		}
		if x.Status == wire.ExportDone {
			break
		}
		w.ok(w.core.CatLog.WaitApplied(w.t.Context(), seen+1))
	}
	f, err := afterBarrier(w.core, w.bulk.ExportFile)(w.t.Context(), w.c, id)
	w.ok(err)
	var out bytes.Buffer
	w.ok(f.Write(w.t.Context(), w.c, &out, 0, f.Size()))
	return out.String()
}
