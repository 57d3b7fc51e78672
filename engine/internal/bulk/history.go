package bulk

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/extsort"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// ImportHistory starts a job that imports historical orders or redemptions from another system. It
// uses only the Dates and Answers hints.
func (b *Bulk) ImportHistory(ctx context.Context, c core.Call, opts wire.ImportHints, body io.Reader) (*wire.Accepted, error) {
	if err := b.authorizeHistoryImport(ctx, &c); err != nil {
		return nil, err
	}
	put, read, learned, err := b.spoolHistory(ctx, &c, opts, body)
	if err != nil {
		return nil, err
	}
	reply, err := b.putJob(ctx, &c, nil, importFingerprint{Format: jobs.FormatLines, Digest: put.Digest}, nil, put)
	b.discardUnused(put.Spool, &reply, err)
	if err != nil {
		return nil, err
	}
	b.Jobs.wake()
	accepted := &wire.Accepted{AsyncActionID: reply.ID, Replayed: reply.Replayed}
	if !reply.Replayed {
		read.Notes = append(read.Notes, b.saveAnswers(ctx, &c, learned)...)
	}
	copyReport(accepted, read)
	return accepted, nil
}

// TryHistory is a dry run of ImportHistory.
func (b *Bulk) TryHistory(ctx context.Context, c core.Call, opts wire.ImportHints, body io.Reader) (*wire.ImportReport, error) {
	if err := b.authorizeHistoryImport(ctx, &c); err != nil {
		return nil, err
	}
	put, report, _, err := b.spoolHistory(ctx, &c, opts, body)
	var rejected *wire.Error
	switch {
	case errors.As(err, &rejected) && rejected.Key == wire.KeyInvalidPayload:
		report.Refused = []string{jobs.Sentence(rejected)}
		return report, nil
	case err != nil:
		return nil, err
	}
	defer b.Jobs.Runner.Discard(put.Spool)
	return b.dryRunEach(ctx, c, put.Spool, put.Kind, &jobs.ImportParams{Format: jobs.FormatLines}, report)
}

// authorizeHistoryImport checks permissions up front, because the job runs as the system. The balances
// scope is needed since rolling back an imported card payment credits the card.
func (b *Bulk) authorizeHistoryImport(ctx context.Context, c *core.Call) error {
	if err := b.domain.MayEdit(ctx, c); err != nil {
		return err
	}
	if !domain.CanGrantValue(c) || !c.Caller.May(staff.Redemptions, staff.Change) {
		return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot import order history: the scopes "+staff.Redemptions.String()+" and "+staff.Balances.String()+" are required")
	}
	return b.core.CheckWritable(c)
}

// spoolHistory parses an upload and spools its orders. The report is valid even on error; learned
// holds the answers to save.
func (b *Bulk) spoolHistory(ctx context.Context, c *core.Call, opts wire.ImportHints, body io.Reader) (put *catalog.PutJob, report *wire.ImportReport, learned map[string]wire.ImportAnswer, err error) {
	r, report, p := b.Jobs.Runner, jobs.NewReport(), domain.ProjectOf(c, b.core.Catalog.View())
	report.Format = jobs.FormatCSV
	upload, _, _, err := r.Spool(ctx, body, coupon.UploadBytesMax)
	if err != nil {
		return nil, report, nil, spoolError(c, err, jobs.FormatCSV, coupon.UploadBytesMax)
	}
	defer r.Discard(upload)
	put = &catalog.PutJob{Project: p.Ordinal, NewJob: catalog.NewJob{Kind: wire.AsyncHistoryImport}}
	err = r.ReadTable(ctx, upload, spreadsheet.Options{IsHeader: orders.IsHeader}, func(open func() (*spreadsheet.Table, error)) error {
		options := orders.Options{Currency: p.Currency, Zone: b.domain.ZoneOf(p, new(catalog.Campaign))}
		options.Sort = extsort.Config{CreateFile: b.createSortFile, Step: ctx.Err}
		file, saved, err := openOrders(open, options, opts, b.savedAnswers(c), report)
		learned = saved
		stopAtQuestions(report)
		if len(report.Refused) > 0 {
			return &spreadsheet.FileError{Message: strings.Join(report.Refused, ". ")}
		}
		if err == nil {
			err = b.spoolOrders(ctx, file, &put.NewJob)
			report.Columns, report.Notes = file.Columns(), append(report.Notes, file.Notes()...)
		}
		return err
	})
	if err == nil {
		put.Params, err = (&jobs.ImportParams{Format: jobs.FormatLines, Rows: put.Total}).Encode()
	}
	if err == nil {
		return put, report, learned, nil
	}
	r.Discard(put.Spool)
	if bad := (*spreadsheet.FileError)(nil); errors.As(err, &bad) {
		return nil, report, nil, core.Fail(c, wire.KeyInvalidPayload, bad.Message)
	}
	return nil, report, nil, spoolError(c, err, jobs.FormatCSV, coupon.UploadBytesMax)
}

// createSortFile names the file like an incomplete upload, which startup removes after a crash.
func (b *Bulk) createSortFile() (extsort.File, error) {
	name := fmt.Sprintf("upload-%016x%016x.part", rand.Uint64(), rand.Uint64())
	path := b.core.FS.PathJoin(b.node.Settings.Dir, node.SpoolDir, name)

	return extsort.CreateFile(b.core.FS, path, b.node.Disk.Space)
}

// spoolOrders spools the orders as JSON Lines.
func (b *Bulk) spoolOrders(ctx context.Context, file *orders.File, job *catalog.NewJob) (err error) {
	in, out := io.Pipe()
	written := make(chan int64)
	go func() {
		count, buffer := int64(0), bufio.NewWriter(out)
		lines := json.NewEncoder(buffer)
		err := file.Each(func(o *orders.Order) error { count++; return lines.Encode(o) })
		if err == nil && count == 0 {
			err = &spreadsheet.FileError{Message: "The file has no orders"}
		}
		out.CloseWithError(errors.Join(err, buffer.Flush()))
		written <- count
	}()
	job.Spool, job.Digest, _, err = b.Jobs.Runner.Spool(ctx, in, coupon.UploadBytesMax)
	in.CloseWithError(err) // unblock the writer
	job.Total = <-written
	return err
}
