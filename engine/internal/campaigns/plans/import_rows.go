package plans

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// rowReader turns the rows of one file into edits.
type rowReader struct {
	*draft
	items     *lists.ItemResolver
	dateOrder string

	hasItemNumbers bool // see mapping.Plan

	lines    map[string]int64  // of each promotion so far
	subjects map[string]string // the catalog.Listing.Subject of each row without an ID

	// These apply to a price list.
	waiting  []*extent                      // see readWaitingRows
	variants map[string][]*catalog.Document // see variantsByParent
}

// promotionRows returns one row in Scrip's own columns for each promotion.
func (r *rowReader) promotionRows(written []planfile.Row) (rows []planfile.Row, problems []wire.PlanProblem) {
	reject := func(row planfile.Row, err error) {
		problems = append(problems, r.problemOf(row.Line, row.Cells[planfile.ID], err))
	}

	for _, row := range written {
		err := row.Cells.Expand()
		if r.hasItemNumbers && err == nil {
			err = r.resolveItemNumbers(row.Cells)
		}

		if _, hasID := row.Cells[planfile.ID]; !hasID && err == nil {
			err = r.identifyPrice(row.Cells)
		}

		if err != nil {
			reject(row, err)
			continue
		}

		r.checkRegularPrice(row.Cells)
		rows = append(rows, row)
	}

	rows = planfile.Merge(rows, reject)

	return rows, problems
}

func (r *rowReader) editOf(row planfile.Row) (*edit, error) {
	p, err := r.promotionOfRow(row.Cells[planfile.ID])
	if err != nil {
		return nil, err
	}

	if first, isRepeated := r.lines[r.refOf(p.campaign)]; isRepeated {
		return nil, planfile.Invalid(planfile.ID, fmt.Sprintf("is already in line %d", first))
	}

	r.lines[r.refOf(p.campaign)] = row.Line

	after, err := r.parseRow(p, row.Cells)
	if err != nil {
		return nil, err
	}

	return &edit{promotion: p, line: row.Line, after: *after}, nil
}

func (r *rowReader) promotionOfRow(id string) (*promotion, error) {
	if r.priceList != "" {
		return newPromotion(id), nil
	}

	return r.promotionByID(id)
}

// addEdits adds the edits of rows, and returns their problems.
func (r *rowReader) addEdits(edits []*edit) (problems []wire.PlanProblem) {
	for _, e := range edits {
		r.notes.add(e, r.view.Time())

		if err := r.add(e); err != nil {
			problems = append(problems, r.problemOf(e.line, idOf(e.campaign), err))
		}
	}

	return problems
}

// problemsOf describes the error of a row. In a merged row, each unknown product gets its own line.
func (r *rowReader) problemsOf(row planfile.Row, err error) (problems []wire.PlanProblem) {
	whole := r.problemOf(row.Line, row.Cells[planfile.ID], err)

	if whole.Field == planfile.Products || whole.Field == planfile.Collections {
		for _, part := range row.Parts {
			if _, err := r.parseTargets(part.Cells, nil); err != nil {
				problems = append(problems, r.problemOf(part.Line, whole.ID, err))
			}
		}
	}

	if problems == nil {
		return []wire.PlanProblem{whole}
	}

	return problems
}
