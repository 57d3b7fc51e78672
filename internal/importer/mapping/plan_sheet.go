package mapping

import (
	"bytes"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// sheetKey is a setting that Talk does not handle: it selects the header, and is never saved.
const sheetKey = "@sheet"

// cutSheet separates the selected sheet from the other entries of a mapping.
func cutSheet(entries []string) (sheet string, rest []string) {
	for _, text := range entries {
		key, value, _ := strings.Cut(text, "=")

		switch {
		case strings.TrimSpace(key) != sheetKey:
			rest = append(rest, text)
		case value == auto:
			sheet = ""
		default:
			sheet = strings.TrimSpace(value)
		}
	}

	return sheet, rest
}

// openPlan prefers a table with a column for the ID, so that a price list on an earlier sheet does not
// displace it.
func openPlan(file []byte, o PlanOptions) (table *spreadsheet.Table, t *Talk, err error) {
	sheet, entries := cutSheet(o.Map)

	for _, isHeader := range [...]func([]string) bool{isPlanHeader, isShopHeader} {
		table, err = spreadsheet.Open(bytes.NewReader(file), int64(len(file)), spreadsheet.Options{IsHeader: isHeader, Sheet: sheet, OffersSheets: true})
		if err != nil {
			return nil, nil, err
		}

		t = NewTalk(planFile, table.Header(), "", o.Saved)
		t.columnOptions = slices.Concat(planfile.Columns(), planfile.TypedColumns(), []string{fraction, ignore})
		t.Map(entries)

		if slices.Contains(t.statedFields(), planfile.ID) {
			break
		}
	}

	return table, t, nil
}

// sheetRows returns the row of the mapping table that selects a sheet, if there are several.
func sheetRows(table *spreadsheet.Table, entries []string) []wire.ImportMapping {
	open, all := table.Sheets()
	if len(all) < 2 {
		return nil
	}

	row := wire.ImportMapping{Key: sheetKey, Kind: "setting", Means: open, State: stateDetected, Options: all}
	if selected, _ := cutSheet(entries); selected != "" {
		row.State = stateMapped
	}

	return []wire.ImportMapping{row}
}
