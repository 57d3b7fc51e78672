package mapping

import (
	"archive/zip"
	"bytes"
	"errors"
	"maps"
	"testing"
	"testing/fstest"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

func planWorkbook(t testing.TB) string {
	text := func(cell string) string { return `<c t="inlineStr"><is><t>` + cell + `</t></is></c>` }
	file := func(content string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(content)} }

	parts := fstest.MapFS{
		"[Content_Types].xml":        file(`<Types/>`),
		"_rels/.rels":                file(`<Relationships><Relationship Id="rId1" Type="x/officeDocument" Target="xl/workbook.xml"/></Relationships>`),
		"xl/workbook.xml":            file(`<workbook xmlns:r="r"><sheets><sheet name="Plan" r:id="rId1"/></sheets></workbook>`),
		"xl/_rels/workbook.xml.rels": file(`<Relationships><Relationship Id="rId1" Type="x/worksheet" Target="worksheets/sheet1.xml"/></Relationships>`),
		"xl/worksheets/sheet1.xml": file(`<worksheet><sheetData><row>` + text("ID") + text("Type") + text("Value") + text("Products") + `</row><row>` +
			text("007") + text("Percent off") + `<c><v>20</v></c>` + text("Thé|Mint") + `</row></sheetData></worksheet>`),
	}

	var workbook bytes.Buffer

	archive := zip.NewWriter(&workbook)
	if err := errors.Join(archive.AddFS(parts), archive.Close()); err != nil {
		t.Fatal(err)
	}

	return workbook.String()
}

// savedPlans holds one plan as different programs save it.
func savedPlans(t testing.TB) map[string]string {
	return map[string]string{
		"plain":      "id,type,value,products\n007,percent_off,20,Thé|Mint",
		"escaped":    "\ufeffid,type,value,products,cost\n'007,percent_off,20,\"Thé|Mint\",1.00\nTotal,,,,1.00\n",
		"semicolons": "Week 2;;;;\r\n\r\nID;Type;Value;Products;Notes\r\n007; PERCENT OFF ;20;Th\xe9|Mint;\r\n;;;;\r\n",
		"workbook":   planWorkbook(t),
	}
}

func TestPlanIsReadHoweverItWasSaved(t *testing.T) {
	want := planfile.Cells{"id": "007", "type": "percent_off", "value": "20", "products": "Thé|Mint"}

	for name, file := range savedPlans(t) {
		var report wire.ImportReport

		plan := ReadPlan([]byte(file), PlanOptions{}, &report)
		if len(report.Refused) > 0 || len(plan.Rows) != 1 || !maps.Equal(plan.Rows[0].Cells, want) {
			t.Errorf("%s: rows = %v, want %v; refused: %q", name, plan.Rows, want, report.Refused)
		}
	}
}

func FuzzReadPlan(f *testing.F) {
	for _, file := range savedPlans(f) {
		f.Add([]byte(file), "value=start_date")
	}

	f.Add([]byte("SKU,Product,Price,Sale price (EUR),Discount %\nTEA,Tea,5,4,\nMUG,Mug,9,,0.2\n"), "Discount %=percent_fraction")
	f.Add([]byte(planWorkbook(f)), "@sheet=plan")

	f.Fuzz(func(t *testing.T, file []byte, entry string) {
		var report wire.ImportReport

		for _, row := range ReadPlan(file, PlanOptions{Map: []string{entry}}, &report).Rows {
			_, hasID := row.Cells[planfile.ID]
			_, hasProducts := row.Cells[planfile.Products]
			_, hasCollections := row.Cells[planfile.Collections]

			if !hasID && !hasProducts && !hasCollections && len(report.Refused) == 0 {
				t.Errorf("line %d was accepted without a column that identifies it", row.Line)
			}
		}
	})
}
