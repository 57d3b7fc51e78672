package cli

import (
	"errors"
	"io"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

type generateCmd struct {
	connection
	Campaign string `required:"" help:"Name or ID of the target campaign."`
	Count    int64  `required:"" help:"Number of codes."`
	Pattern  string `help:"Code pattern, such as SUMMER-####-####, where each # is a random character. Defaults to the campaign's pattern." placeholder:"PATTERN"`
	Create   string `help:"Create the campaign from this JSON file if it does not exist." placeholder:"FILE"`
	Rule     string `help:"ID of a validation rule to assign to the campaign before the codes are created." placeholder:"ID"`
	CSV      string `name:"csv" help:"Afterwards, export all of the campaign's codes to this file, or - for standard output." placeholder:"OUT"`
	PINs     string `name:"pins" help:"Generate a PIN for each code, and write the new codes and PINs to this file for printing." placeholder:"OUT"`
	For      string `help:"File consumer. With spreadsheet, text that a spreadsheet would evaluate or alter is prefixed with an apostrophe, which imports remove." enum:"programs,spreadsheet" default:"programs"`
	Key      string `help:"Idempotency key, generated if omitted. After exit code 6, retry with the same key." placeholder:"KEY"`
}

type generateReport struct {
	Job     string `json:"async_action_id,omitempty"`
	Created int64  `json:"created"`
	Failed  int64  `json:"failed"`
	Code    string `json:"code,omitempty"` // only with --count 1
	CSV     string `json:"csv,omitempty"`
	PINs    string `json:"pins,omitempty"`
	pin     string // only with --count 1
}

func (c *generateCmd) Run(a *app) error {
	if c.Count < 1 {
		return usage(errors.New("--count must be at least 1"))
	}
	if c.CSV == "-" && a.json {
		return usage(errors.New("--csv - and -o json would both write to stdout"))
	}
	if c.PINs == "-" || c.PINs != "" && c.PINs == c.CSV {
		return usage(errors.New("--pins requires a separate file"))
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if err := errors.Join(checkWritable(c.CSV), checkWritable(c.PINs)); err != nil {
		return err
	}
	if c.Create != "" {
		if err := ensureCampaign(a, cl, c.Campaign, c.Create); err != nil {
			return err
		}
	}
	if c.Rule != "" {
		if _, err := cl.AssignValidationRule(a.ctx, c.Rule, c.Campaign); err != nil {
			return err
		}
	}
	report, err := c.generate(a, cl)
	if err != nil {
		return err
	}
	if err := c.save(a, cl, &report); err != nil {
		return err
	}
	if c.CSV != "-" {
		report.CSV, report.PINs = c.CSV, c.PINs
		err = a.show(report, func(t *table) {
			t.field("Created", report.Created)
			t.field("Failed", report.Failed)
			t.field("Code", report.Code)
			t.field("Codes file", report.CSV)
			t.field("PINs file", report.PINs)
			t.field("Job", report.Job)
		})
	}
	if err == nil && report.Failed > 0 {
		return errPartialFailure
	}
	return err
}

func (c *generateCmd) save(a *app, cl *client.Client, r *generateReport) error {
	file := func(name string, write func(io.Writer) error) error {
		if name == "" {
			return nil
		}
		return saveAs(a, name, func(w io.Writer) error {
			if c.For == "spreadsheet" {
				w = codefile.NewSheetWriter(w)
			}
			return write(w)
		})
	}
	err := file(c.PINs, func(w io.Writer) error {
		if r.Job == "" {
			return csvout.NewWriter(w, "Code").WriteAll([][]string{{"Code", "PIN"}, {r.Code, r.pin}})
		}
		return cl.PINsCSV(a.ctx, r.Job, w)
	})
	if err != nil {
		return err
	}
	return file(c.CSV, func(w io.Writer) error { return cl.ExportCSV(a.ctx, c.Campaign, w) })
}

// generate creates one code directly, or several with a job.
func (c *generateCmd) generate(a *app, cl *client.Client) (r generateReport, err error) {
	req := &wire.GenerateRequest{DrawPIN: c.PINs != ""}
	if c.Pattern != "" {
		req.CodeConfig = &wire.CodeConfig{Pattern: c.Pattern}
	}
	if c.Count == 1 {
		v, err := cl.AddVoucher(a.ctx, c.Campaign, "", req, keyOption(c.Key)...)
		if err != nil {
			return r, err
		}
		created := generateReport{Created: 1, Code: v.Code}
		if v.PIN != nil {
			created.pin = *v.PIN
		}
		return created, nil
	}
	job, err := cl.Generate(a.ctx, c.Campaign, c.Count, req, keyOption(c.Key)...)
	if err != nil {
		return r, err
	}
	if job.Warning != "" {
		a.notef("scrip: %s", job.Warning)
	}
	done, err := waitForJob(a, cl, job.AsyncActionID, "generating")
	if err != nil {
		return r, err
	}
	r.Job = done.ID
	if done.Result != nil {
		r.Created, r.Failed = done.Result.DoneCount, done.Result.FailedCount
	}
	return r, nil
}
