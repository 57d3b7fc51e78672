package cli

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type promotionsImportCmd struct {
	connection
	File      string   `arg:"" help:"CSV or .xlsx file with one promotion per row. Amounts are in major units, such as 12.50."`
	Name      string   `help:"Name of the plan. Defaults to the name of the file."`
	DryRun    bool     `help:"Preview the changes and overlaps without applying them."`
	Selection string   `help:"Apply the file only if its effect is that of the dry run that printed this value." placeholder:"TOKEN"`
	Map       []string `help:"Override a row of the mapping table: COLUMN=FIELD, COLUMN[VALUE]=MEANING or @SETTING=VALUE. Repeatable." placeholder:"NAME=MEANING" sep:"none"`
	MapFile   string   `help:"Read mapping entries from this file, one per line. --map takes precedence." placeholder:"FILE"`
}

func (c *promotionsImportCmd) Run(a *app) error {
	mapping := &mappingFlags{Map: c.Map, MapFile: c.MapFile}
	if err := mapping.load(); err != nil {
		return err
	}

	file, err := server.ReadBounded(c.File, planfile.BytesMax)
	if err != nil {
		return usage(err)
	}

	return c.withClient(a, func(cl *client.Client) error {
		req := wire.PlanImport{Map: mapping.Map, Name: c.Name, FileName: filepath.Base(c.File)}

		switch plan, err := cl.PreviewPromotions(a.ctx, bytes.NewReader(file), req); {
		case err != nil:
			return err
		case plan.Selection == "":
			return c.reject(a, plan, mapping)
		case c.DryRun:
			return showPlan(a, plan)
		default:
			req.Selection = cmp.Or(c.Selection, plan.Selection)
			return applyPlan(a, cl, plan, func() (*wire.Accepted, error) { return cl.ImportPromotions(a.ctx, bytes.NewReader(file), req) })
		}
	})
}

// reject explains why the file cannot be applied, and saves its invalid rows.
func (c *promotionsImportCmd) reject(a *app, plan *wire.PromotionPlan, mapping *mappingFlags) error {
	command := "scrip promotions import " + quoted(c.File) + " --dry-run" + mapping.flags()
	defer a.printUnresolved(plan.File, command, mapping)

	err := a.show(plan, func(t *table) {
		if unresolved(plan.File) != nil {
			showMapping(t, plan.File)
		}

		for _, reason := range plan.File.Refused {
			t.row(reason)
		}

		showFirst(t, plan.Errors, func(p wire.PlanProblem) { t.row(fmt.Sprintf("line %d", p.Line), p.ID, p.Details) })
		t.row("Nothing was changed.")
	})

	if err == nil && len(plan.Errors) > 0 && !c.DryRun {
		err = savePlanErrors(a, c.File+".rejects.csv", plan.Errors)
	}

	return errors.Join(err, errRejectedFile)
}

func savePlanErrors(a *app, path string, problems []wire.PlanProblem) error {
	rows := [][]string{{"line", "id", "reason", "details"}}
	for _, p := range problems {
		rows = append(rows, []string{strconv.FormatInt(p.Line, 10), p.ID, p.Reason, p.Details})
	}

	var text bytes.Buffer
	if err := csvout.NewWriter(&text).WriteAll(rows); err != nil {
		return err
	}

	if err := server.WriteFileAtomic(path, text.Bytes(), os.Rename); err != nil {
		return fmt.Errorf("write the rejects: %w", err)
	}

	if !a.json {
		a.notef("The invalid rows are listed in %s", path)
	}

	return nil
}
