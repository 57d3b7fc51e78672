package plans

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Upload is a plan file with its options.
type Upload struct {
	wire.PlanImport
	File io.Reader

	// Saved holds the project's saved mappings. Reading the file sets Learned to those to add.
	Saved, Learned map[string]wire.ImportAnswer

	// Notes describe how the file was read.
	Notes []string
}

// PreviewFile returns the effect of a file. Invalid content is part of the result.
func (svc *Service) PreviewFile(ctx context.Context, c *core.Call, u *Upload) (*wire.PromotionPlan, error) {
	heap := svc.heap.lease(c)
	defer heap.release()

	file, err := svc.receive(ctx, heap, u.File)
	if err != nil {
		return nil, err
	}

	d, err := svc.buildDraft(ctx, heap, wire.PlanOfFile, func(d *draft) error { return d.addFile(ctx, file, u) })
	if err != nil {
		return nil, err
	}

	return d.fullPreview()
}

// ApplyFile applies all rows of a file, or none.
func (svc *Service) ApplyFile(ctx context.Context, c *core.Call, u *Upload) (*wire.Accepted, error) {
	heap := svc.heap.lease(c)
	defer heap.release()

	file, err := svc.receive(ctx, heap, u.File)
	if err != nil {
		return nil, err
	}

	r := request{origin: wire.PlanOfFile, digest: digestOf(sha256.Sum256(file), u.PlanImport), selection: u.Selection}

	return svc.submit(ctx, heap, r, func(d *draft) error { return d.addFile(ctx, file, u) })
}

// receivedChunkBytes is how much of a file is read before its memory is reserved again.
const receivedChunkBytes = 1 << 20

func (svc *Service) receive(ctx context.Context, heap *lease, body io.Reader) ([]byte, error) {
	c := heap.call
	if err := svc.authorize(ctx, c); err != nil {
		return nil, err
	}

	var file bytes.Buffer

	for {
		n, err := file.ReadFrom(io.LimitReader(body, receivedChunkBytes))

		switch {
		case file.Len() > planfile.BytesMax:
			return nil, core.Fail(c, wire.KeyPayloadTooLarge, fmt.Sprintf("A plan can have at most %d rows and %d MiB", planfile.RowsMax, planfile.BytesMax>>20))
		case err != nil || n < receivedChunkBytes:
			return file.Bytes(), domain.WireError(c, err)
		}

		if err := heap.hold(int64(file.Len()+receivedChunkBytes) * receivedByteBytes); err != nil {
			return nil, err
		}
	}
}

func (d *draft) addFile(ctx context.Context, file []byte, u *Upload) error {

	if err := d.setName(&u.PlanImport); err != nil {
		return err
	}

	if err := d.heap.hold(int64(len(file)) * parsedByteBytes); err != nil {
		return err
	}

	report := jobs.NewReport()
	report.Format = jobs.FormatCSV

	plan := mapping.ReadPlan(file, mapping.PlanOptions{Map: u.Map, Saved: u.Saved, Currency: d.currency}, report)
	d.preview.File, d.preview.FileNotes = report, report.Notes
	d.learned = plan.Learned
	u.Notes, u.Learned = report.Notes, plan.Learned

	if len(report.Refused) > 0 {
		return nil
	}

	if plan.IsPriceList {
		d.priceList = digestOf(sha256.Sum256(file), u.Map)
	}

	if err := d.heap.hold(d.bytesOfRows(plan)); err != nil {
		return err
	}

	return d.addRows(ctx, plan)
}

// bytesOfRows estimates the peak memory of the plan of a file that was read.
func (d *draft) bytesOfRows(plan *mapping.Plan) int64 {
	size := d.bytesOfRunning()

	for _, row := range slices.Concat(plan.Rows, plan.Blank) {
		size += newRowBytes

		for _, column := range [...]string{planfile.Products, planfile.Collections, planfile.Stores} {
			size += int64(len(row.Cells.List(column))) * namedItemBytes
		}
	}

	return size
}

// addRows adds the edits of a file that was read, or else the problems of its rows.
func (d *draft) addRows(ctx context.Context, plan *mapping.Plan) error {
	items, err := d.lists.ItemResolver(ctx, d.view, d.project.Ordinal)
	if err != nil {
		return domain.ViewError(d.call, err)
	}

	reader := &rowReader{
		draft: d, items: items, dateOrder: plan.DateOrder, hasItemNumbers: plan.HasItemNumbers,
		lines: map[string]int64{}, subjects: map[string]string{},
	}

	if plan.IsPriceList {
		if err := reader.preparePriceList(ctx); err != nil {
			return err
		}
	}

	rows, invalid := reader.promotionRows(plan.Rows)
	problems := append(d.preview.Errors, slices.Concat(plan.Unreadable, invalid)...)

	var edits []*edit

	for _, row := range rows {
		if e, err := reader.editOf(row); err != nil {
			problems = append(problems, reader.problemsOf(row, err)...)
		} else {
			edits = append(edits, e)
		}
	}

	if plan.IsPriceList {
		problems = append(problems, reader.addPriceList(edits, plan.Blank)...)
	} else {
		problems = append(problems, reader.addEdits(edits)...)
	}

	slices.SortStableFunc(problems, func(a, b wire.PlanProblem) int { return cmp.Compare(a.Line, b.Line) })

	d.preview.Errors, d.preview.File.Rejected = problems, int64(len(problems))

	return nil
}

func (d *draft) promotionByID(id string) (*promotion, error) {
	m, exists := d.findCampaign(id)
	damage := fieldnames.CheckIdentifier("source_id", id)

	switch {
	case id == "":
		return nil, planfile.Invalid(planfile.ID, "is required")
	case len(id) > catalog.RefBytesMax:
		return nil, planfile.Invalid(planfile.ID, fmt.Sprintf("is longer than %d bytes", catalog.RefBytesMax))
	case !exists && damage != "":
		return nil, planfile.Invalid(planfile.ID, damage)
	case !exists:
		return newPromotion(id), nil
	case m.Deleted != 0:
		return nil, planfile.Invalid(planfile.ID, "refers to a deleted campaign")
	case !m.Automatic:
		return nil, planfile.Invalid(planfile.ID, "refers to a campaign that is not an automatic promotion")
	}

	return d.promotionOf(m), nil
}
