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

// JobFailedError is a job that ended without doing its work. Action.Result counts
// what it did before the end: that stays done.
type JobFailedError struct{ Action *wire.AsyncAction }

// Error gives the job's own message.
func (e *JobFailedError) Error() string {
	message := "no reason given"
	if r := e.Action.Result; r != nil && r.Message != "" {
		message = r.Message
	}
	return fmt.Sprintf("job %s failed: %s", e.Action.ID, message)
}

// AsyncAction reads a job.
func (c *Client) AsyncAction(ctx context.Context, id string) (*wire.AsyncAction, error) {
	return get[wire.AsyncAction](ctx, c, reading("async-actions", id))
}

// UndoJob deletes the codes that an import or a generation made, by a job of its own. Those that
// somebody has used stay, and are its failed rows. Options: Key.
func (c *Client) UndoJob(ctx context.Context, id string, opts ...Option) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, changing(http.MethodPost, opts, "async-actions", id, "undo"), nil)
}

// CancelJob ends a job before it has done all. What it has done stays done, and its list of rejects
// has the rest. Wait returns when it is over. Options: Key.
func (c *Client) CancelJob(ctx context.Context, id string, opts ...Option) (*wire.AsyncAction, error) {
	return send[wire.AsyncAction](ctx, c, changing(http.MethodPost, opts, "async-actions", id, "cancel"), nil)
}

// AsyncActions lists jobs.
func (c *Client) AsyncActions(ctx context.Context, p Page) (*wire.List[wire.AsyncAction], error) {
	return get[wire.List[wire.AsyncAction]](ctx, c, reading("async-actions").ask(p.values()))
}

// Wait returns a job when it is over, and calls seen, which may be nil, with each
// state that it looks at. A job that failed is a *JobFailedError beside the
// action. Rows that could not be done are in Result and are no error. It waits as
// long as ctx allows, through restarts of the server: the job goes on by itself.
func (c *Client) Wait(ctx context.Context, id string, seen func(*wire.AsyncAction)) (*wire.AsyncAction, error) {
	for pause := jobPollMin; ; pause = longer(pause) {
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
		if err := sleep(ctx, pause); err != nil {
			return nil, fmt.Errorf("wait for job %s: %w", id, err)
		}
	}
}

// ImportCSV uploads a CSV file of codes and returns the job that creates them,
// once the file is on the server's disk. An empty campaign creates standalone
// vouchers. The file is streamed. When it is an io.Seeker it is tried again after
// a failure, from where it stood; otherwise the call has one attempt. The same
// Key for the same file and campaign continues the same job. Options: Key.
func (c *Client) ImportCSV(ctx context.Context, campaign string, file io.Reader, opts ...Option) (*wire.Accepted, error) {
	q := changing(http.MethodPost, opts, importPath(campaign, "importCSV")...)
	q.upload, q.transfer = newUpload("codes.csv", file), true
	return get[wire.Accepted](ctx, c, q)
}

// ImportFile is ImportCSV for a file of any kind that the server reads, also a workbook or a list in
// JSON, and says of it what the file does not tell. With an empty campaign the codes go to the campaigns
// that the file names, which are made where they are missing. Options: Key.
func (c *Client) ImportFile(ctx context.Context, campaign string, file io.Reader, how wire.ImportHints, opts ...Option) (*wire.Accepted, error) {
	return get[wire.Accepted](ctx, c, importCall(campaign, file, how, opts))
}

// FileName says what the file of ImportFile or ImportInto is called. The list of jobs shows it.
func FileName(name string) Option { return func(q *call) { q.fileName = name } }

// TryImport says how the server understands a file and what would come of it. It creates nothing.
func (c *Client) TryImport(ctx context.Context, campaign string, file io.Reader, how wire.ImportHints) (*wire.ImportReport, error) {
	q := importCall(campaign, file, how, nil)
	q.query.Set("dry", "true")
	return get[wire.ImportReport](ctx, c, q)
}

// ImportInto is ImportFile for a campaign that is made with the first code, unless there is one of its
// name. Options: Key.
func (c *Client) ImportInto(ctx context.Context, create *wire.CampaignCreate, file io.Reader, how wire.ImportHints, opts ...Option) (*wire.Accepted, error) {
	q := importCall("", file, how, opts)
	if err := q.upload.into(create); err != nil {
		return nil, err
	}
	return get[wire.Accepted](ctx, c, q)
}

// TryImportInto is TryImport for ImportInto.
func (c *Client) TryImportInto(ctx context.Context, create *wire.CampaignCreate, file io.Reader, how wire.ImportHints) (*wire.ImportReport, error) {
	q := importCall("", file, how, nil)
	if err := q.upload.into(create); err != nil {
		return nil, err
	}
	q.query.Set("dry", "true")
	return get[wire.ImportReport](ctx, c, q)
}

func (u *upload) into(create *wire.CampaignCreate) (err error) {
	u.before, err = json.Marshal(create)
	return err
}

func importCall(campaign string, file io.Reader, how wire.ImportHints, opts []Option) *call {
	q := changing(http.MethodPost, opts, importPath(campaign, "importCSV")...)
	q.upload, q.transfer, q.query = newUpload(cmp.Or(q.fileName, "codes.csv"), file), true, url.Values{}
	for _, entry := range how.Map {
		q.query.Add("map", entry)
	}
	for _, fix := range how.Fix {
		q.query.Add("fix", fix)
	}
	for name, value := range map[string]string{"from": how.From, "answers": how.Answers, "amounts": how.Amounts, "dates": how.Dates, "drop": strings.Join(how.Drop, ","), "skip": strings.Join(how.Skip, ",")} {
		if value != "" {
			q.query.Set(name, value)
		}
	}
	return q
}

// ImportVouchers creates vouchers from a list in memory, by a job. An empty
// campaign creates standalone vouchers. Options: Key.
func (c *Client) ImportVouchers(ctx context.Context, campaign string, vouchers []wire.VoucherImport, opts ...Option) (*wire.Accepted, error) {
	q := changing(http.MethodPost, opts, importPath(campaign, "import")...)
	return send[wire.Accepted](ctx, c, q, vouchers)
}

func importPath(campaign, form string) []string {
	if campaign == "" {
		return []string{"vouchers", form}
	}
	return []string{"campaigns", campaign, form}
}

// ExportCSV writes all codes of a campaign, or with "" of the project, to w as they come, in the columns that
// ImportCSV reads. It has one attempt, because w may have been written to. A nil
// error means that w has the whole list.
func (c *Client) ExportCSV(ctx context.Context, campaign string, w io.Writer) error {
	if campaign == "" {
		return c.download(ctx, w, "codes.csv")
	}
	return c.download(ctx, w, "campaigns", campaign, "codes.csv")
}

// RejectsCSV writes every row that a job did not carry out to w as they come: row,
// code, reason (an error key) and details. It has one attempt, like ExportCSV.
func (c *Client) RejectsCSV(ctx context.Context, job string, w io.Writer) error {
	return c.download(ctx, w, "async-actions", job, "rejects.csv")
}

func (c *Client) download(ctx context.Context, w io.Writer, path ...string) error {
	return c.receive(ctx, reading(path...), w)
}

func (c *Client) receive(ctx context.Context, q *call, w io.Writer) error {
	q.transfer = true
	if failed := c.try(ctx, q, w); failed != nil {
		failed.Attempts = 1
		return failed
	}
	return nil
}
