package spreadsheet

import (
	"fmt"
	"slices"
	"strings"
)

// listedSheetsMax bounds the sheets that a message names.
const listedSheetsMax = 20

func listSheets(names []string) string {
	return strings.Join(names[:min(len(names), listedSheetsMax)], ", ")
}

func (w *workbook) isVisible(s sheetPart) bool { return !s.hidden && w.parts[s.part] != nil }

func (w *workbook) sheetNames() (names []string) {
	for _, s := range w.sheets {
		if w.isVisible(s) {
			names = append(names, s.name)
		}
	}

	return names
}

// openNamed opens Options.Sheet.
func (w *workbook) openNamed(o *Options) (*Table, error) {
	at := slices.IndexFunc(w.sheets, func(s sheetPart) bool {
		return w.isVisible(s) && strings.EqualFold(strings.TrimSpace(s.name), o.Sheet)
	})
	if at < 0 {
		return nil, fileErrorf("the workbook has no sheet %q: use one of %s", o.Sheet, listSheets(w.sheetNames()))
	}

	t, _, err := w.openSheet(&w.sheets[at], o)
	if err == nil && t == nil {
		return nil, fileErrorf("the sheet %q is empty", o.Sheet)
	}

	return t, err
}

// noteSheet notes which sheet was selected by default, and which others have a recognized header.
func (w *workbook) noteSheet(t *Table, similar []string, o *Options) {
	name, _ := t.Sheets()
	note := fmt.Sprintf("read the sheet %q, one of %d", name, len(w.sheets))

	switch {
	case o.OffersSheets:
		note = fmt.Sprintf("only the sheet %q was read: select another in the mapping", name)
	case len(similar) > 0:
		note += ". Similar tables are in " + listSheets(similar) + ": save and import each as a separate file"
	}

	t.notes = slices.Insert(t.notes, 0, note)
}
