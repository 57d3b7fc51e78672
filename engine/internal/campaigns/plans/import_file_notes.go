package plans

import (
	"errors"
	"io"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// fileNotePages keeps the notes about a file with its plan, since the approver does not get the file.
func (d *draft) fileNotePages() ([]catalog.DocumentEntry, error) {
	if len(d.preview.FileNotes) == 0 {
		return nil, nil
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
