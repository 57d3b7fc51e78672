package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

const (
	planWorkload = "promotion plan"
	planRows     = 2000

	goalPreviewSeconds = 10
	goalApplySeconds   = 30
)

// planSeconds holds the duration of each step of a plan, by round. Applying and undoing include the job.
type planSeconds struct {
	Export  []float64 `json:"export"`
	Preview []float64 `json:"preview"`
	Apply   []float64 `json:"apply"`
	Undo    []float64 `json:"undo"`
}

// measure exports the running promotions, and imports and undoes copies of them. Every copy overlaps
// with its original, which is the worst case of a preview. prefix must be unique.
func (p *planSeconds) measure(ctx context.Context, api *client.Client, prefix string, rows int, expectedNotes ...string) error {
	var export bytes.Buffer
	if err := timeInto(&p.Export, func() error { return api.ExportPromotions(ctx, 0, 0, &export) }); err != nil {
		return err
	}

	if err := previewPlan(ctx, api, export.Bytes(), 0); err != nil {
		return fmt.Errorf("reimport the export: %w", err)
	}

	file, err := copyPlan(&export, prefix, rows)
	if err != nil {
		return err
	}

	if err := timeInto(&p.Preview, func() error { return previewPlan(ctx, api, file, rows, expectedNotes...) }); err != nil {
		return err
	}

	var job *wire.AsyncAction

	await := func(accepted *wire.Accepted, err error) error {
		if err == nil {
			job, err = api.Wait(ctx, accepted.AsyncActionID, nil)
		}

		if err == nil && job.Result.DoneCount != int64(rows) {
			return fmt.Errorf("job %s changed %d promotions, want %d", job.ID, job.Result.DoneCount, rows)
		}

		return err
	}

	if err := timeInto(&p.Apply, func() error { return await(api.ImportPromotions(ctx, bytes.NewReader(file), wire.PlanImport{})) }); err != nil {
		return err
	}

	return timeInto(&p.Undo, func() error { return await(api.UndoJob(ctx, job.ID)) })
}

func timeInto(seconds *[]float64, step func() error) error {
	start := time.Now()
	err := step()
	*seconds = append(*seconds, time.Since(start).Seconds())

	return err
}

// previewPlan fails unless the preview has the given number of changes. It must be complete, except for
// notes that start with one of expectedNotes.
func previewPlan(ctx context.Context, api *client.Client, file []byte, changes int, expectedNotes ...string) error {
	plan, err := api.PreviewPromotions(ctx, bytes.NewReader(file), wire.PlanImport{})
	if err != nil {
		return err
	}

	// The retailer's promotions have budgets, and it sells in one currency.
	expectedNotes = append(expectedNotes, "Rows with a percentage and a budget")

	isUnexpected := func(note string) bool {
		return !slices.ContainsFunc(expectedNotes, func(start string) bool { return strings.HasPrefix(note, start) })
	}

	if plan.Selection == "" || len(plan.Changes) != changes || slices.ContainsFunc(plan.Notes, isUnexpected) {
		return fmt.Errorf("the preview has %d changes, want %d; %d errors, notes %q", len(plan.Changes), changes, len(plan.Errors), plan.Notes)
	}

	return nil
}

// copyPlan repeats the weekly promotions of an export under new IDs.
func copyPlan(export *bytes.Buffer, prefix string, rows int) ([]byte, error) {
	table, err := csv.NewReader(export).ReadAll()
	if err != nil {
		return nil, err
	}

	id, end := slices.Index(table[0], planfile.ID), slices.Index(table[0], planfile.End)

	weekly := slices.DeleteFunc(table[1:], func(row []string) bool { return row[end] == "" })
	if len(weekly) == 0 {
		return nil, fmt.Errorf("none of %d exported promotions is weekly", len(table)-1)
	}

	copies := [][]string{table[0]}

	for i := range rows {
		row := slices.Clone(weekly[i%len(weekly)])
		row[id] = fmt.Sprint(prefix, i)
		copies = append(copies, row)
	}

	var file bytes.Buffer
	err = csvout.NewWriter(&file).WriteAll(copies)

	return file.Bytes(), err
}

func (r *retailerRun) measurePlan(ctx context.Context) error {
	var seconds planSeconds

	for round := range r.rounds {
		if err := seconds.measure(ctx, r.aged.api, fmt.Sprintf("plan-%d-", round), r.retailer.Size().Promotions()); err != nil {
			return err
		}
	}

	r.report.add("plan of a week, export", "%s s", secondsText(seconds.Export))
	r.report.addBounded("plan of a week, slowest preview", slices.Max(seconds.Preview), goalPreviewSeconds, " s")
	r.report.addBounded("plan of a week, slowest import", slices.Max(seconds.Apply), goalApplySeconds, " s")
	r.report.add("plan of a week, undo", "%s s", secondsText(seconds.Undo))

	return nil
}

func secondsText(seconds []float64) string { return spreadText(bench.SpreadOf(seconds)) }

// measurePlan sends plans to a follower.
func (z *zonesRun) measurePlan(ctx context.Context) (err error) {
	rows := planRows
	if z.quick {
		rows = z.retailer.Size().Promotions()
	}

	z.report.Plans, err = z.takeTurns(fmt.Sprintf("%d rows", rows), 1, func(c *zonedCluster, row *zonesRow, n int) error {
		if err := c.lead(ctx, 0); err != nil {
			return err
		}

		api, err := client.New(client.Config{URL: c.nodes[1].url, AppID: appID, AppToken: appToken})
		if err != nil {
			return err
		}
		defer api.Close()

		// This small shop's plan has some 30 copies of each promotion, so the search for prices reaches its limit.
		return row.Plan.measure(ctx, api, fmt.Sprintf("plan-%v-%d-", row.Delay, n), rows, "Prices were checked for only")
	})

	return err
}
