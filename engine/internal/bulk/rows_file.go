package bulk

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// ImportRows durably stores a file with its digest and starts a job that upserts one object per
// row. The job survives crashes.
func (b *Bulk) ImportRows(ctx context.Context, c core.Call, kind string, format string, body io.Reader) (*wire.Accepted, error) {
	return b.importRows(ctx, c, &ImportRequest{Kind: kind, Format: format}, body)
}

func (b *Bulk) importRows(ctx context.Context, c core.Call, req *ImportRequest, body io.Reader) (*wire.Accepted, error) {
	if err := b.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if err := b.core.CheckWritable(&c); err != nil {
		return nil, err
	}
	limit := rowsBytesMax(req.Format)
	name, digest, size, err := b.Jobs.Runner.Spool(ctx, body, limit)
	if err != nil {
		return nil, spoolError(&c, err, req.Format, limit)
	}
	put := &catalog.PutJob{Project: c.Caller.Project, NewJob: catalog.NewJob{Kind: req.Kind, Spool: name, Digest: digest}}
	file, rejection := b.analyzeRows(ctx, &c, req, name)
	if rejection == nil {
		rejection = b.fillRowsJob(ctx, &c, file, put)
	}
	input := importFingerprint{Format: req.Format, Digest: digest, Size: size, Read: wire.ImportHints{Answers: req.Answers, Map: req.Map}}
	reply, err := b.putJob(ctx, &c, rejection, input, nil, put)
	b.discardUnused(name, &reply, err)
	if err != nil {
		return nil, err
	}
	b.Jobs.wake()
	accepted := &wire.Accepted{AsyncActionID: reply.ID}
	if rejection == nil {
		if !reply.Replayed {
			file.report.Notes = append(file.report.Notes, b.saveAnswers(ctx, &c, file.learned)...)
		}
		copyReport(accepted, file.report)
	}
	return accepted, nil
}

func rowsBytesMax(format string) int64 {
	if format == jobs.FormatJSON {
		return jobs.JSONBytesMax
	}
	return coupon.UploadBytesMax
}

func (b *Bulk) fillRowsJob(ctx context.Context, c *core.Call, file *rowsFile, put *catalog.PutJob) (err error) {
	if rejected := file.report.Refused; len(rejected) > 0 {
		return core.Fail(c, wire.KeyInvalidPayload, strings.Join(rejected, ". "))
	}
	if err := b.checkProductRoom(ctx, *c, put.Kind, put.Spool, file); err != nil {
		return err
	}
	storeQuestions(&file.params, file.report.Questions)
	put.Total = file.params.Rows
	if put.Params, err = file.params.Encode(); err != nil {
		return core.AsWire(c, err)
	}
	if put.Kind == wire.AsyncVouchersUpdate {
		return b.authorizeCardChanges(ctx, c, put)
	}
	return nil
}

// rowsFile is the analysis of a row job's file.
type rowsFile struct {
	params  jobs.ImportParams
	header  []string // before mapping
	report  *wire.ImportReport
	learned map[string]wire.ImportAnswer
	cells   *cellSurvey
	// storedBytesMax bounds the size of all rows as new products.
	storedBytesMax int64
}

func (b *Bulk) analyzeRows(ctx context.Context, c *core.Call, req *ImportRequest, name string) (*rowsFile, error) {
	k, r := rowKindOf(req.Kind), jobs.NewReport()
	f := &rowsFile{params: jobs.ImportParams{Format: req.Format}, report: r}
	f.cells = newCellSurvey(domain.ProjectOf(c, b.core.Catalog.View()).Currency)
	r.Format = req.Format
	var list *mapping.Objects
	var session *mapping.Talk
	var last []string
	var long longDescriptions
	opts := new(wire.ImportReading)
	begin := func(header []string) {
		session = mapping.NewTalk(k.list, header, req.Answers, b.savedAnswers(c))
		session.Map(req.Map)
		session.Bind(k.detect(header), nil, opts)
		list = mapping.OfObjects(&k.columns, k.needs, (&jobs.ImportParams{Reading: opts}).Meant(header))
	}
	f.params.Variants = req.Kind == wire.AsyncProductsImport
	file, err := b.Jobs.Runner.RowsWith(ctx, name, req.Kind, &f.params, func(row *jobs.Row) {
		f.storedBytesMax += storedBytesMax(row)
		if req.Format != jobs.FormatCSV {
			return
		}
		if session == nil {
			begin(row.Header)
		}
		if cells := session.Observe(row.Cells); cells != nil {
			list.Add(cells, 0)
			f.cells.add(cells, row.Numeric)
			long.add(&k, row.Header, session.Fields(), cells)
			last = append(last[:0], cells...)
		}
	})
	err = cmp.Or(err, long.err)
	var bad *spreadsheet.FileError
	switch {
	case errors.As(err, &bad):
		r.Refused = append(r.Refused, bad.Message)
		return f, nil
	case err != nil:
		return nil, core.AsWire(c, err)
	case file.Rows == 0:
		r.Refused = append(r.Refused, "The file has no rows")
		return f, nil
	}
	if session == nil {
		begin(file.Header)
	}
	f.header, r.Notes = file.Header, append(r.Notes, file.Notes...)
	r.Notes = append(r.Notes, long.notes()...)
	f.settleVariants(&k)
	detection := mapping.Detection{Settings: map[string]string{}}
	if req.Format == jobs.FormatCSV {
		list.Ask(session, opts)
		session.SkipTotal(last, opts)
		if opts.Dates != "" || opts.Meanings != nil || opts.Map != nil {
			f.params.Reading = opts
		}
		f.readHeader(c, &k, session.Fields())
	}
	if slices.Contains(session.Fields(), "birthdate") {
		detection.Settings[wire.QuestionDates] = opts.Dates
	}
	if f.params.Rows = file.Rows - session.Skipped(); f.params.Rows == 0 {
		r.Refused = append(r.Refused, "The file has no rows")
	}
	jobs.TellQuestions(session, r)
	session.Report(r, detection)
	stopAtQuestions(r)
	f.learned = session.Learned()
	return f, nil
}

// detect returns the field of each column, or "" for metadata.
func (k *rowKind) detect(header []string) (fields []string) {
	for _, column := range k.columns.Of(header) {
		if column.As == fieldnames.Ignored {
			column.Member = "ignore"
		}
		fields = append(fields, column.Member)
	}
	return fields
}

// readHeader adds the column mapping or header error to the report.
func (f *rowsFile) readHeader(c *core.Call, k *rowKind, fields []string) {
	r, header := f.report, f.params.Meant(f.header)
	metadata, secret, rejection := checkHeader(c, k, header, f.cells.filled)
	if rejection != nil {
		r.Refused = append(r.Refused, jobs.Sentence(core.AsWire(c, rejection)))
		return
	}
	r.Notes = append(r.Notes, f.cells.notes(k, header)...)
	for i, field := range fields {
		if field == "ignore" {
			metadata = slices.DeleteFunc(metadata, func(name string) bool { return name == metadataName(header[i]) })
		}
	}
	if k.persons && len(metadata) > 0 {
		r.Notes = append(r.Notes, "stored as metadata: "+strings.Join(metadata, ", ")+". This import creates no cards. To transfer points or credit, also import the file as codes")
	}
	if r.MetadataColumns = append(r.MetadataColumns, metadata...); len(secret) > 0 {
		r.Notes = append(r.Notes, "skipped, because Scrip does not store customer passwords: "+strings.Join(secret, ", "))
	}
	for i, column := range k.columns.Of(header) {
		field := column.Member
		if slices.Contains(metadata, metadataName(header[i])) && field == "" {
			field = "metadata." + metadataName(header[i])
		}
		r.Columns = append(r.Columns, wire.ImportColumn{Name: f.header[i], Field: field})
	}
}
