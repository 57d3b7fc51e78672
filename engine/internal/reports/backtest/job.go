package backtest

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/campaignfield"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
	"github.com/scrip-engine/scrip/wire"
)

const opBacktest core.Operation = 100

var jobKind = core.DocumentKind{Kind: catalog.DocumentBacktest, Name: "backtest", Op: opBacktest, Invalid: wire.KeyInvalidPayload}

// reportChunkBytes fit in one document as base64.
const reportChunkBytes = 12_000

// job is the body of a backtest's document, which belongs to the tested campaign. The report is
// compressed and split across child documents.
type job struct {
	Request  wire.BacktestRequest `json:"request"`
	Status   string               `json:"status"`
	Progress int64                `json:"progress,omitempty"`
	Error    *wire.Error          `json:"error,omitempty"`
	Upload   fileRef              `json:"upload,omitzero"`
	Results  fileRef              `json:"results,omitzero"`
	Terms    string               `json:"terms,omitempty"`    // digest at the time of the run
	Personal bool                 `json:"personal,omitempty"` // a rule of the run tested personal data

	document *catalog.Document
}

type reportChunk struct {
	Gzip []byte `json:"gzip"`
}

func decodeJob(d *catalog.Document) *job {
	j := &job{document: d}
	if err := json.Unmarshal(d.Body, j); err != nil {
		j.Status, j.Error = wire.AsyncFailed, core.AsWire(new(core.Call), err)
	}
	return j
}

func (j *job) finished() bool {
	return j.Status != wire.AsyncEnqueued && j.Status != wire.AsyncInProgress
}

// campaigns returns the tested campaign followed by its competitors, or false if one was deleted.
func (j *job) campaigns(v catalog.View) ([]*catalog.Campaign, bool) {
	all := []*catalog.Campaign{v.Campaign(j.document.Campaign)}
	for _, id := range j.Request.With {
		other, _ := v.CampaignByRef(j.document.Project, id)
		all = append(all, other)
	}
	return all, !slices.ContainsFunc(all, func(c *catalog.Campaign) bool { return c == nil || c.Deleted != 0 })
}

// jobsOf returns a project's jobs, oldest first.
func jobsOf(v catalog.View, project uint32) (jobs []*job) {
	v.EachDocument(project, jobKind.Kind, func(d *catalog.Document) { jobs = append(jobs, decodeJob(d)) })
	return jobs
}

// update edits a job unless it has finished.
func (s *Service) update(ctx context.Context, c core.Call, id string, edit func(*job)) error {
	_, err := s.core.EditDocument(ctx, &c, jobKind, id, nil, func(d *catalog.Document) (string, json.RawMessage, error) {
		j := decodeJob(d)
		if j.finished() {
			return "", d.Body, nil
		}
		edit(j)
		body, err := json.Marshal(j)
		return "", body, err
	})
	return err
}

// complete stores the report and marks the job as done in one command, unless it was cancelled.
func (s *Service) complete(ctx context.Context, c *core.Call, id string, report *wire.BacktestReport, r *run) error {
	j, err := s.findJob(ctx, c, id)
	if err != nil || j.finished() {
		return err
	}
	j.Status, j.Progress, j.Results, j.Terms = wire.AsyncDone, 100, r.results, r.terms
	j.Personal = r.testsPersonalData()
	body, err := json.Marshal(j)
	if err != nil {
		return err
	}
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	if err := errors.Join(json.NewEncoder(w).Encode(report), w.Close()); err != nil {
		return err
	}
	d := j.document
	put := &catalog.PutDocuments{Project: d.Project, Documents: []catalog.DocumentEntry{{Kind: d.Kind, Document: d.Ordinal, Basis: d.Version, Body: body}}}
	for chunk := range slices.Chunk(compressed.Bytes(), reportChunkBytes) {
		if body, err = json.Marshal(reportChunk{chunk}); err != nil {
			return err
		}
		put.Documents = append(put.Documents, catalog.DocumentEntry{Kind: catalog.DocumentBacktestReport, Parent: d.Ordinal, Body: body})
	}
	_, err = s.core.ChangeCatalog(ctx, c, opBacktest, id, put)
	return err
}

func readReport(v catalog.View, d *catalog.Document) (*wire.BacktestReport, error) {
	var compressed []byte
	for _, child := range v.DocumentsOfParent(d.Ordinal) {
		var chunk reportChunk
		if err := json.Unmarshal(child.Body, &chunk); err != nil {
			return nil, err
		}
		compressed = append(compressed, chunk.Gzip...)
	}
	text, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil, err
	}
	report := new(wire.BacktestReport)
	if err := json.NewDecoder(text).Decode(report); err != nil {
		return nil, err
	}

	report.Warnings = warningsOf(report)
	for i, problem := range report.Coverage.Errors {
		report.Coverage.Errors[i] = orders.WithoutCells(problem) // v1.3.0 stored them
	}

	return report, nil
}

func render(v catalog.View, d *catalog.Document) wire.Backtest {
	j := decodeJob(d)
	campaigns, exist := j.campaigns(v)
	out := wire.Backtest{ID: d.ID, Object: "backtest", CampaignID: campaigns[0].ID, CreatedAt: wire.Time(d.Created), Source: "project",
		Parameters: j.Request, Status: j.Status, Progress: j.Progress, Error: j.Error}
	if j.Upload.Name != "" {
		out.Source = "file"
	}
	out.Outdated = j.Status == wire.AsyncDone && (!exist || j.Terms != j.digest(v, campaigns))
	return out
}

// termsDigest hashes the settings that a result depends on. Unlike a campaign's version, it does not
// change when the campaign is renamed, rescheduled or started.
func termsDigest(v catalog.View, campaigns []*catalog.Campaign) string {
	p := v.Project(campaigns[0].Project)
	terms := []any{p.Stacking, p.TimeZone}
	for _, c := range campaigns {
		terms = append(terms, pricingTerms(v, c)...)
		for _, d := range v.DocumentsOfCampaign(c.Ordinal) {
			if d.Kind == catalog.DocumentTier || d.Kind == catalog.DocumentStack {
				terms = append(terms, d.Body)
			}
		}
	}
	text, err := json.Marshal(terms)
	invariant.Check(err == nil, "B2: the catalog holds only valid JSON")
	return strconv.FormatUint(xxhash.Sum64(text), 16)
}

// pricingTerms returns the campaign's fields that affect prices, in the form that stored digests hash.
func pricingTerms(v catalog.View, c *catalog.Campaign) (terms []any) {
	for _, field := range campaignfield.Affecting(campaignfield.Pricing) {
		switch value := field.Value(c).(type) {
		case []catalog.Limit:
			for _, limit := range value {
				terms = append(terms, limit)
			}
		case []catalog.RuleAssignment:
			for _, assigned := range value {
				terms = append(terms, v.ValidationRule(assigned.Rule).Definition)
			}
		default:
			terms = append(terms, value)
		}
	}

	for _, field := range campaignfield.Affecting(campaignfield.PricingIfSet) {
		if field.IsSet(c) {
			terms = append(terms, field.Shown, field.Value(c))
		}
	}

	return terms
}
