package xlsxtest

import (
	"archive/zip"
	"errors"
	"fmt"
	"html"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
)

// Workbook returns a file with the sheets "Week 1", "Week 2" and so on. Each is given as unquoted CSV,
// whose numbers become numeric cells. A cell that starts with = is a formula without a result.
func Workbook(t testing.TB, sheets ...string) string {
	t.Helper()

	parts := fstest.MapFS{}
	add := func(name, content string) { parts[name] = &fstest.MapFile{Data: []byte(content)} }

	var names, links []byte

	for i, sheet := range sheets {
		names = fmt.Appendf(names, `<sheet name="Week %d" id="r%d"/>`, i+1, i)
		links = fmt.Appendf(links, `<Relationship Id="r%d" Type="x/worksheet" Target="%[1]d.xml"/>`, i)
		add(fmt.Sprintf("xl/%d.xml", i), "<worksheet><sheetData>"+rowsOf(sheet)+"</sheetData></worksheet>")
	}

	add("[Content_Types].xml", "<Types/>")
	add("xl/workbook.xml", "<workbook><sheets>"+string(names)+"</sheets></workbook>")
	add("xl/_rels/workbook.xml.rels", "<Relationships>"+string(links)+"</Relationships>")

	var file strings.Builder

	archive := zip.NewWriter(&file)
	if err := errors.Join(archive.AddFS(parts), archive.Close()); err != nil {
		t.Fatal(err)
	}

	return file.String()
}

func rowsOf(sheet string) string {
	var xml []byte

	for line := range strings.SplitSeq(sheet, "\n") {
		xml = append(xml, "<row>"...)

		for cell := range strings.SplitSeq(line, ",") {
			if _, err := strconv.ParseFloat(cell, 64); err == nil {
				xml = fmt.Appendf(xml, "<c><v>%s</v></c>", cell)
			} else if formula, isFormula := strings.CutPrefix(cell, "="); isFormula {
				xml = fmt.Appendf(xml, "<c><f>%s</f></c>", html.EscapeString(formula))
			} else {
				xml = fmt.Appendf(xml, `<c t="inlineStr"><is><t>%s</t></is></c>`, html.EscapeString(cell))
			}
		}

		xml = append(xml, "</row>"...)
	}

	return string(xml)
}
