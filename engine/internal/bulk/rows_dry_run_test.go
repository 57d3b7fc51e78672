package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a list is tried on the customers themselves; or a dry run finds a row good that the import refuses.
func TestRowsDryRun(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,name,price\nboot,Boot,90\n")
		f := func(kind, format, file string, rejected int64, terms string) *wire.ImportReport {
			t.Helper()
			before, index := w.written(), w.Core.Catalog.View().Index()
			r, err := w.TryRows(t.Context(), w.Call, kind, format, strings.NewReader(file))
			w.OK(err)
			if after := w.written(); after != before || w.Core.Catalog.View().Index() != index {
				t.Errorf("%s: a dry run wrote something", kind)
			}
			told := strings.Join(r.Refused, " ")
			for _, item := range r.Rejects {
				told += " " + item.Code + ": " + item.Details
			}
			if r.Rejected != rejected || !strings.Contains(told, terms) {
				t.Errorf("%s: %d rows rejected, want %d: %s", kind, r.Rejected, rejected, told)
			}
			if len(r.Refused) > 0 {
				return r
			}
			if done := w.rows(kind, format, file); done.Result.FailedCount != rejected {
				t.Errorf("%s: the dry run rejects %d rows, and the import %d", kind, rejected, done.Result.FailedCount)
			}
			return r
		}
		r := f(wire.AsyncCustomersImport, jobs.FormatCSV, "source_id,email,city,Shoe Size\nann,ann@shop.example,Riga,38\nbob,bob,,\n", 1, "not an email address")
		if r.Rows != 2 || len(r.Columns) != 4 || r.Columns[0].Field != "source_id" || len(r.MetadataColumns) == 0 || len(r.Objects) != 1 || !strings.Contains(string(r.Objects[0]), "ann@shop.example") {
			t.Errorf("%+v", r)
		}
		f(wire.AsyncCustomersImport, jobs.FormatCSV, "colour,size\nred,3\n", 0, "no recognized column")
		f(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,name,price\nboot,Boots,95\nlace,Lace,1.2.3\n", 1, "price")
		f(wire.AsyncSKUsImport, jobs.FormatCSV, "product_id,source_id,price\nboot,boot-44,95\nhat,hat-1,20\n", 1, "hat")
		f(wire.AsyncOrdersImport, jobs.FormatJSON, `[{"source_id":"o-1","amount":500,"customer":{"source_id":"new"}},{"source_id":"o-2","amount":-1}]`, 1, "amount")
	})
}

// written is how many records all shards have.
func (w *world) written() (n uint64) {
	for _, g := range w.Core.Shards {
		n += g.State.LastSeq()
	}
	return n
}
