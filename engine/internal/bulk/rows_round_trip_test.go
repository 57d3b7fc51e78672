package bulk

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this customers who move to another server lose a part of their profile, or a phone gets an
// apostrophe by which nobody finds them; and products get prices a hundred times as high.
func TestExportsImportOnAnotherServer(t *testing.T) {
	here, exists, ctx := newWorld(t, 1), newWorld(t, 1), context.Background()
	const fields = `"parameters":{"fields":["id","source_id","name","email","phone","birthdate","address_line_1","address_city","metadata"],"order":"created_at"}`
	for _, customer := range []string{
		`{"source_id":"ann","name":"=Ann, \"A\"","email":"ann@example.com","phone":"+49 151 7654321","birthdate":"1990-02-28","address":{"line_1":"1 Quay\nrear","city":"Köln"},"metadata":{"level":3,"tags":["a"]}}`,
		`{"email":"bob@example.com"}`, `{"name":"Nobody"}`, `{"source_id":"cy","email":"none"}`,
	} {
		_, err := here.Customers.PutCustomer(ctx, here.Call, bootstraptest.Decode[wire.Customer](t, customer))
		here.OK(err)
	}
	file := here.export("customer", fields)
	if r := exists.rows(wire.AsyncCustomersImport, jobs.FormatCSV, file).Result; r.DoneCount != 4 || r.FailedCount != 0 {
		t.Fatalf("%+v\n%s", r, file)
	}
	ann, err := exists.Customers.Customer(ctx, exists.Call, "ann")
	exists.OK(err)
	if ann.Name != `=Ann, "A"` || ann.Phone != "+49 151 7654321" || ann.Birthdate != "1990-02-28" || ann.Address.Line1 != "1 Quay\nrear" || string(ann.Metadata) != `{"level":3,"tags":["a"]}` {
		t.Errorf("%+v %s\n%s", ann, ann.Metadata, file)
	}
	// The same file on its own server changes nobody, and makes nobody new.
	here.rows(wire.AsyncCustomersImport, jobs.FormatCSV, file)
	if again := here.export("customer", fields); again != file {
		t.Errorf("after its own import the export is\n%s\nbefore\n%s", again, file)
	}

	_, err = here.Campaigns.PutProduct(ctx, here.Call, "", bootstraptest.Decode[wire.ProductPut](t, `{"source_id":"boot","name":"Boot","price":9050,"attributes":["color","size"]}`))
	here.OK(err)
	exists.rows(wire.AsyncProductsImport, jobs.FormatCSV, here.export("product", `"parameters":{}`))
	boot, err := exists.Campaigns.Product(ctx, exists.Call, "boot")
	exists.OK(err)
	if boot.Price.Value != 9050 || len(boot.Attributes) != 2 || len(boot.Metadata) > 2 {
		t.Errorf("%+v %s", boot, boot.Metadata)
	}
}

// Without this a list from a spreadsheet with a title is refused, or read in the wrong encoding
// without a word.
func TestRowsOfAnyTable(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	accepted, err := w.ImportRows(ctx, w.Call, wire.AsyncCustomersImport, jobs.FormatCSV, strings.NewReader("Our customers\r\n\r\nSource_ID;Name;Stadt\r\nk1;J\xfcrgen;K\xf6ln\r\n;;\r\n"))
	w.OK(err)
	if accepted.Notes == nil || strings.Join(*accepted.Notes, "; ") != "read as Windows-1252; 1 row above the header skipped" {
		t.Errorf("%+v", accepted.Notes)
	}
	w.awaitJobs()
	if customer, err := w.Customers.Customer(ctx, w.Call, "k1"); err != nil || customer.Name != "Jürgen" || customer.Address == nil || customer.Address.City != "Köln" {
		t.Errorf("%v %+v", err, customer)
	}
}
