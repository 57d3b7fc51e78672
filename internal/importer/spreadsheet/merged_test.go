package spreadsheet

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
)

// Without this the first code ends, and those beside the same merged day never do.
func TestAMergedCellCountsForAllItsRows(t *testing.T) {
	f := func(merges string, notes []string, want string) {
		t.Helper()
		rows := header
		for i, note := range notes {
			code, cell := fmt.Sprintf(`<c r="A%d"><v>%d</v></c>`, i+2, i+2), ""
			switch note {
			case "":
			case "empty":
				code = ""
			case "=":
				cell = fmt.Sprintf(`<c r="B%d"><f>A1</f></c>`, i+2)
			default:
				cell = fmt.Sprintf(`<c r="B%d" t="inlineStr"><is><t>%s</t></is></c>`, i+2, note)
			}
			rows += fmt.Sprintf(`<row r="%d">%s%s</row>`, i+2, code, cell)
		}
		file := book(t, "", map[string]string{"xl/worksheets/sheet1.xml": `<worksheet><sheetData>` + rows + `</sheetData><mergeCells>` + merges + `</mergeCells></worksheet>`})
		table, err := Open(strings.NewReader(file), int64(len(file)), Options{})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for cells, err := table.Read(); !errors.Is(err, io.EOF); cells, err = table.Read() {
			var bad *RowError
			if errors.As(err, &bad) {
				cells = []string{"bad"}
			} else if err != nil {
				t.Fatal(err)
			}
			got = append(got, strings.Join(cells, ""))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", merges, got, want)
		}
	}
	f(`<mergeCell ref="B2:B4"/>`, []string{"x", "", "", ""}, "2x 3x 4x 5")
	f(`<mergeCell ref="B4:C5"/><x:mergeCell  ref='B2:B3'></x:mergeCell>`, []string{"x", "", "y", ""}, "2x 3x 4y 5y")
	f(`<mergeCell ref="B2:B4"/>`, []string{"x", "empty", ""}, "2x 4x")
	f(`<mergeCell ref="B1:B2"/><mergeCell ref="A3:B3"/>`, []string{"", ""}, "2 3")
	f(`<mergeCell ref="B2:B3"/>`, []string{"=", "", ""}, "bad bad 4")
	f(``, []string{`&lt;mergeCell ref="B2:B3"/>`, ""}, `2<mergeCell ref="B2:B3"/> 3`)
}
