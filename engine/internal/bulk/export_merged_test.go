package bulk

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// A checkpoint's cursor refers to records by sequences that a merge changes.
func TestExportRestartsAfterAMerge(t *testing.T) {
	w := newWorld(t, 1)
	export := &catalog.Document{ID: "exp_1", Project: w.Call.Caller.Project}
	w.OK(w.Core.FS.MkdirAll(w.Core.FS.PathJoin(w.Node.Settings.Dir, exportsDir), 0o700))

	for mergedLogs, want := range map[uint32]string{0: "cursor", 4: ""} {
		w.OK(w.appendChunk(export.ID, &exportState{Next: "cursor", MergedLogs: mergedLogs}, []byte("code\n")))

		state, err := w.resumeExport(t.Context(), export, new(exportContent))
		w.OK(err)

		if state.Next != want {
			t.Errorf("cursor of a checkpoint with %d merged logs = %q, want %q", mergedLogs, state.Next, want)
		}
	}
}
