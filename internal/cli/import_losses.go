package cli

import (
	"slices"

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
		a.notef("      a  skip the codes that would lose it\n      b  import them without it")
		for line, ok := "", true; line != "a" && line != "b"; {
			switch line, ok = a.prompt("Answer (a or b): "); {
			case !ok:
				return false, errUnanswered
			case line == "a":
				codes.Skip = append(codes.Skip, unquoted(found[1]))
			case line == "b":
				codes.Drop = append(codes.Drop, unquoted(found[1]))
			}
		}
		rerun = true
	}
	return rerun, nil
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
