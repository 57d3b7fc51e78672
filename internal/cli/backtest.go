package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

type backtestCmd struct {
	connection
	Campaign string   `arg:"" help:"Name or ID of a discount campaign or promotion, usually a draft."`
	From     timeFlag `help:"Start date (2026-11-01) or time. Earlier orders count as customer history." placeholder:"TIME"`
	To       timeFlag `help:"End date or time, exclusive." placeholder:"TIME"`
	Orders   string   `help:"Read orders from this CSV or .xlsx file instead of the project." placeholder:"FILE"`
	Map      []string `help:"Map the file as in an order import: COLUMN=FIELD, COLUMN[VALUE]=MEANING or @SETTING=VALUE. Repeatable." placeholder:"NAME=MEANING" sep:"none"`
	MapFile  string   `help:"Read mapping entries from this file, one per line. --map takes precedence." placeholder:"FILE"`
	Dates    string   `help:"Date order, if the file is ambiguous: dmy or mdy." enum:",dmy,mdy" default:""`
	Uptake   string   `help:"Percentage of orders that enter a code." default:"100" placeholder:"PERCENT"`
	Seed     int64    `help:"Selects which orders enter a code." default:"1"`
	With     []string `help:"Include a competing campaign. Repeat for several." sep:"none" placeholder:"CAMPAIGN"`
	Codes    *int64   `help:"Planned number of codes, or 0 for no limit. Defaults to the campaign's." placeholder:"COUNT"`
	Results  string   `help:"Write each order's result to this CSV file, escaped for spreadsheets. Use - for unescaped standard output." placeholder:"FILE"`

	AutomaticPromotions bool `help:"Price orders with the running automatic promotions, as checkout does."`
}

// Run starts a backtest, waits for it and prints the report. An interrupt cancels the job.
func (c *backtestCmd) Run(a *app) error {
	if err := checkWritable(c.Results); err != nil {
		return err
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	job, err := c.start(a, cl)
	if err != nil {
		return err
	}
	if job, err = waitForBacktest(a, cl, job.ID); err != nil {
		return err
	}
	switch c.Results {
	case "":
	case "-":
		for _, w := range job.Report.Warnings {
			a.notef("Warning: %s", warningText(w))
		}
		return cl.BacktestCSV(a.ctx, job.ID, a.out)
	default:
		err = saveAs(a, c.Results, func(w io.Writer) error { return cl.BacktestCSV(a.ctx, job.ID, codefile.NewSheetWriter(w)) })
	}
	return errors.Join(err, a.show(job, func(t *table) { showBacktest(t, job.Report) }))
}

func (c *backtestCmd) start(a *app, cl *client.Client) (*wire.Backtest, error) {
	var uptake wire.Percent
	if uptake.UnmarshalJSON([]byte(strings.TrimSuffix(c.Uptake, "%"))) != nil {
		return nil, usage(fmt.Errorf("--uptake: %q is not a percentage such as 30 or 2.5", c.Uptake))
	}
	mapping := mappingFlags{Map: c.Map, MapFile: c.MapFile}
	if err := mapping.load(); err != nil {
		return nil, err
	}
	req := &wire.BacktestRequest{From: wire.Time(c.From), To: wire.Time(c.To), UptakePercent: wire.Some(uptake), Seed: wire.Some(c.Seed), With: c.With, Dates: c.Dates, Map: mapping.Map}
	req.AutomaticPromotions = c.AutomaticPromotions
	if c.Codes != nil {
		req.VouchersCount = wire.Some(*c.Codes)
	}
	if c.Orders == "" {
		return cl.CreateBacktest(a.ctx, c.Campaign, req, nil)
	}
	file, err := openRows(c.Orders)
	if err != nil {
		return nil, usage(err)
	}
	if err := c.showFileMapping(a, cl, req, file); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	job, err := cl.CreateBacktest(a.ctx, c.Campaign, req, file)
	return job, errors.Join(err, file.Close())
}

func waitForBacktest(a *app, cl *client.Client, id string) (*wire.Backtest, error) {
	ctx, cancel := a.waitContext()
	defer cancel()
	display := a.bars()
	progress := display.percent("Backtest")
	job, err := cl.WaitBacktest(ctx, id, progress.set)
	progress.end()
	display.done()
	if err == nil || a.ctx.Err() == nil {
		return job, wrapWaitError(ctx, "backtest", id, err)
	}
	if _, err := cl.CancelBacktest(context.WithoutCancel(ctx), id); err != nil {
		return nil, fmt.Errorf("cancel backtest %s: %w", id, err)
	}
	return nil, fmt.Errorf("backtest %s was cancelled: %w", id, a.ctx.Err())
}
