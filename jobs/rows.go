package jobs

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// A job by rows does for each row of its file what a request for one object does: it changes a
// customer, a product or a code, or creates it. Many rows are on their way at once, so that they
// come to the disk together; those that name the same object are done in their order. After a crash
// the job goes on behind the last report; what it did since then it does again, which changes nothing.

// Row is one row of such a file.
type Row struct {
	Number int64  // from 1; the header of a CSV file does not count
	Object []byte // of a JSON file
	// Header and Cells are those of a CSV file. The header is as it was written, but for what was answered.
	Header, Cells []string
	Dates         string // the order of the numbers in its days, where that is known
}

// byRows reports the kinds of jobs that go by rows.
func byRows(kind string) bool {
	switch kind {
	case wire.AsyncCustomersImport, wire.AsyncCustomersUpdate, wire.AsyncCustomersMetadata,
		wire.AsyncProductsImport, wire.AsyncProductsUpdate, wire.AsyncProductsMetadata, wire.AsyncSKUsImport,
		wire.AsyncOrdersImport, wire.AsyncVouchersUpdate, wire.AsyncVouchersMetadata, wire.AsyncVouchersUndo,
		wire.AsyncVouchersMatching, wire.AsyncVouchersMatchingDelete, wire.AsyncHistoryImport:
		return true
	}
	return false
}

// openRows counts the rows of the file, and begins the list of those that fail or goes on with it.
func (w *work) openRows(ctx context.Context) (src *source, rows int64, err error) {
	var p ImportParams
	if err := decodeParams(w.job.Params, &p); err != nil {
		return nil, 0, err
	}
	if !spoolName(w.job.Spool) {
		return nil, 0, failf(wire.KeyInternalError, "the job has no spooled file")
	}
	src = &source{ctx: ctx, fs: w.r.cfg.FS, path: w.r.path(w.job.Spool), format: p.Format, how: p.Reading}
	if err := src.checkDigest(w.job.Digest); err != nil {
		return nil, 0, err
	}
	if p.Rows > 0 { // else an earlier version began the job, and read its file in a plainer way
		src.key = func(header []string) int { return w.r.cfg.Host.RowKey(w.job.Kind, header) }
	}
	if _, err := src.rows(func(*Row, *csvrows.Error) error { rows++; return nil }); err != nil {
		return nil, 0, err
	}
	if w.total = rows; rows > RowsMax {
		return nil, 0, failf(wire.KeyPayloadTooLarge, "the file has %d rows, above %d", rows, RowsMax)
	}
	fresh := w.r.cut
	if fresh.Run, err = w.newest(ctx, RejectsName(w.job.Ordinal)); err != nil {
		return nil, 0, err
	}
	w.rejects, err = w.r.openRejects(w.job.Ordinal, fresh, true)
	return src, rows, err
}

// doRows goes through the file.
func (w *work) doRows(ctx context.Context) error {
	src, known, err := w.openRows(ctx)
	if err != nil {
		return err
	}
	for known > 0 && !w.rejects.unsent(known) { // known is the last row that an earlier start listed as failed
		known--
	}
	reported, row := w.job.Created+w.job.Failed, int64(0)
	told, unclear := reported, reported+rowsUntoldMax // up to here an earlier start may have done rows
	if w.job.Status == catalog.JobEnqueued {
		unclear = 0
		if err := w.tell(ctx); err != nil {
			return err
		}
	}
	crew := newCrew(rowsAtOnce)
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
		default:
			r.Cells = slices.Clone(r.Cells) // they are lent until the next row
			object, names, do := w.r.cfg.Host.Row(w.job, r)
			if row > unclear && w.isCancelled() {
				err = w.leaveOut(row, object)
			} else {
				err = crew.add(names, func() error { return w.doRow(ctx, r.Number, object, do) })
			}
		}
		if err != nil || row < known || row%reportRows != 0 || !w.due() && row < told+rowsUntoldMax {
			return err
		}
		// A report says that so many rows from the first are done.
		if err := errors.Join(crew.wait(), w.listed(ctx)); err != nil {
			return err
		}
		told = row
		w.mu.Lock()
		w.reported = w.r.cfg.Clock.Now()
		w.mu.Unlock()
		return w.tell(ctx)
	})
	if failed := crew.wait(); err == nil {
		err = failed
	}
	return errors.Join(err, w.listed(ctx))
}

// rowsUntoldMax bounds the rows after the last report. What a cancelled job has done of them before a crash
// nobody knows, so the next start does them all: doing a row again changes nothing, leaving one out may lie.
const rowsUntoldMax = 10_000

// reportRows is after how many rows a job by rows looks whether it is time to tell how far it is.
const reportRows = 100

func (w *work) doRow(ctx context.Context, row int64, object string, do func(context.Context) error) error {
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

// RowsFile is what a file of a job by rows has.
type RowsFile struct {
	Rows   int64
	Header []string // nil for JSON
	Notes  []string // how it was read, where that is not plain
}

// Rows reads a file of a job by rows that was spooled, and lends see each row that can be read. A file that cannot is a
// *spreadsheet.FileError.
func (r *Runner) Rows(ctx context.Context, name, kind, format string, see func(*Row)) (f RowsFile, err error) {
	src := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), format: format}
	src.key = func(header []string) int { return r.cfg.Host.RowKey(kind, header) }
	f.Notes, err = src.rows(func(row *Row, bad *csvrows.Error) error {
		f.Header = row.Header
		if f.Rows++; bad == nil {
			see(row)
		}
		return nil
	})
	var unreadable *failure
	if errors.As(err, &unreadable) {
		err = &spreadsheet.FileError{Message: unreadable.text}
	}
	return f, err
}

// TryRows reads such a file as its job will, and adds to the report what would come of its rows. try says why one would
// fail, and what its object is called.
func (r *Runner) TryRows(ctx context.Context, name, kind string, p *ImportParams, report *wire.ImportReport, try func(*Row) (object string, bad *wire.Error)) error {
	src := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), format: p.Format, how: p.Reading}
	src.key = func(header []string) int { return r.cfg.Host.RowKey(kind, header) }
	rejects, row, before := make(rejectKinds), int64(0), r.written()
	_, err := src.rows(func(one *Row, unreadable *csvrows.Error) error {
		if row++; row%restRows == 0 {
			if err := rest(ctx, r.written()-before, restRowsMost); err != nil {
				return err
			}
			before = r.written()
		}
		one.Number = row
		var object string
		var bad *wire.Error
		if unreadable != nil {
			object, bad = unreadable.Code, &wire.Error{Key: wire.KeyInvalidPayload, Details: unreadable.Error()}
		} else {
			object, bad = try(one)
		}
		if bad != nil {
			report.Rejected++
			rejects.add(row, 0, object, bad.Key, Sentence(bad))
		}
		return nil
	})
	report.Rows, report.Rejects = row, rejects.list()
	return err
}

// EachRow reads the file of a job that can be undone.
func (r *Runner) EachRow(ctx context.Context, job *catalog.Job, see func(*Row) error) error {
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
		return see(row)
	})
	return err
}

// rows hands out the rows of a file, or what is wrong with one.
func (s *source) rows(yield func(*Row, *csvrows.Error) error) (notes []string, err error) {
	if s.format == FormatLines {
		return nil, s.open(func(f io.Reader) error { return eachLine(f, yield) })
	}
	if s.format == FormatJSON {
		return nil, s.open(func(f io.Reader) error { return eachObject(f, yield) })
	}
	if s.key == nil {
		return nil, s.open(func(f io.Reader) error {
			lines := wire.NewCSVReader(f)
			header, err := lines.Header()
			if err != nil {
				return fileError(err)
			}
			return eachCells(slices.Clone(header), lines.Read, yield)
		})
	}
	f, err := s.fs.Open(s.path, vfs.SequentialReadsOption)
	if err != nil {
		return nil, fmt.Errorf("open the spooled file: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	t, err := spreadsheet.Open(&atUntilDone{s.ctx, f}, info.Size(), spreadsheet.Options{IsHeader: func(cells []string) bool { return s.key(cells) >= 0 }})
	var whole *spreadsheet.FileError
	if errors.As(err, &whole) {
		return nil, failf(wire.KeyInvalidPayload, "%s", whole.Message)
	}
	if err != nil {
		return nil, err
	}
	if s.how != nil {
		t.Rewrite(mapping.Rewriter(t.Header(), s.how.Map))
	}
	header := (&ImportParams{Reading: s.how}).Meant(t.Header())
	if key := s.key(header); key >= 0 {
		t.Key(key)
	}
	err = eachCells(header, wholeVariants(header, t.Read), func(row *Row, bad *csvrows.Error) error {
		if s.how != nil {
			row.Dates = s.how.Dates
		}
		return yield(row, bad)
	})
	return t.Notes(), err
}

func eachCells(header []string, read func() ([]string, error), yield func(*Row, *csvrows.Error) error) error {
	for {
		cells, err := read()
		var bad *csvrows.Error
		var first *wire.CSVError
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
	d := json.NewDecoder(bytes.NewReader(bytes.TrimPrefix(body, []byte("\ufeff"))))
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
