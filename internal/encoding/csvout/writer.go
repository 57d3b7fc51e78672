package csvout

import (
	"encoding/csv"
	"io"
	"slices"
)

// Writer is like csv.Writer, but escapes formulas. The first row is the header.
type Writer struct {
	csv      *csv.Writer
	verbatim []string
	header   []string
	cells    []string // reused for each row
}

// NewWriter returns a buffered Writer. verbatim names the columns that programs must get unchanged,
// such as codes to be printed.
func NewWriter(w io.Writer, verbatim ...string) *Writer {
	return &Writer{csv: csv.NewWriter(w), verbatim: verbatim}
}

// Write writes a row without modifying it.
func (w *Writer) Write(row []string) error {
	if w.header == nil {
		w.header = slices.Clone(row)
	}

	w.cells = append(w.cells[:0], row...)
	for i, cell := range row {
		if IsFormula(cell) && !w.isVerbatim(i) {
			w.cells[i] = Escape(cell)
		}
	}

	return w.csv.Write(w.cells)
}

func (w *Writer) isVerbatim(column int) bool {
	return column < len(w.header) && slices.Contains(w.verbatim, w.header[column])
}

// WriteAll writes rows and flushes.
func (w *Writer) WriteAll(rows [][]string) error {
	for _, row := range rows {
		if err := w.Write(row); err != nil {
			return err
		}
	}

	w.Flush()
	return w.Error()
}

// Flush writes buffered rows. Error reports its outcome.
func (w *Writer) Flush() { w.csv.Flush() }

// Error returns the first error of any Write or Flush.
func (w *Writer) Error() error { return w.csv.Error() }
