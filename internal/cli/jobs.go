package cli

import (
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type jobsCmd struct {
	Ls     jobsListCmd   `cmd:"" aliases:"list" help:"List recent import, generation and bulk update jobs."`
	Cancel jobsCancelCmd `cmd:"" help:"Cancel a job. Completed work is not undone."`
}

type jobsListCmd struct {
	connection
	Limit int `help:"Maximum number of jobs." default:"20" placeholder:"N"`
}

func (c *jobsListCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	list, err := cl.AsyncActions(a.ctx, client.Page{Limit: c.Limit})
	if err != nil {
		return err
	}
	return a.show(list.Data, func(t *table) {
		t.row("ID", "JOB", "STATUS", "PERCENT", "SINCE", "CAMPAIGN", "WAIT REASON")
		for _, j := range list.Data {
			if j.PromotionPlan {
				j.Type = wire.AsyncPromotionsUpdate
			}
			t.row(j.ID, j.Type, jobStatus(&j), j.Progress, j.CreatedAt, j.Campaign, firstSentence(j.WaitsFor))
		}
	})
}

// firstSentence returns the first sentence of an error's details.
func firstSentence(msg string) string {
	if _, details, ok := strings.Cut(msg, " ("); ok {
		msg = strings.TrimSuffix(details, ")")
	}
	first, _, _ := strings.Cut(msg, ". ")
	return strings.TrimSuffix(first, ".")
}

func jobStatus(j *wire.AsyncAction) string {
	if j.CancelledAt != 0 && j.Status != wire.AsyncDone {
		return "CANCELLED"
	}
	return j.Status
}

type jobsCancelCmd struct {
	connection
	Job string `arg:"" help:"Job ID, from scrip jobs ls."`
}

// Run cancels the job, waits for it to stop and prints its progress.
func (c *jobsCancelCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if _, err := cl.CancelJob(a.ctx, c.Job); err != nil {
		return err
	}
	ctx, cancel := a.waitContext()
	defer cancel()
	finished, err := cl.Wait(ctx, c.Job, nil)
	if finished == nil {
		return wrapWaitError(ctx, "job", c.Job, err)
	}
	result := finished.Result
	if result == nil {
		result = &wire.AsyncResult{}
	}
	return a.show(finished, func(t *table) {
		t.field("Status", jobStatus(finished))
		t.field("Done", result.DoneCount)
		t.field("Unchanged", result.FailedCount)
	})
}
