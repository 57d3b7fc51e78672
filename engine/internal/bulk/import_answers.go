package bulk

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Saved import answers are project documents, one per column, keyed by package mapping.

var answerKind = core.DocumentKind{Kind: catalog.DocumentImportAnswer, Name: "import answer", Op: core.OpImportAnswer, Invalid: wire.KeyInvalidPayload}

const (
	// answersMax is a per-project limit, because every import loads all answers.
	answersMax = 1000
)

// ImportAnswers lists the project's saved answers to import questions.
func (b *Bulk) ImportAnswers(ctx context.Context, c core.Call, page queries.Page) (*wire.List[wire.ImportAnswer], error) {
	return lists.ListDocuments(ctx, b.lists, &c, answerKind, page, wire.ListData, nil, func(_ catalog.View, d *catalog.Document) wire.ImportAnswer {
		answer, _ := answerOf(d) // the ID suffices to delete an unreadable answer
		return answer
	})
}

// DeleteImportAnswer deletes a saved answer, so the next import with that column prompts again.
func (b *Bulk) DeleteImportAnswer(ctx context.Context, c core.Call, id string) error {
	return b.core.DeleteDocument(ctx, &c, answerKind, id)
}

func answerOf(d *catalog.Document) (a wire.ImportAnswer, err error) {
	err = domain.ReadContent(d.Body, &a)
	a.ID, a.CreatedAt, a.UpdatedAt, a.Object = d.ID, wire.Time(d.Created), wire.Time(d.Updated), "import_answer"
	return a, err
}

// savedAnswers returns the project's answers by key, skipping those written by a newer version.
func (b *Bulk) savedAnswers(c *core.Call) map[string]wire.ImportAnswer {
	all := map[string]wire.ImportAnswer{}
	b.core.Catalog.View().EachDocument(c.Caller.Project, answerKind.Kind, func(d *catalog.Document) {
		if answer, err := answerOf(d); err == nil {
			all[d.Key] = answer
		}
	})
	return all
}

// saveAnswers reports failures as notes, because the job has already started.
func (b *Bulk) saveAnswers(ctx context.Context, c *core.Call, learned map[string]wire.ImportAnswer) (notes []string) {
	if len(learned) == 0 {
		return nil
	}
	own, known := core.Call{Caller: c.Caller, RequestID: c.RequestID}, b.savedAnswers(c)
	for _, key := range slices.Sorted(maps.Keys(learned)) {
		answer := learned[key]
		previous, ok := known[key]
		if !ok && len(known) >= answersMax {
			return []string{"the answers were not saved because the project has too many saved answers: delete some"}
		}
		if known[key] = answer; ok && answer.Kind != wire.QuestionColumn && answer.Kind != wire.QuestionWorth && sameAnswer(&previous, &answer) {
			continue // the other two kinds are rewritten, since the newest wins
		}
		put := domain.Upsert{Key: key, Request: &answer, Edit: func([]byte) ([]byte, error) { return json.Marshal(&answer) }}
		if _, err := b.domain.UpsertDocument(ctx, &own, answerKind, put); err != nil {
			b.core.Log.Warn("failed to save import answers", "error", err)
			return []string{"the answers were not saved, so the next import will ask again"}
		}
	}
	return nil
}

func sameAnswer(a, b *wire.ImportAnswer) bool {
	return a.Kind == b.Kind && a.Means == b.Means && slices.Equal(a.Works, b.Works) && slices.Equal(a.Off, b.Off)
}

// stopAtQuestions rejects a file with open questions that could change what it imports.
func stopAtQuestions(r *wire.ImportReport) {
	var keys []string
	stops := false
	for _, q := range r.Questions {
		if q.Stops {
			stops = true
			keys = append(keys, mapping.KeysOf(&q)...)
		}
	}
	if stops {
		r.Refused = append(r.Refused,
			"the meaning of "+strings.Join(keys, ", ")+" is unclear: set it with --map, as listed by a dry run",
			"this project blocks imports with open questions: upload the file again with answers to "+strings.Join(keys, ", "))
	}
}

// storeQuestions stores open questions in p, and shortens p to fit a job.
func storeQuestions(p *jobs.ImportParams, open []wire.ImportQuestion) {
	answered := p.Reading != nil && p.Reading.Answered()
	if len(open)+len(p.There) == 0 && p.File == nil && !answered {
		return
	}

	file, corrected := p.File, p.Corrected
	p.File, p.Corrected = nil, nil // questions have priority for the space
	p.Ask(mapping.ForJob(open))
	p.File, p.Corrected = file, corrected
	p.Fit()
}

func copyReport(to *wire.Accepted, r *wire.ImportReport) {
	if len(r.MetadataColumns) > 0 {
		to.MetadataColumns = &r.MetadataColumns
	}
	if len(r.Notes) > 0 {
		to.Notes = &r.Notes
	}
	if len(r.Questions) > 0 {
		to.Questions = &r.Questions
	}
}
