package bulk

import (
	"context"
	"io"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/wire"
)

// PreviewPromotions returns the effect of ImportPromotions, or the errors of the file.
func (b *Bulk) PreviewPromotions(ctx context.Context, c core.Call, req *wire.PlanImport, file io.Reader) (*wire.PromotionPlan, error) {
	return b.plans.PreviewFile(ctx, &c, &plans.Upload{PlanImport: *req, File: file, Saved: b.savedAnswers(&c)})
}

// ImportPromotions applies all rows of a plan file together, or none. They are in effect on every node
// when it returns (P7).
func (b *Bulk) ImportPromotions(ctx context.Context, c core.Call, req *wire.PlanImport, file io.Reader) (*wire.Accepted, error) {
	upload := &plans.Upload{PlanImport: *req, File: file, Saved: b.savedAnswers(&c)}

	accepted, err := b.plans.ApplyFile(ctx, &c, upload)
	if err != nil || accepted.Replayed {
		return accepted, err
	}

	return withNotes(accepted, append(upload.Notes, b.saveAnswers(ctx, &c, upload.Learned)...)), nil
}

// ApplyPromotionPlan applies a stored plan, at most once. It is in effect on every node when the call
// returns (P7).
func (b *Bulk) ApplyPromotionPlan(ctx context.Context, c core.Call, id string) (*wire.Accepted, error) {
	accepted, err := b.plans.ApplyPromotionPlan(ctx, c, id)
	if err != nil || accepted.Replayed {
		return accepted, err
	}

	learned, err := b.plans.LearnedMapping(c.Caller.Project, accepted.AsyncActionID)
	if err != nil { // the plan is in effect regardless
		b.core.Log.Warn("failed to read the mapping of a promotion plan", "plan", id, "error", err)
		return accepted, nil
	}

	return withNotes(accepted, b.saveAnswers(ctx, &c, learned)), nil
}

func withNotes(accepted *wire.Accepted, notes []string) *wire.Accepted {
	if len(notes) > 0 {
		accepted.Notes = &notes
	}

	return accepted
}

// writeSkippedPromotions writes the rejects file of a plan's job.
func (b *Bulk) writeSkippedPromotions(job *catalog.Job, w io.Writer) error {
	skipped, err := b.plans.Skipped(job)
	if err != nil {
		return err
	}

	rows := [][]string{rejectsHeader}
	for i, problem := range skipped {
		rows = append(rows, []string{strconv.Itoa(i + 1), problem.ID, problem.Reason, problem.Details})
	}

	return csvout.NewWriter(w).WriteAll(rows)
}
