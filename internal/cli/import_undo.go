package cli

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type importCmds struct {
	File importCmd     `cmd:"" default:"withargs" help:"Import codes from a file."`
	Undo importUndoCmd `cmd:"" help:"Delete the unused codes created by an import or generation job."`
}

type importUndoCmd struct {
	connection
	Job string `arg:"" help:"Job ID, as printed by scrip import."`
}

// Run waits for the undo job and lists the codes it did not delete.
func (c *importUndoCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	job, err := cl.UndoJob(a.ctx, c.Job)
	if err != nil {
		return err
	}
	done, err := waitForJob(a, cl, job.AsyncActionID, "deleting")
	if err != nil {
		return err
	}
	if done.PromotionPlan {
		return showUndonePlan(a, cl, done)
	}
	result := done.Result
	if result == nil {
		result = &wire.AsyncResult{}
	}
	var reason map[string]string
	if result.FailedCount > 0 && !a.json {
		reason, err = skipReasons(a, cl, job.AsyncActionID)
	}
	return errors.Join(err, a.show(done, func(t *table) {
		t.field("Deleted", result.DoneCount)
		t.field("Not deleted", result.FailedCount)
		for _, f := range result.Failed {
			t.row(f.Code, cmp.Or(reason[f.Code], f.Reason))
		}
		if result.FailedTruncated {
			t.row("…", "and more; see /v1/async-actions/"+job.AsyncActionID+"/rejects.csv")
		}
	}))
}

// skipReasons returns the message for each skipped code, since all share one error key.
func skipReasons(a *app, cl *client.Client, job string) (map[string]string, error) {
	var text bytes.Buffer
	if err := cl.RejectsCSV(a.ctx, job, &text); err != nil {
		return nil, fmt.Errorf("list the codes that were not deleted: %w", err)
	}
	rows, err := csv.NewReader(&text).ReadAll()
	reason := make(map[string]string, len(rows))
	for _, row := range rows {
		if len(row) > 3 {
			reason[row[1]] = row[3]
		}
	}
	return reason, err
}
