package jobs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// Asked is the input to Study.
type Asked struct {
	Format  string
	Reading wire.ImportReading // settings known in advance
	Named   bool               // codes go to their row's campaign
	Cased   bool               // codes are case-sensitive
	Now     wire.Time
	// Memory holds saved answers, keyed like Studied.Learned.
	Memory map[string]wire.ImportAnswer
	// Check returns a row validator for one pass of a dry run. If it is nil, results are reported
	// as notes.
	Check func() RowCheck
	// Sums replaces Check in a real import. It validates rows with amounts or existing codes, so
	// totals exclude rejects.
	Sums func() RowCheck
	// Exists reports whether a code exists. Errors in its row are then irrelevant, since imports
	// never update codes.
	Exists func(code string) bool
	// LimitsEach reports whether a row or its campaign has a per-customer limit.
	LimitsEach func(*wire.VoucherImport) bool
	// Corrected reports whether an earlier import corrected the row with this digest.
	Corrected func(row uint32) bool
}

// RowCheck validates a row. For a duplicate code it also returns how the terms differ.
type RowCheck func(*wire.VoucherImport) (bad *wire.Error, differs []wire.ImportDifference)

// Studied is the result of analyzing a file.
type Studied struct {
	Params    ImportParams // for the import job
	Report    *wire.ImportReport
	Campaigns []*CampaignFound // in file order

	// Learned holds the answers to save.
	Learned map[string]wire.ImportAnswer

	// CommandBytes bounds the encoded size of all codes. Customers counts customer references.
	CommandBytes, Customers int64
	// LargestCard and OnCards are the maximum and total new gift card balance, in minor units.
	LargestCard, OnCards int64
	// Collections and Segments are those referenced by rows.
	Collections, Segments []string
	// NoRoom is set if the file was rejected for lack of memory.
	NoRoom bool

	spendable []string // what the gift cards can pay, in each currency
	unread    []string // columns that block rows until dropped
}

// Study analyzes a spooled file before its job exists, inferring its format and reporting
// ambiguities.
func (r *Runner) Study(ctx context.Context, name string, q *Asked) (*Studied, error) {
	request, seen := *q, headerCache{} // analysis modifies q
	out, err := r.analyze(ctx, name, q, seen)
	if err != nil || q.Check == nil {
		return out, err
	}
	if err := r.previewLosses(ctx, name, request, seen, out); err != nil {
		return nil, err
	}
	return out, r.foresee(ctx, name, request, seen, out)
}

func (r *Runner) analyze(ctx context.Context, name string, q *Asked, seen headerCache) (*Studied, error) {
	s := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), seen: seen, exists: q.Exists}
	var err error
	if q.Format, err = s.detectFormat(q.Format); err != nil {
		return nil, err
	}
	s.format = q.Format
	t := newTally(q)
	add := r.throttled(ctx, t.previewing(t.add))
	p := ImportParams{Format: q.Format, Reading: &q.Reading}
	var learned map[string]wire.ImportAnswer
	if q.Format == FormatJSON {
		session := mapping.NewTalk(ListOfCodes, nil, q.Reading.Answers, nil) // JSON raises no questions
		session.Map(q.Reading.Map)
		p.Reading.Map = nil
		session.Read(p.Reading)
		if err = s.analyzeJSON(&p, t, add); len(q.Reading.Fix) > 0 {
			t.report.Refused = append(t.report.Refused, "corrections are only supported for CSV and spreadsheet files: edit the JSON instead")
		}
		TellQuestions(session, &t.report)
		session.Report(&t.report, mapping.Detection{})
	} else {
		learned, err = s.analyzeWithQuestions(&p, t, add, r.throttled(ctx, func(record) error { return nil }))
	}
	if unreadable := fileErrorMessage(err); unreadable != "" {
		t.report.Refused, err = append(t.report.Refused, unreadable), nil
	}
	switch {
	case err != nil:
		return nil, err
	case t.report.Rows > RowsMax:
		return nil, ErrTooManyRows
	case t.campaigns.many:
		t.report.Refused = append(t.report.Refused, fmt.Sprintf("the rows reference more than %d campaigns. To import standalone codes, use --drop campaign", CampaignsNamedMax))
	}
	p.Rows, p.Named, p.There = t.report.Rows, len(t.campaigns.all) > 0, t.existing
	p.Corrected, p.File = t.corrected, &wire.ImportedFile{Code: t.firstCode, Differing: t.report.Differing, Losses: lossesForJob(t.report.Losses)}
	out := &Studied{Params: p, Report: t.done(&p), Campaigns: t.campaigns.all, Learned: learned, CommandBytes: t.commandBytes, Customers: t.customers, Collections: s.collections, Segments: s.segments, unread: s.lost}
	if s.ignoredLimit != "" {
		out.Report.Notes = append(out.Report.Notes, fmt.Sprintf(ignoredLimitNote, s.ignoredLimit))
	}
	for kind, s := range t.money {
		if kind.of == "gift_cards" {
			out.LargestCard, out.OnCards = max(out.LargestCard, s.largest), out.OnCards+s.total
			out.spendable = append(out.spendable, wire.Money(s.spendable, kind.currency))
		}
	}
	return out, nil
}

// EachCode visits the valid rows of an analyzed file. Rows must not be retained.
func (r *Runner) EachCode(ctx context.Context, name string, p *ImportParams, visit func(*wire.VoucherImport)) error {
	s := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), format: p.Format, reading: p.Reading}
	if p.Format == FormatJSON {
		err := s.open(func(in io.Reader) (err error) {
			s.body, err = readBounded(in)
			return err
		})
		if err != nil {
			return err
		}
	}
	return s.each(r.throttled(ctx, func(rec record) error {
		if rec.bad == nil {
			visit(rec.item)
		}
		return nil
	}))
}

// CampaignOf returns the row's target campaign, or "" for the job's.
func (p *ImportParams) CampaignOf(row *wire.VoucherImport) string {
	if p.Named {
		return campaignIn(row)
	}
	return p.Into
}

// ErrTooManyRows means that a file exceeds RowsMax.
var ErrTooManyRows = fmt.Errorf("the file has more than %d rows", RowsMax)

// fileErrorMessage returns the message of a file-level input error, or "" for other errors.
func fileErrorMessage(err error) string {
	var fileErr *spreadsheet.FileError
	var header *codefile.CSVError
	var list *failure
	switch {
	case errors.As(err, &fileErr):
		return fileErr.Message
	case errors.As(err, &header):
		return header.Error()
	case errors.As(err, &list):
		return list.text
	}
	return ""
}

// detectFormat detects JSON by its first character.
func (s *source) detectFormat(input string) (format string, err error) {
	format = input
	err = s.open(func(in io.Reader) error {
		const headBytes = 512
		head, err := io.ReadAll(transform.NewReader(io.LimitReader(in, headBytes), unicode.BOMOverride(transform.Nop)))
		if err != nil {
			return err
		}
		text := strings.TrimLeft(string(head), " \t\r\n")
		if strings.HasPrefix(text, "[") || strings.HasPrefix(text, "{") {
			format = FormatJSON
		}
		return nil
	})
	return format, err
}

// analyzeTable makes a second pass only if the first one's assumptions, and so its totals, were
// wrong.
func (s *source) analyzeTable(p *ImportParams, t *tally, add func(record) error) error {
	var found, rejected []string
	s.ambiguities = nil
	for study := true; ; study = false {
		reparse := false
		err := s.table(p.Reading, study, func(rows *spreadsheet.Table, codes *codefile.VoucherCSV) error {
			t.begin()
			if t.header, t.digest = s.header, s.rowDigest(codes); t.check == nil {
				codes.Unseen()
			}
			if err := s.eachRow(codes, s.observing(t, codes, add)); err != nil {
				return err
			}
			if study {
				*p.Reading, reparse, rejected = codes.Understood()
				found, s.ambiguities, s.lost = codes.Notes(), codes.Doubts(), codes.Lost()
				for _, texts := range [...][]string{rejected, found} {
					for i := range texts {
						texts[i] = s.from.withSourceColumn(texts[i])
					}
				}
			} else { // the first pass skips rows with ambiguous dates or amounts
				s.ambiguities = append(slices.DeleteFunc(s.ambiguities, func(d codefile.Doubt) bool { return d.Rows > 0 }), codes.Doubts()...)
			}
			if s.ambiguities = slices.DeleteFunc(s.ambiguities, func(d codefile.Doubt) bool { return d.Kind == wire.QuestionTwice }); len(rejected) == 0 {
				s.ambiguities = append(s.ambiguities, s.duplicates.ambiguities()...) // only the last pass has correct amounts
			}
			t.report.Notes, t.report.Columns = append(append([]string{}, rows.Notes()...), found...), codes.Columns()
			t.report.MetadataColumns, t.report.Refused = append([]string{}, codes.Metadata()...), append(t.report.Refused, rejected...)
			s.from.addToReport(&t.report)
			s.collections, s.segments = codes.Collections(), codes.Segments()
			return nil
		})
		// questions, including those for lost columns, need correct totals
		if open, _ := s.session.Questions(); err != nil || !reparse || len(t.report.Refused) > 0 && len(open)+len(s.lost) == 0 {
			return err
		}
	}
}

var stripeCode = regexp.MustCompile(`"id":\s*"promo_\w+",\s*"object":\s*"promotion_code"`)

func (s *source) analyzeJSON(p *ImportParams, t *tally, add func(record) error) error {
	err := s.open(func(in io.Reader) (err error) {
		s.body, err = readBounded(in)
		return err
	})
	if err != nil {
		return err
	}
	t.begin()
	if stripeCode.Match(s.body[:min(len(s.body), 4<<10)]) {
		return failf(wire.KeyInvalidPayload, "this is a Stripe API response: convert it to CSV with its fields as columns, such as code, coupon and expires_at")
	}
	if bad := codefile.CheckUnits(s.body); bad != nil {
		t.report.Refused = append(t.report.Refused, bad.Error())
	}
	s.reading = p.Reading
	return s.each(add)
}

// withTable opens the file for the duration of read. Each call to open starts over.
func (s *source) withTable(o spreadsheet.Options, read func(open func() (*spreadsheet.Table, error)) error) (err error) {
	f, err := s.fs.Open(s.path, vfs.SequentialReadsOption)
	if err != nil {
		return fmt.Errorf("open the spooled file: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	return read(func() (*spreadsheet.Table, error) {
		return spreadsheet.Open(&contextReaderAt{s.ctx, f}, info.Size(), o)
	})
}

func (s *source) openTable(read func(*spreadsheet.Table) error) error {
	return s.withTable(spreadsheet.Options{IsHeader: s.seen.isCodeHeader}, func(open func() (*spreadsheet.Table, error)) error {
		rows, err := open()
		if err != nil {
			return err
		}
		return read(rows)
	})
}

func (s *source) table(reading *wire.ImportReading, study bool, read func(*spreadsheet.Table, *codefile.VoucherCSV) error) error {
	return s.openTable(func(rows *spreadsheet.Table) (err error) {
		rows.Rewrite(mapping.Rewriter(rows.Header(), reading.Map))
		s.raw.Rows, s.raw.header = rows, slices.Clone(rows.Header())
		header, in := rows.Header(), codefile.Rows(&s.raw)
		if s.from, err = translate(header, rows, reading); err != nil {
			return err
		}
		if s.from != nil {
			header, in = s.from.from.Columns(), s.from
		}
		codes, err := codefile.ReadVouchers(header, in, *reading, study)
		if err != nil {
			return err
		}
		if s.header = codes.Header; s.from != nil {
			codes.Digits(s.from.from.Digits())
			// existing codes are not modified, so they lose nothing
			s.from.from.Corrected(func(code, columns string) bool {
				return codes.Corrects(code, rows.Line(), columns) || slices.Contains(reading.Outdated, rows.Line()) || s.exists != nil && s.exists(code)
			})
			s.header = func(column string) string { return s.from.from.Header(codes.Header(column)) }
		}
		return read(rows, codes)
	})
}

type contextReaderAt struct {
	ctx context.Context
	in  io.ReaderAt
}

func (u *contextReaderAt) ReadAt(b []byte, at int64) (int, error) {
	if err := u.ctx.Err(); err != nil {
		return 0, err
	}
	return u.in.ReadAt(b, at)
}

func (s *source) eachRow(codes *codefile.VoucherCSV, yield func(record) error) error {
	for row := int64(1); ; row++ {
		item, err := codes.Read()
		var bad *codefile.CSVError
		rec := record{row: row, line: codes.Line(), item: withoutRedundantCap(item), bare: codes.Bare(), unseen: codes.UnseenBytes()}
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case errors.As(err, &bad):
			bad.Message = s.from.withSourceColumn(bad.Message)
			rec.bad, rec.code = &wire.FieldError{Key: wire.KeyInvalidPayload, Message: bad.Error()}, bad.Code
			if bad.LeftOut {
				rec.bad.Key = wire.ReasonLeftOut
			}
		case err != nil:
			return fmt.Errorf("read the spooled file: %w", err)
		}
		if err := yield(rec); err != nil {
			return err
		}
	}
}

const ignoredLimitNote = "The field %s is not supported, so its rows are rejected."
