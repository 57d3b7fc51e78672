package cli

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/dialect"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// promptLosses prompts to skip or drop each unsupported column. The import reports other rejections.
func (a *app) promptLosses(rejected []string, all []wire.ImportLoss, codes *importCmd) (rerun bool, err error) {
	for _, reason := range rejected {
		found := losses.FindStringSubmatch(reason)
		if found == nil || codes == nil || slices.Contains(slices.Concat(codes.Drop, codes.Skip), unquoted(found[1])) {
			continue
		}
		a.notef("\n%s", server.OneLine(reason))
		a.printLosses(all, unquoted(found[1]))
		if err := a.promptLoss(unquoted(found[1]), all, codes); err != nil {
			return false, err
		}
		rerun = true
	}
	return rerun, nil
}

// promptLoss adds the answer for one column to codes.
func (a *app) promptLoss(column string, all []wire.ImportLoss, codes *importCmd) error {
	a.notef("      a  skip the codes that would lose it\n      b  import them without it")
	question := "Answer (a or b): "

	var keep *bool

	switch {
	case slices.ContainsFunc(all, func(l wire.ImportLoss) bool { return l.Column == column && l.Keepable }):
		a.notef("      c  keep it, through an automatic promotion")
		keep = &codes.KeepFreeShipping
	case dialect.SameName(column, dialect.SaleExclusionColumn) && !codes.KeepSaleExclusion:
		a.notef("      c  keep it, for the sale prices that Scrip sets")
		keep = &codes.KeepSaleExclusion
	}

	if keep != nil {
		question = "Answer (a, b or c): "
	}

	for {
		switch line, ok := a.prompt(question); {
		case !ok:
			return errUnanswered
		case line == "a":
			codes.Skip = append(codes.Skip, column)
		case line == "b":
			codes.Drop = append(codes.Drop, column)
		case line == "c" && keep != nil:
			*keep = true
		default:
			continue
		}

		return nil
	}
}

// printLosses previews the codes that would lose a column.
func (a *app) printLosses(all []wire.ImportLoss, column string) {
	at := slices.IndexFunc(all, func(l wire.ImportLoss) bool { return l.Column == column })
	if at < 0 {
		return
	}
	more := all[at].Codes
	for _, row := range all[at].Rows {
		if row.As != nil {
			more--
			a.notef("  %s", server.OneLine(formatRow(&row)))
		}
	}
	if more > 0 {
		a.notef("  and %d more", more)
	}
}
