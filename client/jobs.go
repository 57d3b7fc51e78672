package client

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// JobFailedError reports a failed job. Action.Result counts its completed work, which is not rolled
// back.
type JobFailedError struct{ Action *wire.AsyncAction }

// Error returns the job's failure message.
func (e *JobFailedError) Error() string {
	message := "no reason given"
	if r := e.Action.Result; r != nil && r.Message != "" {
		message = r.Message
	}
	return fmt.Sprintf("job %s failed: %s", e.Action.ID, message)
}

// AsyncAction reads a job.
func (c *Client) AsyncAction(ctx context.Context, id string) (*wire.AsyncAction, error) {
	return get[wire.AsyncAction](ctx, c, readCall("async-actions", id))
}

// UndoJob starts a job that deletes imported or generated codes. Used codes are kept and reported
// as failed rows. Options: Key.
func (c *Client) UndoJob(ctx context.Context, id string, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodPost, opts, "async-actions", id, "undo"), nil)
}

// CancelJob stops a job asynchronously; see Wait. Completed work remains, and unprocessed rows
// become rejects. Options: Key.
func (c *Client) CancelJob(ctx context.Context, id string, opts ...Option) (*wire.AsyncAction, error) {
	return send[wire.AsyncAction](ctx, c, writeCall(http.MethodPost, opts, "async-actions", id, "cancel"), nil)
}

// AsyncActions lists jobs.
func (c *Client) AsyncActions(ctx context.Context, p Page) (*wire.List[wire.AsyncAction], error) {
	return get[wire.List[wire.AsyncAction]](ctx, c, readCall("async-actions").withQuery(p.values()))
}

// Wait polls until a job finishes or ctx is done, tolerating server restarts. If seen is non-nil,
// it receives each polled state. A failed job is returned with a *JobFailedError. Rejected rows
// appear in Result and are not an error.
func (c *Client) Wait(ctx context.Context, id string, seen func(*wire.AsyncAction)) (*wire.AsyncAction, error) {
	intervals := pollIntervals(jobPollMax)
	for {
		action, err := c.AsyncAction(ctx, id)
		if err != nil && (!IsUnavailable(err) || ctx.Err() != nil) {
			return nil, err
		}
		if err == nil {
			if seen != nil {
				seen(action)
			}
			switch action.Status {
			case wire.AsyncDone:
				return action, nil
			case wire.AsyncFailed:
				return action, &JobFailedError{action}
			}
		}
		if err := sleep(ctx, intervals.NextBackOff()); err != nil {
			return nil, fmt.Errorf("wait for job %s: %w", id, err)
		}
	}
}

// ImportCSV streams a CSV file of codes and returns the import job once the file is durable. An
// empty campaign creates standalone vouchers. It retries only if file is an io.Seeker, from its
// initial offset. The same Key, file and campaign resume the same job. Options: Key.
func (c *Client) ImportCSV(ctx context.Context, campaign string, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	q := writeCall(http.MethodPost, opts, importPath(campaign, "importCSV")...)
	q.upload, q.transfer = newUpload("codes.csv", file), true
	return get[wire.Accepted](ctx, c, q)
}

// ImportFile is ImportCSV with hints, for any supported format, including workbooks and JSON. If
// campaign is empty, codes join the campaigns named in the file, which are created as needed.
// Options: Key.
func (c *Client) ImportFile(ctx context.Context, campaign string, file io.Reader, hints wire.ImportHints, opts ...Option) (*wire.Accepted, error) {
	return get[wire.Accepted](ctx, c, importCall(campaign, file, hints, opts))
}

// FileName sets the file name shown in the job list for ImportFile or ImportInto.
func FileName(name string) Option { return func(q *call) { q.fileName = name } }

// TryImport is a dry run of ImportFile that reports how the server interprets the file.
func (c *Client) TryImport(ctx context.Context, campaign string, file io.Reader, hints wire.ImportHints) (*wire.ImportReport, error) {
	q := importCall(campaign, file, hints, nil)
	q.query.Set("dry", "true")
	return get[wire.ImportReport](ctx, c, q)
}

// ImportInto is like ImportFile, but creates the campaign with the first code unless its name
// exists. Options: Key.
func (c *Client) ImportInto(ctx context.Context, create *wire.CampaignCreate, file io.Reader, hints wire.ImportHints, opts ...Option) (*wire.Accepted, error) {
	q := importCall("", file, hints, opts)
	if err := q.upload.setCampaign(create); err != nil {
		return nil, err
	}
	return get[wire.Accepted](ctx, c, q)
}

// TryImportInto is TryImport for ImportInto.
func (c *Client) TryImportInto(ctx context.Context, create *wire.CampaignCreate, file io.Reader, hints wire.ImportHints) (*wire.ImportReport, error) {
	q := importCall("", file, hints, nil)
	if err := q.upload.setCampaign(create); err != nil {
		return nil, err
	}
	q.query.Set("dry", "true")
	return get[wire.ImportReport](ctx, c, q)
}

func (u *upload) setCampaign(create *wire.CampaignCreate) (err error) {
	u.campaignPart, err = json.Marshal(create)
	return err
}

func importCall(campaign string, file io.Reader, hints wire.ImportHints, opts []Option) *call {
	q := writeCall(http.MethodPost, opts, importPath(campaign, "importCSV")...)
	q.upload, q.transfer, q.query = newUpload(cmp.Or(q.fileName, "codes.csv"), file), true, url.Values{}
	for _, entry := range hints.Map {
		q.query.Add("map", entry)
	}
	for _, fix := range hints.Fix {
		q.query.Add("fix", fix)
	}
	if hints.KeepSaleExclusion {
		q.query.Set("keep_sale_exclusion", "true")
	}
	if hints.KeepFreeShipping {
		q.query.Set("keep_free_shipping", "true")
	}
	for name, value := range map[string]string{"from": hints.From, "answers": hints.Answers, "amounts": hints.Amounts, "dates": hints.Dates, "drop": strings.Join(hints.Drop, ","), "skip": strings.Join(hints.Skip, ",")} {
		if value != "" {
			q.query.Set(name, value)
		}
	}
	return q
}

// ImportVouchers starts a job that creates the given vouchers. An empty campaign makes them
// standalone. Options: Key.
func (c *Client) ImportVouchers(ctx context.Context, campaign string, vouchers []wire.VoucherImport, opts ...Option) (*wire.Accepted, error) {
	q := writeCall(http.MethodPost, opts, importPath(campaign, "import")...)
	return send[wire.Accepted](ctx, c, q, vouchers)
}

func importPath(campaign, form string) []string {
	if campaign == "" {
		return []string{"vouchers", form}
	}
	return []string{"campaigns", campaign, form}
}

// ExportCSV streams a campaign's codes, or the project's if campaign is "", in the format of
// ImportCSV. It does not retry, because w may hold partial data. A nil error means that the export
// is complete.
func (c *Client) ExportCSV(ctx context.Context, campaign string, w io.Writer) error {
	if campaign == "" {
		return c.download(ctx, w, "codes.csv")
	}
	return c.download(ctx, w, "campaigns", campaign, "codes.csv")
}

// RejectsCSV streams a job's rejected rows: row, code, reason (an error key) and details. It does
// not retry.
func (c *Client) RejectsCSV(ctx context.Context, job string, w io.Writer) error {
	return c.download(ctx, w, "async-actions", job, "rejects.csv")
}

// DeletedCSV streams the codes that a bulk deletion deleted. It does not retry.
func (c *Client) DeletedCSV(ctx context.Context, job string, w io.Writer) error {
	return c.download(ctx, w, "async-actions", job, "deleted.csv")
}

func (c *Client) download(ctx context.Context, w io.Writer, path ...string) error {
	return c.receive(ctx, readCall(path...), w)
}

func (c *Client) receive(ctx context.Context, q *call, w io.Writer) error {
	q.transfer = true
	if failed := c.try(ctx, q, w); failed != nil {
		failed.Attempts = 1
		return failed
	}
	return nil
}
