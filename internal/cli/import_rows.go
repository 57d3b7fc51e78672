package cli

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// listFlags holds the flags of customer and product imports.
type listFlags struct {
	connection
	DryRun bool `help:"Preview the column mapping and results without changing anything."`
	mappingFlags
}

// run imports or dry-runs customers, products or SKUs. verb is the command without its file.
func (c *listFlags) run(a *app, list, verb, path string) (err error) {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	file, err := openRows(path)
	if err != nil {
		return usage(err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	hints := func() wire.ImportHints { return wire.ImportHints{Answers: c.Answers, Map: c.Map} }
	try := dryRunFunc(func() (*wire.ImportReport, error) { return cl.TryListWith(a.ctx, list, file, hints()) }).from(file)
	return c.importRows(a, cl, try, verb+" "+quoted(path), path, func() (*wire.Accepted, error) { return cl.ImportListWith(a.ctx, list, file, hints()) })
}

// importRows previews the file at path, or reviews it, sends it and follows its job.
func (c *listFlags) importRows(a *app, cl *client.Client, try dryRunFunc, command, path string, send func() (*wire.Accepted, error)) error {
	if err := c.load(); err != nil {
		return err
	}
	try = c.saving(try)
	if c.DryRun {
		return dryRunRows(a, try, command+" --dry-run"+c.flags(), &c.mappingFlags)
	}
	if err := a.review(try, &c.mappingFlags, nil); err != nil {
		a.printResumeCommand(err, command+c.flags())
		return err
	}
	job, err := send()
	if isRejectedFile(err) && !a.json {
		if r, also := try(); also == nil { // err is reported in any case
			a.printUnresolved(r, command+c.flags(), &c.mappingFlags)
		}
	}
	if err != nil {
		return err
	}
	if a.printImportNotes(job); job.Questions != nil && !a.json {
		a.notef("The rows are imported with these questions unanswered:")
		a.printQuestions(*job.Questions)
	}
	return followRows(a, cl, job, path)
}

// followRows waits for an import job and prints its result.
func followRows(a *app, cl *client.Client, job *wire.Accepted, path string) error {
	done, err := waitForJob(a, cl, job.AsyncActionID, "importing")
	if err != nil {
		return err
	}
	rejects, writeErr := "", error(nil)
	var by map[string]int64
	if done.Result.FailedCount > 0 {
		rejects = path + ".rejects.csv"
		if by, writeErr = saveRejects(a, cl, done.ID, rejects, false); writeErr != nil {
			rejects = ""
		}
	}
	show := func(t *table) {
		var partial int64
		if done.Type == wire.AsyncHistoryImport {
			partial = by[wire.KeyNotFound]
		}
		t.field("Done", done.Result.DoneCount+partial)
		if partial > 0 {
			t.field("With unknown codes", partial)
		}
		t.field("Failed", done.Result.FailedCount-partial)
		t.field("Rejects file", rejects)
	}
	if err := errors.Join(a.show(done, show), writeErr); err != nil {
		return err
	}
	if done.Result.FailedCount > 0 {
		return errPartialFailure
	}
	return nil
}

// dryRunRows prints a dry run.
func dryRunRows(a *app, try dryRunFunc, command string, m *mappingFlags) error {
	r, err := try()
	if err != nil {
		return err
	}
	defer a.printUnresolved(r, command, m)
	return showDryRunReport(a, r, func(t *table) {
		t.field("Changes", importedRows(r))
		t.field("Rejected", r.Rows-importedRows(r))
		for _, object := range r.Objects {
			if r.Preview == nil {
				t.row("as", string(object))
			}
		}
		showRejects(t, r)
	})
}

// printImportNotes prints how the server interpreted a file and returns the metadata columns.
func (a *app) printImportNotes(job *wire.Accepted) (metadata []string) {
	if job.MetadataColumns != nil {
		metadata = *job.MetadataColumns
	}
	if a.json {
		return metadata
	}
	if job.Replayed {
		a.notef("this file was imported before and is not imported twice; showing the earlier result")
	}
	if job.Notes != nil {
		for _, note := range *job.Notes {
			a.notef("%s", note)
		}
	}
	if job.Campaigns != nil {
		for _, created := range *job.Campaigns {
			a.notef("created the campaign %s (%s)", created.Name, created.ID)
		}
	}
	if len(metadata) > 0 {
		a.notef("kept as metadata: %s", strings.Join(metadata, ", "))
	}
	return metadata
}

// openRows opens an upload, failing early for directories and oversized files.
func openRows(path string) (*os.File, error) {
	switch about, err := os.Stat(path); {
	case err != nil: // reported by Open
	case about.IsDir():
		return nil, fmt.Errorf("%s is a directory: specify one file", path)
	case about.Size() > coupon.UploadBytesMax:
		return nil, fmt.Errorf("%s is %d MiB and the limit is %d: split it, repeating the header in each part", path, (about.Size()+1<<20-1)>>20, coupon.UploadBytesMax>>20)
	}
	return os.Open(path)
}
