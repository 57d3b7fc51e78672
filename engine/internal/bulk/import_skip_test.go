package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this who moves in takes a code for some products as one for everything, or none of the file.
func TestCodesWithUnsupportedConditionsAreSkipped(t *testing.T) {
	f := func(file, column string) {
		t.Helper()
		w := newWorld(t, 1)
		if got := w.importedAs("", jobs.FormatCSV, file, wire.ImportHints{}); strings.Contains(got, "created") {
			t.Errorf("without a word: %s", got)
		}
		got := w.importedAs("", jobs.FormatCSV, file, wire.ImportHints{Skip: []string{column}})
		if !strings.HasPrefix(got, "1 created\n") || !strings.Contains(got, "BOOTS20") || strings.Contains(got, "TEA15") {
			t.Errorf("%s: %s", column, got)
		}
	}
	f("Name,Value,Value Type,Type,Discount Class,Times Used In Total,Usage Limit Per Code,Status,Start,End\n"+
		"TEA15,-15.0,percentage,Amount Off,order,0,100,Active,2026-03-01 00:00:00 +0100,\n"+
		"BOOTS20,-20.0,percentage,Amount Off,product,0,100,Active,2026-03-01 00:00:00 +0100,\n", "Discount Class")
	f("Code,Discount,Product\nTEA15,15%,\nBOOTS20,20%,boots\n", "Product")
}

// Without this a code that somebody has left out comes in by its other row, and without its limits.
func TestSkippedCodeSkipsAllItsRows(t *testing.T) {
	f := func(header, out, twin, other string, opts wire.ImportHints) {
		t.Helper()
		for _, rows := range [...]string{out + twin, twin + out} {
			w, file := newWorld(t, 1), header+rows+other
			if opts.Skip == nil {
				opts.Answers = w.answerAll(file, map[string]string{wire.QuestionBalance: wire.MeansSkip})
			}
			w.hasAll(w.drySaying(file, opts), `"codes_count":1,`, `"refused":[]`, "has the same code as another row")
			if got := w.importedAs("", jobs.FormatCSV, file, opts); !strings.HasPrefix(got, "1 created\n") || strings.Contains(got, "OTHER") {
				t.Errorf("%s: %s", file, got)
			}
		}
	}
	const shop = "Name,Value,Value Type,Type,Discount Class,Times Used In Total,Applies Once Per Customer,Usage Limit Per Code\n"
	const off = ",-10.0,percentage,Amount Off,"
	f(shop, "MOIN"+off+"order,140,1,\n", "moin"+off+"order,0,,\n", "OTHER"+off+"order,0,,\n", wire.ImportHints{Skip: []string{codefile.UsersColumn}})
	f(shop, "MOIN"+off+"product,0,,\n", "moin"+off+"order,0,,\n", "OTHER"+off+"order,0,,\n", wire.ImportHints{Skip: []string{"Discount Class"}})
	f("Code,Discount,Limit,Product\n", "MOIN,10%,5,boots\n", "moin,12%,5,\n", "OTHER,10%,5,\n", wire.ImportHints{Skip: []string{"Product"}})
	f("Card number,Gift amount,Balance\n", "MOIN-1,$20.00,\n", "moin-1,$20.00,$5.00\n", "OTHER-1,$20.00,$5.00\n", wire.ImportHints{})

	w := newWorld(t, 1)
	if request := w.dryWith("Code,Discount,Limit\nMOIN,10%,5\nmoin,10%,5\n").Questions; len(request) > 0 {
		t.Errorf("rows that differ only in the case of the code raise questions: %+v", request)
	}
	const twice = "Code,Discount,Limit\nMOIN,10%,5\nmoin,12%,5\n"
	w.hasAll(w.dryWith(twice).Questions, `"value":"10%"`, `"value":"12%"`)
	w.hasAll(w.dryWith(twice, "line 2:skip"), `"codes_count":1,`, "so this row is imported")
	w.hasAll(w.dryWith(twice, "MOIN:skip"), `"codes_count":0,`)
}
