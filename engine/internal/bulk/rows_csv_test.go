package bulk

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this the file of a spreadsheet makes customers without a name, whose metadata has one
// key that is the whole header.
func TestRowsOfASpreadsheet(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	done := w.rows(wire.AsyncCustomersImport, jobs.FormatCSV,
		"\xef\xbb\xbfSource Id;Name;E-Mail;Address-City;Shoe Size;\r\nann;Ann;ann@example.com;Ulm;38;\r\n;;;Ulm;39;\r\n")
	if r := done.Result; r.DoneCount != 1 || r.FailedCount != 1 {
		t.Errorf("%+v", r)
	}
	ann, err := w.Customers.Customer(ctx, w.Call, "ann")
	w.OK(err)
	if ann.Name != "Ann" || ann.Email != "ann@example.com" || ann.Address == nil || ann.Address.City != "Ulm" || string(ann.Metadata) != `{"Shoe Size":"38"}` {
		t.Errorf("%+v %s", ann, ann.Metadata)
	}
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id;name;price\nboot;Boot;90.5\n")
	w.rows(wire.AsyncSKUsImport, jobs.FormatCSV, "Product ID\tSource-ID\tprice\nboot\tboot-44\t95\n")
	sku, err := w.Campaigns.SKU(ctx, w.Call, "boot-44")
	w.OK(err)
	if boot, err := w.Campaigns.Product(ctx, w.Call, "boot"); err != nil || boot.Price.Value != 9050 || sku.Price.Value != 9500 || sku.ProductID != boot.ID {
		t.Errorf("%v %+v %+v", err, boot, sku)
	}
	for _, refused := range []struct{ kind, file, want string }{
		{wire.AsyncCustomersImport, "Source_ID:Name\na:b\n", "Separate cells with"},
		{wire.AsyncCustomersImport, "Source_ID;E-Mail;email\na;b;c\n", "Duplicate column"},
		{wire.AsyncProductsImport, "source_id:name\na:b\n", "Separate cells with"},
	} {
		_, err := w.ImportRows(ctx, w.Call, refused.kind, jobs.FormatCSV, strings.NewReader(refused.file))
		if err == nil || !strings.Contains(err.Error(), refused.want) {
			t.Errorf("%q: %v", refused.file, err)
		}
	}
}
