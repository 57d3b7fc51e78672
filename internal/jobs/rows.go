package jobs

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// A row job executes one request per row. Rows run concurrently to batch disk writes, but in order
// per object. After a crash the job resumes from its last checkpoint; repeated rows are idempotent.

// Row is one input row of a row job.
type Row struct {
	Number int64  // 1-based, excluding the header
	Object []byte // JSON only
	// Header and Cells are set for CSV. Header has the column mapping applied.
	Header, Cells []string
	Dates         string // date field order, if known
	Numeric       []int  // the columns with a workbook's decimal number, as opposed to text
}

func isRowJob(kind string) bool {
	switch kind {
	case wire.AsyncCustomersImport, wire.AsyncCustomersUpdate, wire.AsyncCustomersMetadata,
		wire.AsyncOrdersImport, wire.AsyncVouchersUpdate, wire.AsyncVouchersMetadata, wire.AsyncVouchersUndo,
		wire.AsyncVouchersMatching, wire.AsyncVouchersMatchingDelete, wire.AsyncHistoryImport:
		return true
	}
	return isProductJob(kind)
}

// openRows counts the rows and opens the reject list.
func (w *jobRun) openRows(ctx context.Context) (src *source, rows int64, err error) {
	var p ImportParams
	if err := decodeParams(w.job.Params, &p); err != nil {
		return nil, 0, err
	}
	if !isUploadName(w.job.Spool) {
		return nil, 0, failf(wire.KeyInternalError, "the job has no spooled file")
	}
	src = &source{ctx: ctx, fs: w.r.cfg.FS, path: w.r.path(w.job.Spool), format: p.Format, reading: p.Reading, variants: p.Variants}
	if err := src.checkDigest(w.job.Digest); err != nil {
		return nil, 0, err
	}
	if p.Rows > 0 { // otherwise a legacy job, which uses the plain parser
		src.key = func(header []string) int { return w.r.cfg.Host.RowKey(w.job.Kind, header) }
	}
	if _, err := w.r.scanRows(src, func(*Row, *csvrows.Error) { rows++ }); err != nil {
		return nil, 0, err
	}
	if w.total = rows; rows > RowsMax {
		return nil, 0, failf(wire.KeyPayloadTooLarge, "the file has %d rows, above %d", rows, RowsMax)
	}
	fresh := w.r.chunking
	if fresh.Run, err = w.fetchNewest(ctx, RejectsName(w.job.Ordinal)); err != nil {
		return nil, 0, err
	}
	w.rejects, err = w.r.openRejects(w.job.Ordinal, fresh, true)
	return src, rows, err
}

func (w *jobRun) doRows(ctx context.Context) error {
	src, known, err := w.openRows(ctx)
	if err != nil {
		return err
	}
	for known > 0 && !w.rejects.unsent(known) { // find the last row rejected by an earlier run
		known--
	}
	reported, row := w.job.Created+w.job.Failed, int64(0)
	recorded, unclear := reported, reported+checkpointRowsMax // an earlier run may have got this far
	if w.job.Status == catalog.JobEnqueued {
		unclear = 0
		if err := w.checkpoint(ctx); err != nil {
			return err
		}
	}
	writer := w.newRowWriter()
	_, err = src.rows(func(r *Row, bad *csvrows.Error) error {
		row++
		r.Number = row
		var err error
		switch {
		case w.rejects.unsent(row):
		case row <= reported:
			w.done.Add(1)
		case bad != nil:
			err = w.fail(Reject{Row: row, Code: bad.Code, Reason: wire.KeyInvalidPayload, Details: bad.Error()})
		case row > unclear && w.isCancelled():
			object, _, _ := w.r.cfg.Host.Row(w.job, r)
			err = w.skipRow(row, object)
		default:
			r.Cells = slices.Clone(r.Cells) // the reader reuses them
			err = writer.add(ctx, r)
		}
		if err != nil || row < known || row%reportRows != 0 || !w.due() && row < recorded+checkpointRowsMax {
			return err
		}
		// A checkpoint asserts that all earlier rows are done.
		if err := errors.Join(writer.flush(ctx), w.syncRejects(ctx)); err != nil {
			return err
		}
		recorded = row
		w.mu.Lock()
		w.reported = w.r.cfg.Clock.Now()
		w.mu.Unlock()
		return w.checkpoint(ctx)
	})
	if failed := writer.flush(ctx); err == nil {
		err = failed
	}
	return errors.Join(err, w.syncRejects(ctx))
}

// checkpointRowsMax bounds the rows between checkpoints. After a crash their outcome is unknown, so
// even a canceled job repeats them rather than misreport them as skipped.
const checkpointRowsMax = 10_000

// reportRows is the number of rows between checks for a due checkpoint.
const reportRows = 100

func (w *jobRun) doRow(ctx context.Context, row int64, object string, do func(context.Context) error) error {
	var bad *wire.Error
	err := w.retry(ctx, "row", func() error {
		err := do(ctx)
		if bad = w.rowError(err); bad != nil {
			return nil
		}
		return err
	})
	switch {
	case err != nil:
		return err
	case bad != nil:
		return w.fail(Reject{Row: row, Code: object, Reason: bad.Key, Details: Sentence(bad)})
	}
	w.done.Add(1)
	return nil
}

// RowsFile summarizes a row job's file.
type RowsFile struct {
	Rows   int64
	Header []string // nil for JSON
	Notes  []string // parser notes
}

// Rows visits each valid row of a spooled file. Rows must not be retained. An unreadable file
// yields a *spreadsheet.FileError.
func (r *Runner) Rows(ctx context.Context, name, kind, format string, visit func(*Row)) (f RowsFile, err error) {
	return r.RowsWith(ctx, name, kind, &ImportParams{Format: format}, visit)
}

// RowsWith is like Rows, but reads the file as a job with the given parameters would.
func (r *Runner) RowsWith(ctx context.Context, name, kind string, p *ImportParams, visit func(*Row)) (f RowsFile, err error) {
	src := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), format: p.Format, reading: p.Reading, variants: p.Variants}
	src.key = func(header []string) int { return r.cfg.Host.RowKey(kind, header) }
	f.Notes, err = r.scanRows(src, func(row *Row, bad *csvrows.Error) {
		f.Header = row.Header
		if f.Rows++; bad == nil {
			visit(row)
		}
	})
	var unreadable *failure
	if errors.As(err, &unreadable) {
		err = &spreadsheet.FileError{Message: unreadable.text}
	}
	return f, err
}

// TryRows dry-runs a spooled file and adds the results to report. try returns each row's object
// name and error.
func (r *Runner) TryRows(ctx context.Context, name, kind string, p *ImportParams, report *wire.ImportReport, try func(*Row) (object string, bad *wire.Error)) error {
	src := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), format: p.Format, reading: p.Reading, variants: p.Variants}
	src.key = func(header []string) int { return r.cfg.Host.RowKey(kind, header) }
	rejects, row := make(rejectKinds), int64(0)
	_, err := r.scanRows(src, func(entry *Row, unreadable *csvrows.Error) {
		row++
		entry.Number = row
		var object string
		var bad *wire.Error
		if unreadable != nil {
			object, bad = unreadable.Code, &wire.Error{Key: wire.KeyInvalidPayload, Details: unreadable.Error()}
		} else {
			object, bad = try(entry)
		}
		if bad != nil {
			report.Rejected++
			rejects.add(row, 0, object, bad.Key, Sentence(bad))
		}
	})
	report.Rows, report.Rejects = row, rejects.list()
	return err
}

// EachRow verifies a job's file and visits its rows.
func (r *Runner) EachRow(ctx context.Context, job *catalog.Job, visit func(*Row) error) error {
	var p ImportParams
	if err := decodeParams(job.Params, &p); err != nil {
		return err
	}
	src := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(job.Spool), format: p.Format}
	src.key = func(header []string) int { return r.cfg.Host.RowKey(job.Kind, header) }
	if err := src.checkDigest(job.Digest); err != nil {
		return err
	}
	_, err := src.rows(func(row *Row, bad *csvrows.Error) error {
		if bad != nil {
			return bad
		}
		return visit(row)
	})
	return err
}

func (s *source) rows(yield func(*Row, *csvrows.Error) error) (notes []string, err error) {
	if s.format == FormatLines {
		return nil, s.open(func(f io.Reader) error { return eachLine(f, yield) })
	}
	if s.format == FormatJSON {
		return nil, s.open(func(f io.Reader) error { return eachObject(f, yield) })
	}
	if s.key == nil {
		return nil, s.open(func(f io.Reader) error {
			lines := codefile.NewCSVReader(f)
			header, err := lines.Header()
			if err != nil {
				return fileError(err)
			}
			return eachCells(slices.Clone(header), lines.Read, yield)
		})
	}
	return s.tableRows(yield)
}

func eachCells(header []string, read func() ([]string, error), yield func(*Row, *csvrows.Error) error) error {
	for {
		cells, err := read()
		var bad *csvrows.Error
		var first *codefile.CSVError
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case errors.As(err, &first):
			bad = &csvrows.Error{Line: first.Line, Message: first.Message}
		case err != nil && !errors.As(err, &bad):
			return fmt.Errorf("read the spooled file: %w", err)
		}
		if err := yield(&Row{Header: header, Cells: cells}, bad); err != nil {
			return err
		}
	}
}

func eachObject(in io.Reader, yield func(*Row, *csvrows.Error) error) error {
	body, err := readBounded(in)
	if err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(body))
	if start, err := d.Token(); err != nil || start != json.Delim('[') {
		return failf(wire.KeyInvalidPayload, "the body is not a JSON array")
	}
	for d.More() {
		var object json.RawMessage
		if err := d.Decode(&object); err != nil {
			return failf(wire.KeyInvalidPayload, "the body is not valid JSON: %v", err)
		}
		if err := yield(&Row{Object: object}, nil); err != nil {
			return err
		}
	}
	return nil
}
