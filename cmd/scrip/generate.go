package main

import (
	"encoding/csv"
	"errors"
	"io"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type generateCmd struct {
	connection
	Campaign string `required:"" help:"Name or id of the campaign that gets the codes."`
	Count    int64  `required:"" help:"How many codes."`
	Pattern  string `help:"Form of the codes, such as SUMMER-####-####: each # is a random character. Without it, the campaign's." placeholder:"PATTERN"`
	Create   string `help:"If there is no such campaign, create it from this JSON file." placeholder:"FILE"`
	Rule     string `help:"Id of a validation rule that the campaign follows from now on, before the codes are there." placeholder:"ID"`
	CSV      string `name:"csv" help:"Afterwards, write all codes of the campaign to this file; - is stdout." placeholder:"OUT"`
	PINs     string `name:"pins" help:"Draw a PIN for each code, and write the new codes with their PINs to this file, for who prints the cards." placeholder:"OUT"`
	For      string `help:"Who opens this file. For a spreadsheet, text that it would run or change has an apostrophe before it, which an import removes." enum:"programs,spreadsheet" default:"programs"`
	Key      string `help:"Idempotency key: the same key never generates twice. Drawn if empty; after exit code 6, ask again with it." placeholder:"KEY"`
}

// generateReport is what a generation came to.
type generateReport struct {
	Job     string `json:"async_action_id,omitempty"`
	Created int64  `json:"created"`
	Failed  int64  `json:"failed"`
	Code    string `json:"code,omitempty"` // of a single one
	CSV     string `json:"csv,omitempty"`
	PINs    string `json:"pins,omitempty"`
	pin     string // of a single one
}

func (c *generateCmd) Run(a *app) error {
	if c.Count < 1 {
		return usage(errors.New("--count must be at least 1"))
	}
	if c.CSV == "-" && a.json {
		return usage(errors.New("--csv - and -o json would both write to stdout"))
	}
	if c.PINs == "-" || c.PINs != "" && c.PINs == c.CSV {
		return usage(errors.New("--pins needs a file of its own"))
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if err := errors.Join(canSave(c.CSV), canSave(c.PINs)); err != nil {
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
			t.field("Codes in", report.CSV)
			t.field("PINs in", report.PINs)
			t.field("Job", report.Job)
		})
	}
	if err == nil && report.Failed > 0 {
		return errPartly
	}
	return err
}

// save writes the files that were asked for.
func (c *generateCmd) save(a *app, cl *client.Client, r *generateReport) error {
	file := func(name string, write func(io.Writer) error) error {
		if name == "" {
			return nil
		}
		return saveAs(a, name, func(w io.Writer) error {
			if c.For == "spreadsheet" {
				w = wire.NewSheetWriter(w)
			}
			return write(w)
		})
	}
	err := file(c.PINs, func(w io.Writer) error {
		if r.Job == "" {
			return csv.NewWriter(w).WriteAll([][]string{{"Code", "PIN"}, {r.Code, r.pin}})
		}
		return cl.PINsCSV(a.ctx, r.Job, w)
	})
	if err != nil {
		return err
	}
	return file(c.CSV, func(w io.Writer) error { return cl.ExportCSV(a.ctx, c.Campaign, w) })
}

// generate makes one code at once, and more by a job.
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
		made := generateReport{Created: 1, Code: v.Code}
		if v.PIN != nil {
			made.pin = *v.PIN
		}
		return made, nil
	}
	job, err := cl.Generate(a.ctx, c.Campaign, c.Count, req, keyOption(c.Key)...)
	if err != nil {
		return r, err
	}
	if job.Warning != "" {
		a.say("scrip: %s", job.Warning)
	}
	done, err := follow(a, cl, job.AsyncActionID, "generating")
	if err != nil {
		return r, err
	}
	r.Job = done.ID
	if done.Result != nil {
		r.Created, r.Failed = done.Result.DoneCount, done.Result.FailedCount
	}
	return r, nil
}
