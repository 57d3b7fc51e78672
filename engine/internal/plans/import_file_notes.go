package plans

import (
	"context"
	"errors"
	"io"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/feature"
)

// fileNotePages keeps the notes about a file with its plan, since the approver does not get the file. It
// returns none while older nodes remain.
func (d *draft) fileNotePages(ctx context.Context) ([]catalog.DocumentEntry, error) {
	if len(d.preview.FileNotes) == 0 {
		return nil, nil
	}

	if isStorable, err := d.core.TryActivate(ctx, d.call, feature.PlanFileNotes); !isStorable {
		return nil, err
	}

	return catalog.PlanPages(partFileNotes, d.preview.FileNotes)
}

func readFileNotes(v catalog.View, plan *catalog.Document) (notes []string, err error) {
	err = v.ReadPlan(plan, partFileNotes, &notes)
	if isAbsent := errors.Is(err, io.EOF); isAbsent {
		return nil, nil
	}

	return notes, err
}
