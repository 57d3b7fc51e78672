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

	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// Asked is what a request says of the file that it brings.
type Asked struct {
	Format  string
	Reading wire.ImportReading // what is known of it before it is read
	Named   bool               // the codes go to the campaigns that the rows name
	Cased   bool               // capitals make another code
	Now     wire.Time
	// Memory is what the project remembers of answers, by the keys of Studied.Learned.
	Memory map[string]wire.ImportAnswer
	// Check begins a reading of the file. What it returns says why a row would not become a code. It
	// is nil for a file that is imported: then the notes say what the answer of a dry run has in fields.
	Check func() RowCheck
	// Sums begins a reading of a file that is imported, as Check does, and is asked for rows that say money, or whose code
	// is there: the notes leave out those that are refused.
	Sums func() RowCheck
	// Exists reports a code that the project has. What is wrong with its row does not matter: an import changes no code.
	Exists func(code string) bool
	// LimitsEach reports a row whose code is limited for each customer, by itself or by its campaign.
	LimitsEach func(*wire.VoucherImport) bool
	// Corrected reports a row that stood so in an earlier list, where somebody corrected it: see ImportParams.Corrected.
	Corrected func(row uint32) bool
}

// RowCheck says why a row would not become a code. Of a code that is there, or stands in the file before, differs says in what
// the row is not the same.
type RowCheck func(*wire.VoucherImport) (bad *wire.Error, differs []wire.ImportDifference)

// Studied is what was found out about a file.
type Studied struct {
	Params    ImportParams // for a job that reads it in the same way
	Report    *wire.ImportReport
	Campaigns []*CampaignFound // that rows name, in the order of the file

	// Learned is what the project is to remember of the answers of the request.
	Learned map[string]wire.ImportAnswer

	// CommandBytes is what all codes take in commands at most, and Customers how many customers they name.
	CommandBytes, Customers int64
	// LargestCard is the most that one new gift card has, and OnCards what all have, in minor units.
	LargestCard, OnCards int64
	// Collections and Segments are those that rows name.
	Collections, Segments []string
	// NoRoom: the report has a refusal, since there is no room for them.
	NoRoom bool

	spendable []string // what the gift cards can pay, in each currency
	unread    []string // the columns for which rows cannot be read until they are dropped
}

// Study reads a spooled file once, before there is a job: how its cells are meant, and whether
// nobody can say so.
func (r *Runner) Study(ctx context.Context, name string, q *Asked) (*Studied, error) {
	asked, seen := *q, headersSeen{} // a study writes what it finds into q
	out, err := r.study(ctx, name, q, seen)
	if err != nil || q.Check == nil {
		return out, err
	}
	if err := r.foreseeLosses(ctx, name, asked, seen, out); err != nil {
		return nil, err
	}
	return out, r.foresee(ctx, name, asked, seen, out)
}

func (r *Runner) study(ctx context.Context, name string, q *Asked, seen headersSeen) (*Studied, error) {
	s := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), seen: seen, exists: q.Exists}
	var err error
	if q.Format, err = s.kind(q.Format); err != nil {
		return nil, err
	}
	s.format = q.Format
	t := newTally(q)
	add := r.paced(ctx, t.previewing(t.add))
	p := ImportParams{Format: q.Format, Reading: &q.Reading}
	var learned map[string]wire.ImportAnswer
	if q.Format == FormatJSON {
		talk := mapping.NewTalk(ListOfCodes, nil, q.Reading.Answers, nil) // a list in JSON has no questions
		talk.Map(q.Reading.Map)
		p.Reading.Map = nil
		talk.Read(p.Reading)
		if err = s.studyJSON(&p, t, add); len(q.Reading.Fix) > 0 {
			t.report.Refused = append(t.report.Refused, "corrections are only supported for CSV and spreadsheet files: edit the JSON instead")
		}
		TellQuestions(talk, &t.report)
		talk.Report(&t.report, mapping.Detection{})
	} else {
		learned, err = s.studyAsking(&p, t, add, r.paced(ctx, func(record) error { return nil }))
	}
	if unreadable := refusalOf(err); unreadable != "" {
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
	p.Rows, p.Named, p.There = t.report.Rows, len(t.campaigns.all) > 0, t.there
	p.Corrected, p.File = t.corrected, &wire.ImportedFile{Code: t.firstCode, Differing: t.report.Differing, Losses: lossesForJob(t.report.Losses)}
	out := &Studied{Params: p, Report: t.done(&p), Campaigns: t.campaigns.all, Learned: learned, CommandBytes: t.commandBytes, Customers: t.customers, Collections: s.collections, Segments: s.segments, unread: s.lost}
	if s.ignoredLimit != "" {
		out.Report.Notes = append(out.Report.Notes, fmt.Sprintf(ignoredLimitNote, s.ignoredLimit))
	}
	if s.droppedPIN {
		out.Report.Notes = append(out.Report.Notes, pinIgnoredNote)
	}
	for kind, s := range t.money {
		if kind.of == "gift_cards" {
			out.LargestCard, out.OnCards = max(out.LargestCard, s.largest), out.OnCards+s.total
			out.spendable = append(out.spendable, wire.Money(s.spendable, kind.currency))
		}
	}
	return out, nil
}

// EachCode reads a file that was studied, as its job will, and hands out the rows that can be read. Each is
// good until the next one.
func (r *Runner) EachCode(ctx context.Context, name string, p *ImportParams, see func(*wire.VoucherImport)) error {
	s := &source{ctx: ctx, fs: r.cfg.FS, path: r.path(name), format: p.Format, how: p.Reading}
	if p.Format == FormatJSON {
		err := s.open(func(in io.Reader) (err error) {
			s.body, err = readBounded(in)
			return err
		})
		if err != nil {
			return err
		}
	}
	return s.each(r.paced(ctx, func(rec record) error {
		if rec.bad == nil {
			see(rec.item)
		}
		return nil
	}))
}

// CampaignOf names the campaign that the job puts a row into; "" for that of the job.
func (p *ImportParams) CampaignOf(row *wire.VoucherImport) string {
	if p.Named {
		return campaignIn(row)
	}
	return p.Into
}

// ErrTooManyRows means that a file is beyond RowsMax.
var ErrTooManyRows = fmt.Errorf("the file has more than %d rows", RowsMax)

// refusalOf is what is wrong with a file as a whole; "" for an error that is not the file's.
func refusalOf(err error) string {
	var whole *spreadsheet.FileError
	var header *wire.CSVError
	var list *failure
	switch {
	case errors.As(err, &whole):
		return whole.Message
	case errors.As(err, &header):
		return header.Error()
	case errors.As(err, &list):
		return list.text
	}
	return ""
}

// kind is the format by the first sign of the file: a list in JSON is no table.
func (s *source) kind(said string) (format string, err error) {
	format = said
	err = s.open(func(in io.Reader) error {
		head := make([]byte, 512)
		n, err := io.ReadFull(in, head)
		if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
			return err
		}
		if head, err = spreadsheet.UTF8(head[:n]); err != nil {
			return nil // a table says what is wrong
		}
		text := strings.TrimLeft(strings.TrimPrefix(string(head), "\ufeff"), " \t\r\n")
		if strings.HasPrefix(text, "[") || strings.HasPrefix(text, "{") {
			format = FormatJSON
		}
		return nil
	})
	return format, err
}

// studyTable reads a table twice at most: again only if its rows mean something else than the first
// reading supposed. Its sums would be wrong.
func (s *source) studyTable(p *ImportParams, t *tally, add func(record) error) error {
	var found, refused []string
	s.doubts = nil
	for study := true; ; study = false {
		again := false
		err := s.table(p.Reading, study, func(rows *spreadsheet.Table, codes *wire.VoucherCSV) error {
			t.begin()
			if t.header, t.digest = s.header, s.rowDigest(codes); t.check == nil {
				codes.Unseen()
			}
			if err := s.eachRow(codes, s.watching(t, codes, add)); err != nil {
				return err
			}
			if study {
				*p.Reading, again, refused = codes.Understood()
				found, s.doubts, s.lost = codes.Notes(), codes.Doubts(), codes.Lost()
				for _, texts := range [...][]string{refused, found} {
					for i := range texts {
						texts[i] = s.from.inTheirs(texts[i])
					}
				}
			} else { // the first reading gives up on rows whose days or money it cannot tell yet
				s.doubts = append(slices.DeleteFunc(s.doubts, func(d wire.Doubt) bool { return d.Rows > 0 }), codes.Doubts()...)
			}
			if s.doubts = slices.DeleteFunc(s.doubts, func(d wire.Doubt) bool { return d.Kind == wire.QuestionTwice }); len(refused) == 0 {
				s.doubts = append(s.doubts, s.twice.doubts()...) // of the last reading, which knows the money
			}
			t.report.Notes, t.report.Columns = append(append([]string{}, rows.Notes()...), found...), codes.Columns()
			t.report.MetadataColumns, t.report.Refused = append([]string{}, codes.Metadata()...), append(t.report.Refused, refused...)
			s.from.tell(&t.report)
			s.collections, s.segments = codes.Collections(), codes.Segments()
			return nil
		})
		if open, _ := s.talk.Questions(); err != nil || !again || len(t.report.Refused) > 0 && len(open)+len(s.lost) == 0 { // questions tell sums, and a lost column gets one
			return err
		}
	}
}

var stripeCode = regexp.MustCompile(`"id":\s*"promo_\w+",\s*"object":\s*"promotion_code"`)

func (s *source) studyJSON(p *ImportParams, t *tally, add func(record) error) error {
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
	if bad := wire.CheckUnits(s.body); bad != nil {
		t.report.Refused = append(t.report.Refused, bad.Error())
	}
	s.how = p.Reading
	return s.each(add)
}

// lendTable lends the file as rows of cells. Each call of open begins it anew.
func (s *source) lendTable(o spreadsheet.Options, read func(open func() (*spreadsheet.Table, error)) error) (err error) {
	f, err := s.fs.Open(s.path, vfs.SequentialReadsOption)
	if err != nil {
		return fmt.Errorf("open the spooled file: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	return read(func() (*spreadsheet.Table, error) { return spreadsheet.Open(&atUntilDone{s.ctx, f}, info.Size(), o) })
}

// openTable opens a file of codes as rows of cells.
func (s *source) openTable(read func(*spreadsheet.Table) error) error {
	return s.lendTable(spreadsheet.Options{IsHeader: s.seen.namesCodes}, func(open func() (*spreadsheet.Table, error)) error {
		rows, err := open()
		if err != nil {
			return err
		}
		return read(rows)
	})
}

// table opens the file as rows of codes.
func (s *source) table(how *wire.ImportReading, study bool, read func(*spreadsheet.Table, *wire.VoucherCSV) error) error {
	return s.openTable(func(rows *spreadsheet.Table) (err error) {
		rows.Rewrite(mapping.Rewriter(rows.Header(), how.Map))
		s.watched.Rows, s.watched.header = rows, slices.Clone(rows.Header())
		header, in := rows.Header(), wire.Rows(&s.watched)
		if s.from, err = translate(header, rows, how); err != nil {
			return err
		}
		if s.from != nil {
			header, in = s.from.from.Columns(), s.from
		}
		codes, err := wire.ReadVouchers(header, in, *how, study)
		if err != nil {
			return err
		}
		if s.header = codes.Header; s.from != nil {
			codes.Digits(s.from.from.Digits())
			s.from.from.Corrected(func(code, columns string) bool { // a code that is there loses nothing: an import does not change it
				return codes.Corrects(code, rows.Line(), columns) || slices.Contains(how.Outdated, rows.Line()) || s.exists != nil && s.exists(code)
			})
			s.header = func(column string) string { return s.from.from.Header(codes.Header(column)) }
		}
		return read(rows, codes)
	})
}

// atUntilDone ends a long read when the runner is closed.
type atUntilDone struct {
	ctx context.Context
	in  io.ReaderAt
}

func (u *atUntilDone) ReadAt(b []byte, at int64) (int, error) {
	if err := u.ctx.Err(); err != nil {
		return 0, err
	}
	return u.in.ReadAt(b, at)
}

// eachRow hands out the rows of a table.
func (s *source) eachRow(codes *wire.VoucherCSV, yield func(record) error) error {
	for row := int64(1); ; row++ {
		item, err := codes.Read()
		var bad *wire.CSVError
		rec := record{row: row, line: codes.Line(), item: withoutRedundantCap(item), bare: codes.Bare(), unseen: codes.UnseenBytes()}
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case errors.As(err, &bad):
			bad.Message = s.from.inTheirs(bad.Message)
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

const ignoredLimitNote = "The field %s is not supported. Projects with evaluation 3 reject its rows; older projects ignore the field."
