package bulk

import (
	"context"
	"io"
	"strconv"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/plans"
	"github.com/scrip-engine/scrip/internal/csvout"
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
	if err != nil && !core.IsKey(err, wire.KeyReleaseRequired) {
		return nil, err
	}

	// A plan that waits for approval is not uploaded again, so its mapping is saved now too.
	if notes := b.saveAnswers(ctx, &c, upload.Learned); notes != nil && accepted != nil {
		accepted.Notes = &notes
	}

	return accepted, err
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
