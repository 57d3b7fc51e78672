package bulk

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/importer/headers"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// ImportRows durably spools a file and starts a job that creates or updates one object per row.
func (e *Bulk) ImportRows(ctx context.Context, c core.Call, kind string, format ImportFormat, body io.Reader) (*wire.Accepted, error) {
	return e.importRows(ctx, c, &ImportRequest{Kind: kind, Format: format}, body)
}

func (e *Bulk) importRows(ctx context.Context, c core.Call, req *ImportRequest, body io.Reader) (*wire.Accepted, error) {
	if err := e.offers.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if err := e.core.MayChange(&c); err != nil {
		return nil, err
	}
	limit := rowsBytesMax(req.Format)
	name, digest, size, err := e.Jobs.Runner.Spool(ctx, body, limit)
	if err != nil {
		return nil, spoolError(&c, err, req.Format, limit)
	}
	put := &catalog.PutJob{Project: c.Caller.Project, NewJob: catalog.NewJob{Kind: req.Kind, Spool: name, Digest: digest}}
	file, refusal := e.studyRows(ctx, &c, req, name)
	if refusal == nil {
		refusal = e.fillRowsJob(ctx, &c, file, put)
	}
	said := importSaid{Format: req.Format, Digest: digest, Size: size, Read: wire.ImportHints{Answers: req.Answers, Map: req.Map}}
	reply, err := e.putJob(ctx, &c, refusal, said, nil, put)
	e.discardUnused(name, &reply, err)
	if err != nil {
		return nil, err
	}
	e.Jobs.wake()
	accepted := &wire.Accepted{AsyncActionID: reply.ID}
	if refusal == nil {
		if !reply.Replayed {
			file.report.Notes = append(file.report.Notes, e.remember(ctx, &c, file.learned)...)
		}
		tell(accepted, file.report)
	}
	return accepted, nil
}

func rowsBytesMax(format ImportFormat) int64 {
	if format == FormatJSON {
		return jobs.JSONBytesMax
	}
	return coupon.UploadBytesMax
}

func (e *Bulk) fillRowsJob(ctx context.Context, c *core.Call, file *rowsFile, put *catalog.PutJob) (err error) {
	if refused := file.report.Refused; len(refused) > 0 {
		return core.Fail(c, wire.KeyInvalidPayload, strings.Join(refused, ". "))
	}
	if err := e.withQuestions(ctx, c, &file.params, file.report.Questions); err != nil {
		return err
	}
	put.Total = file.params.Rows
	if put.Params, err = file.params.Encode(); err != nil {
		return core.AsWire(c, err)
	}
	if put.Kind == wire.AsyncVouchersUpdate {
		return e.mayChangeCards(ctx, c, put)
	}
	return nil
}

// rowsFile is the analysis of a row job's file.
type rowsFile struct {
	params  jobs.ImportParams
	header  []string // before mapping
	report  *wire.ImportReport
	learned map[string]wire.ImportAnswer
}

func (e *Bulk) studyRows(ctx context.Context, c *core.Call, req *ImportRequest, name string) (*rowsFile, error) {
	k, r := rowKindOf(req.Kind), jobs.NewReport()
	f := &rowsFile{params: jobs.ImportParams{Format: req.Format}, report: r}
	r.Format = req.Format
	var list *mapping.Objects
	var talk *mapping.Talk
	var last []string
	how := new(wire.ImportReading)
	begin := func(header []string) {
		talk = mapping.NewTalk(k.list, header, req.Answers, e.memory(c))
		talk.Map(req.Map)
		talk.Bind(k.detect(header), nil, how)
		list = mapping.OfObjects(&k.columns, k.needs, (&jobs.ImportParams{Reading: how}).Meant(header))
	}
	file, err := e.Jobs.Runner.Rows(ctx, name, req.Kind, req.Format, func(row *jobs.Row) {
		if req.Format != FormatCSV {
			return
		}
		if talk == nil {
			begin(row.Header)
		}
		if cells := talk.Observe(row.Cells); cells != nil {
			list.Add(cells, 0)
			last = append(last[:0], cells...)
		}
	})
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
	if talk == nil {
		begin(file.Header)
	}
	f.header, r.Notes = file.Header, append(r.Notes, file.Notes...)
	detection := mapping.Detection{Settings: map[string]string{}}
	if req.Format == FormatCSV {
		list.Ask(talk, how)
		if e.core.CatLog.Status().ActiveVersion >= catalog.Format4 {
			talk.SkipTotal(last, how)
		}
		if how.Dates != "" || how.Meanings != nil || how.Map != nil {
			f.params.Reading = how
		}
		f.readHeader(c, &k, talk.Fields())
	}
	if slices.Contains(talk.Fields(), "birthdate") {
		detection.Settings[wire.QuestionDates] = how.Dates
	}
	if f.params.Rows = file.Rows - talk.Skipped(); f.params.Rows == 0 {
		r.Refused = append(r.Refused, "The file has no rows")
	}
	jobs.TellQuestions(talk, r)
	talk.Report(r, detection)
	e.stopAtQuestions(c, r)
	f.learned = talk.Learned()
	return f, nil
}

// detect returns the field of each column, or "" for metadata.
func (k *rowKind) detect(header []string) (fields []string) {
	for _, column := range k.columns.Of(header) {
		if column.As == headers.Nothing {
			column.Member = "ignore"
		}
		fields = append(fields, column.Member)
	}
	return fields
}

// readHeader adds the column mapping or header error to the report.
func (f *rowsFile) readHeader(c *core.Call, k *rowKind, fields []string) {
	r, header := f.report, f.params.Meant(f.header)
	metadata, secret, refusal := checkHeader(c, k, header)
	if refusal != nil {
		r.Refused = append(r.Refused, jobs.Sentence(core.AsWire(c, refusal)))
		return
	}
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
