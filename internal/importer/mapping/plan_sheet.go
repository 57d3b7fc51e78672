package mapping

import (
	"bytes"
	"cmp"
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

// openPlan selects the sheet and its header row. It prefers a table with a column for the ID, so that a
// price list on an earlier sheet does not displace it. For the same reason, furtherHeaders come last.
func openPlan(file []byte, o PlanOptions) (table *spreadsheet.Table, t *Talk, err error) {
	sheet, entries := cutSheet(o.Map)

	searches := [...]struct {
		isHeader func([]string) bool
		suffices func(*Talk) bool
	}{
		{isPlanHeader, (*Talk).statesID},
		{isCommonShopHeader, (*Talk).mayBePlan},
		{isShopHeader, (*Talk).mayBePlan},
	}

	for _, search := range searches {
		table, err = spreadsheet.Open(bytes.NewReader(file), int64(len(file)), spreadsheet.Options{IsHeader: search.isHeader, Sheet: sheet, OffersSheets: true})
		if err != nil {
			return nil, nil, err
		}

		t = NewTalk(planFile, table.Header(), "", o.Saved)
		t.columnOptions = slices.Concat(planfile.Columns(), planfile.TypedColumns(), []string{fraction, planfile.RegularPrice, planfile.Currency, ignore})
		t.Map(entries)

		if search.suffices(t) {
			break
		}
	}

	return table, t, nil
}

func (t *Talk) statesID() bool { return slices.Contains(t.statedFields(), planfile.ID) }

// mayBePlan reports whether a table has IDs or values, without which it cannot be imported.
func (t *Talk) mayBePlan() bool {
	for i, field := range t.statedFields() {
		if field = cmp.Or(field, subjectOf(t.names[i])); field == planfile.ID || isValueField(field) {
			return true
		}
	}

	return false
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
