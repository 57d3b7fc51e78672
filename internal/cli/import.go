package cli

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type importCmd struct {
	connection
	mappingFlags
	File     string   `arg:"" help:"CSV, Excel (.xlsx) or JSON file of codes, or - for standard input."`
	Campaign string   `help:"Name or ID of the target campaign. If omitted, codes join the campaigns named in the file or are standalone."`
	DryRun   bool     `help:"Preview the column mapping and results without creating anything."`
	From     string   `help:"Source system, if it cannot be detected from the header." placeholder:"NAME"`
	Amounts  string   `help:"Amount format: major (12.50) or minor (1250)." enum:",major,minor" default:""`
	Dates    string   `help:"Date order: dmy, mdy or ymd." enum:",dmy,mdy,ymd" default:""`
	Drop     []string `help:"Import the codes without this column's data. Repeatable." placeholder:"COLUMN" sep:"none"`
	Skip     []string `help:"Skip codes that would lose this column's data. Repeatable." placeholder:"COLUMN" sep:"none"`
	Fix      []string `help:"Correct a row without editing the file: CODE:column=value, CODE:off, CODE:on, CODE:skip, CODE:free_shipping or CODE:undo. You can use 'line 7' instead of a code. Repeatable." placeholder:"CODE:WHAT" sep:"none"`
	Create   string   `help:"Create the campaign from this JSON file if it does not exist." placeholder:"FILE"`
	Again    bool     `help:"Reimport a file, for example after deleting its codes or undoing the import."`
	Rejects  string   `help:"Write rejected rows to this file. Defaults to FILE.rejects.csv." placeholder:"FILE"`

	KeepFreeShipping  bool `help:"Keep the free shipping of WooCommerce and PrestaShop codes that also have a discount, through an automatic promotion."`
	KeepSaleExclusion bool `help:"Keep the exclusion of sale items in WooCommerce codes. It covers only the sale prices that Scrip sets."`
}

// Run uploads the file and waits for the job. The idempotency key derives from the file and
// campaign, so a rerun resumes without duplicates (K4) unless --again is set.
func (c *importCmd) Run(a *app) (err error) {
	if c.Create != "" && c.Campaign == "" {
		return usage(errors.New("--create needs --campaign, the name of the campaign"))
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	file, err := c.open(os.Stdin)
	if err != nil {
		return usage(err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	create, err := c.toCreate(a, cl)
	if err != nil {
		return err
	}
	if err := c.load(); err != nil {
		return err
	}
	try := c.saving(c.dryRunner(a, cl, create, file))
	if c.DryRun {
		return c.showDryRun(a, try)
	}
	if err = a.review(try, &c.mappingFlags, c); err == nil {
		err = c.send(a, cl, create, file, try)
	}
	a.printResumeCommand(err, c.command())
	return err
}

func (c *importCmd) send(a *app, cl *client.Client, create *wire.CampaignCreate, file io.ReadSeeker, try dryRunFunc) error {
	hints := c.hints()
	key, size, err := importKey(file, c.Campaign, hints)
	if err != nil {
		return fmt.Errorf("read %s: %w", c.File, err)
	}
	if c.Again {
		key = client.NewKey()
	}
	if create != nil && create.VouchersCount.Or(0) > 0 {
		if err = c.createCampaignFirst(a, cl, create, file, hints); err != nil {
			return err
		}
		create = nil
	}
	for once := c.Again; ; once = true {
		job, err := c.upload(a, cl, create, file, size, hints, key)
		if err != nil {
			c.advise(a, try, err)
			return err
		}
		metadata := a.printImportNotes(job)
		done, err := waitForJob(a, cl, job.AsyncActionID, "importing")
		if job.Replayed && !once && failedWithoutEffect(err) { // the cause may have been fixed
			if !a.json {
				a.notef("the earlier import created nothing, so the file is being imported again")
			}
			if _, err := file.Seek(0, io.SeekStart); err != nil {
				return fmt.Errorf("read %s: %w", c.File, err)
			}
			key = client.NewKey()
			continue
		}
		if job.Replayed && !a.json {
			a.notef("use --again to reimport it")
		}
		if err != nil {
			c.advise(a, try, err)
			return err
		}
		if job.Questions != nil && !a.json {
			c.printUnanswered(a, done, *job.Questions)
		}
		return c.report(a, cl, done, metadata)
	}
}

// printUnanswered lists a finished import's open questions, and offers to undo it if it created codes.
func (c *importCmd) printUnanswered(a *app, job *wire.AsyncAction, questions []wire.ImportQuestion) {
	a.notef("The import ran with these questions unanswered:")
	a.printQuestions(questions)
	if job.Result == nil || job.Result.DoneCount == 0 {
		a.notef("It created no codes. To review its mapping, run:\n  %s --dry-run%s", c.command(), a.connectionFlags())
		return
	}
	a.notef("To undo the import and review its mapping, run:\n  scrip import undo %s%s\n  %s --dry-run%[2]s", job.ID, a.connectionFlags(), c.command())
}

// failedWithoutEffect reports whether a job failed without creating anything.
func failedWithoutEffect(err error) bool {
	failed := (*client.JobFailedError)(nil)
	return errors.As(err, &failed) && (failed.Action.Result == nil || failed.Action.Result.DoneCount == 0)
}

// open opens the input. Stdin is spooled to an unlinked file, since it is read for both the key and
// the upload.
func (c *importCmd) open(input io.Reader) (*os.File, error) {
	if c.File != "-" {
		return openRows(c.File)
	}
	c.File = "stdin" // names the rejects file
	file, err := os.CreateTemp("", "scrip-import-")
	if err != nil {
		return nil, err
	}
	_, err = io.Copy(file, input)
	if err == nil {
		_, err = file.Seek(0, io.SeekStart)
	}
	if err = errors.Join(err, os.Remove(file.Name())); err != nil {
		return nil, errors.Join(fmt.Errorf("copy standard input: %w", err), file.Close())
	}
	return file, nil
}

// importKey derives an idempotency key from the file, hints and campaign, then rewinds the file.
func importKey(file io.ReadSeeker, campaign string, hints wire.ImportHints) (key string, size int64, err error) {
	h := sha256.New()
	_, _ = io.WriteString(h, campaign+"\x00") // cannot fail
	if encoded, err := json.Marshal(hints); err == nil && string(encoded) != "{}" {
		_, _ = h.Write(encoded)
	}
	if size, err = io.Copy(h, file); err != nil {
		return "", 0, err
	}
	_, err = file.Seek(0, io.SeekStart)
	return "import-" + hex.EncodeToString(h.Sum(nil)), size, err
}

// toCreate loads the --create definition. It returns nil if the flag is unset, or the file is
// missing but the campaign exists.
func (c *importCmd) toCreate(a *app, cl *client.Client) (*wire.CampaignCreate, error) {
	if c.Create == "" {
		return nil, nil
	}
	req, err := readCampaignFile("--create", c.Campaign, c.Create)
	if errors.Is(err, os.ErrNotExist) {
		if _, missing := cl.Campaign(a.ctx, c.Campaign); missing == nil {
			return nil, nil
		}
	}
	return req, err
}

// readCampaignFile loads a campaign definition. A non-empty name overrides the file's.
func readCampaignFile(flag, name, path string) (*wire.CampaignCreate, error) {
	text, err := server.ReadBounded(path, configBytesMax)
	if err != nil {
		return nil, usage(fmt.Errorf("%s: %w", flag, err))
	}
	req := new(wire.CampaignCreate)
	if err := wire.Decode(text, req); err != nil {
		return nil, usage(fmt.Errorf("%s %s: %w", flag, path, err))
	}
	if name != "" {
		req.Name = name
	}
	return req, nil
}

// ensureCampaign creates the campaign that a file describes, under this name,
// unless it exists.
func ensureCampaign(a *app, cl *client.Client, name, path string) error {
	_, err := cl.Campaign(a.ctx, name)
	if !client.IsNotFound(err) {
		return err
	}
	req, err := readCampaignFile("--create", name, path)
	if err != nil {
		return err
	}
	return createCampaign(a, cl, req)
}

func createCampaign(a *app, cl *client.Client, req *wire.CampaignCreate) error {
	created, err := cl.CreateCampaign(a.ctx, req)
	if err == nil {
		a.notef("created the campaign %s (%s)", created.Name, created.ID)
	}
	return err
}

// createCampaignFirst dry-runs the file, then creates a campaign that also generates codes. The import treats
// it as existing.
func (c *importCmd) createCampaignFirst(a *app, cl *client.Client, create *wire.CampaignCreate, file io.ReadSeeker, hints wire.ImportHints) error {
	plain := *create
	plain.VouchersCount = wire.Opt[int64]{}
	c.Campaign = create.Name
	tried, err := cl.TryImportInto(a.ctx, &plain, file, hints)
	if err == nil && len(tried.Refused) > 0 {
		a.notef("%s", strings.Join(tried.Refused, "\n"))
		err = errRejectedFile
	}
	if err == nil {
		_, err = file.Seek(0, io.SeekStart)
	}
	if err != nil {
		return err
	}
	if _, err = cl.Campaign(a.ctx, create.Name); client.IsNotFound(err) {
		err = createCampaign(a, cl, create)
	}
	return err
}

func (c *importCmd) upload(a *app, cl *client.Client, create *wire.CampaignCreate, file io.ReadSeeker, size int64, hints wire.ImportHints, key string) (*wire.Accepted, error) {
	drawn := a.bars()
	bar := drawn.bytes("uploading", size)
	defer func() { bar.end(); drawn.done() }()
	from := &progressReader{file: file, bar: bar}
	if create != nil {
		return cl.ImportInto(a.ctx, create, from, hints, client.Key(key), client.FileName(filepath.Base(c.File)))
	}
	return cl.ImportFile(a.ctx, c.Campaign, from, hints, client.Key(key), client.FileName(filepath.Base(c.File)))
}

// waitForJob waits for a job with a progress bar. The job continues if the wait is abandoned.
func waitForJob(a *app, cl *client.Client, id, operation string) (*wire.AsyncAction, error) {
	drawn := a.bars()
	bar := drawn.percent(operation)
	waits := ""
	ctx, cancel := a.waitContext()
	defer cancel()
	done, err := cl.Wait(ctx, id, func(job *wire.AsyncAction) {
		bar.set(job.Progress)
		if job.WaitsFor != waits && job.WaitsFor != "" {
			fmt.Fprintln(a.err, "the job is paused and will resume automatically:", job.WaitsFor)
		}
		waits = job.WaitsFor
	})
	bar.end()
	drawn.done()
	return done, wrapWaitError(ctx, "job", id, err)
}

// waitContext returns the context for long waits. Only an explicit --timeout flag limits it; from the
// environment or a file, the timeout is per request.
func (a *app) waitContext() (context.Context, context.CancelFunc) {
	if a.parsed != nil && onCommandLine(a.parsed, "timeout") {
		for _, flag := range a.parsed.Selected().Flags {
			if limit, ok := flag.Target.Interface().(time.Duration); ok && flag.Name == "timeout" && limit > 0 {
				return context.WithTimeout(a.ctx, limit)
			}
		}
	}
	return context.WithCancel(a.ctx)
}

// wrapWaitError notes in err that the work continues on the server, if ctx is done.
func wrapWaitError(ctx context.Context, operation, id string, err error) error {
	if err == nil || ctx.Err() == nil {
		return err
	}
	return fmt.Errorf("stopped waiting; the %s %s continues on the server: %w", operation, id, ctx.Err())
}

type importReport struct {
	Job       string `json:"async_action_id"`
	Requested int64  `json:"requested"`
	Created   int64  `json:"created"`
	Rejected  int64  `json:"rejected"`
	// LeftOut counts rejected rows that were skipped on purpose or are totals. There counts
	// existing codes, when those are not failures.
	LeftOut int64  `json:"left_out,omitempty"`
	There   int64  `json:"there_already,omitempty"`
	Rejects string `json:"rejects,omitempty"`
	// Metadata are the columns that were kept as metadata.
	Metadata []string `json:"metadata_columns,omitempty"`
	// Questions lists unanswered questions.
	Questions *[]wire.ImportQuestion `json:"questions,omitempty"`
}

func (c *importCmd) report(a *app, cl *client.Client, job *wire.AsyncAction, metadata []string) error {
	r := importReport{Job: job.ID, Metadata: metadata, Questions: job.Questions}
	if job.Result != nil {
		r.Created, r.Rejected = job.Result.DoneCount, job.Result.FailedCount
		r.Requested = job.Result.Requested.Or(r.Created + r.Rejected)
	}
	var writeErr error
	if r.Rejected > 0 {
		r.Rejects = c.Rejects
		if r.Rejects == "" {
			r.Rejects = c.File + ".rejects.csv"
		}
		// scripts written for early releases expect duplicates to fail
		quietDuplicates := a.interactive() || c.flags() != "" || c.Fix != nil
		var by map[string]int64
		if by, writeErr = saveRejects(a, cl, job.ID, r.Rejects, quietDuplicates); writeErr != nil {
			r.Rejects, writeErr = "", fmt.Errorf("%w; rerun the command with --rejects FILE to save them; nothing is imported twice", writeErr)
		}
		if r.LeftOut = by[wire.ReasonLeftOut]; quietDuplicates {
			r.There = by[wire.KeyDuplicateFound]
		}
		if quietDuplicates && r.Rejected > r.LeftOut+r.There && !a.json {
			a.notef("To import the rejected rows, rerun the command with --fix; --dry-run shows how. Other codes are not affected.")
		}
	}
	err := a.show(r, func(t *table) {
		t.field("Created", r.Created)
		t.field("Rejected", r.Rejected-r.LeftOut-r.There)
		if r.There > 0 {
			t.field("Existing", r.There)
		}
		if r.LeftOut > 0 {
			t.field("Skipped", r.LeftOut)
		}
		t.field("Rejects file", r.Rejects)
		t.field("Job", r.Job)
	})
	if err = errors.Join(err, writeErr); err == nil && r.Rejected > r.LeftOut+r.There {
		return errPartialFailure
	}
	return err
}
