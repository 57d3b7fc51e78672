package cli

import (
	"errors"
	"io"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

type promotionsCmd struct {
	Import  promotionsImportCmd  `cmd:"" help:"Create and update promotions from a CSV or Excel file. All rows take effect together."`
	Export  promotionsExportCmd  `cmd:"" help:"Export automatic promotions as a plan file, with their results."`
	End     promotionsEndCmd     `cmd:"" help:"End promotions now."`
	Disable promotionsDisableCmd `cmd:"" help:"Pause promotions."`
	Show    promotionsShowCmd    `cmd:"" help:"Show a plan that was applied or waits for approval."`
	Undo    promotionsUndoCmd    `cmd:"" help:"Restore the terms from before a plan, and end the promotions that it created."`
}

// withClient runs act with a client for the connection.
func (c *connection) withClient(a *app, act func(*client.Client) error) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()

	return act(cl)
}

type promotionsExportCmd struct {
	connection
	From   timeFlag `help:"Include promotions that were valid on or after this date. Defaults to now." placeholder:"DATE"`
	To     timeFlag `help:"Omit promotions that start after this date." placeholder:"DATE"`
	Output string   `short:"f" name:"file" help:"Output file, escaped for spreadsheets, or - for standard output." default:"-" placeholder:"FILE"`
}

func (c *promotionsExportCmd) Run(a *app) error {
	if err := checkWritable(c.Output); err != nil {
		return err
	}

	return c.withClient(a, func(cl *client.Client) error {
		return saveAs(a, c.Output, func(w io.Writer) error {
			if c.Output != "-" {
				w = codefile.NewSheetWriter(w)
			}

			return cl.ExportPromotions(a.ctx, wire.Time(c.From), wire.Time(c.To), w)
		})
	})
}

// promotionSelection holds the flags of a bulk change.
type promotionSelection struct {
	connection
	IDs    []string `arg:"" optional:"" name:"id" help:"IDs from a plan file, or campaign IDs."`
	Search string   `help:"Select the promotions that match this text." placeholder:"TEXT"`
	All    bool     `help:"Select every promotion."`
	DryRun bool     `help:"Preview the changes without applying them."`
}

type promotionsEndCmd struct{ promotionSelection }

func (c *promotionsEndCmd) Run(a *app) error { return c.change(a, wire.PromotionsEnd) }

type promotionsDisableCmd struct{ promotionSelection }

func (c *promotionsDisableCmd) Run(a *app) error { return c.change(a, wire.PromotionsDisable) }

func (c *promotionSelection) change(a *app, action string) error {
	if len(c.IDs) == 0 && c.Search == "" && !c.All {
		return usage(errors.New("select promotions by ID, --search or --all"))
	}

	req := &wire.PromotionsChange{Action: action, IDs: c.IDs, Search: c.Search, All: c.All}

	return c.withClient(a, func(cl *client.Client) error {
		plan, err := cl.PreviewPromotionsChange(a.ctx, req)
		if err != nil {
			return err
		}

		if c.DryRun {
			return showPlan(a, plan)
		}

		req.Selection = plan.Selection

		return applyPlan(a, cl, plan, func() (*wire.Accepted, error) { return cl.ChangePromotions(a.ctx, req) })
	})
}

// applyPlan shows a preview, asks for confirmation on a terminal, and applies it.
func applyPlan(a *app, cl *client.Client, plan *wire.PromotionPlan, send func() (*wire.Accepted, error)) error {
	if len(plan.Changes) == 0 {
		return showPlan(a, plan)
	}

	if !a.json {
		if err := showPlan(a, plan); err != nil {
			return err
		}
	}

	if a.interactive() && !a.confirm("Apply these changes?") {
		return errNotConfirmed
	}

	job, err := send()
	if err != nil {
		return err
	}

	a.printImportNotes(job)

	if _, err := waitForJob(a, cl, job.AsyncActionID, "applying"); err != nil {
		return err
	}

	plan.AsyncActionID = job.AsyncActionID

	return a.show(plan, func(t *table) {
		t.row("Applied. To revert it, run: scrip promotions undo " + job.AsyncActionID + a.connectionFlags())
	})
}

type promotionsShowCmd struct {
	connection
	ID string `arg:"" help:"Plan ID or job ID."`
}

func (c *promotionsShowCmd) Run(a *app) error {
	return c.withClient(a, func(cl *client.Client) error { return showStoredPlan(a, cl, c.ID) })
}

type promotionsUndoCmd struct {
	connection
	Job string `arg:"" help:"Job ID, as printed when the plan was applied."`
}

func (c *promotionsUndoCmd) Run(a *app) error {
	return c.withClient(a, func(cl *client.Client) error {
		undo, err := cl.UndoPromotionPlan(a.ctx, c.Job)
		if err != nil {
			return err
		}

		done, err := waitForJob(a, cl, undo.AsyncActionID, "undoing")
		if err != nil {
			return err
		}

		return showUndonePlan(a, cl, done)
	})
}
