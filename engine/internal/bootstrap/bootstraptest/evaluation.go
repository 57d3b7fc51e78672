package bootstraptest

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// SetEvaluation sets the evaluation of the default project.
func (w *World) SetEvaluation(evaluation uint8) {
	w.Helper()

	update := &catalog.UpdateProject{Project: w.Call.Caller.Project, Evaluation: catalog.Set(evaluation)}
	_, err := w.Core.ChangeCatalog(w.Context(), &w.Call, core.OpUpdate, nil, update)
	w.OK(err)
}
