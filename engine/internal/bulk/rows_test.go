package bulk

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) rows(kind string, format string, file string) *wire.AsyncAction {
	w.Helper()
	ctx := context.Background()
	accepted, err := w.ImportRows(ctx, w.Call, kind, format, strings.NewReader(file))
	w.OK(err)
	w.awaitJobs()
	job, err := w.AsyncAction(ctx, w.Call, accepted.AsyncActionID)
	w.OK(err)
	if job.Status != wire.AsyncDone || job.Type != kind {
		w.Fatalf("%+v: %+v", job, job.Result)
	}
	return job
}

// Without this a shop that moves in has prices a hundred times as high, customers without an
// address, or numbers that its rules cannot compare.
func TestFilesOfCustomersAndProducts(t *testing.T) {
	w, ctx := newWorld(t, 1), context.Background()
	_, err := w.Campaigns.PutMetadataSchema(ctx, w.Call, "", &wire.MetadataSchemaPut{RelatedObject: "product",
		Properties: wire.Raw(`{"Weight":{"type":"number","optional":true},"Tags":{"type":"string","array":true,"optional":true}}`)})
	w.OK(err)
	done := w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "Name,source_id,price,attributes,Weight,Tags,Season\n"+
		`Boot,boot,90.5,"color,size",1.5,"warm,high",winter`+"\n"+
		"Hat,hat,12.345,,,,\nCap,cap,,,heavy,,\n,,,,,,x\n")
	if r := done.Result; r.DoneCount != 1 || r.FailedCount != 3 || r.Failed[0].Code != "" && r.Failed[0].Code != "hat" || r.Failed[1].Code != "cap" {
		t.Errorf("%+v", r)
	}
	boot, err := w.Campaigns.Product(ctx, w.Call, "boot")
	w.OK(err)
	if boot.Price.Value != 9050 || len(boot.Attributes) != 2 || string(boot.Metadata) != `{"Season":"winter","Tags":["warm","high"],"Weight":1.5}` {
		t.Errorf("%+v %s", boot, boot.Metadata)
	}
	w.rows(wire.AsyncSKUsImport, jobs.FormatCSV, "product_id,source_id,sku,price,currency,attributes\nboot,boot-44,Boot 44,95,JPY,{'color':'blue'}\n")
	sku, err := w.Campaigns.SKU(ctx, w.Call, "boot-44")
	w.OK(err)
	if sku.Price.Value != 95 || string(sku.Attributes) != `{"color":"blue"}` || sku.ProductID != boot.ID {
		t.Errorf("%+v", sku)
	}
	w.rows(wire.AsyncProductsUpdate, jobs.FormatJSON, `[{"source_id":"boot","price":7000,"metadata":{"Season":null}}]`)
	if boot, err = w.Campaigns.Product(ctx, w.Call, "boot"); err != nil || boot.Price.Value != 7000 || boot.Name != "Boot" || strings.Contains(string(boot.Metadata), "Season") {
		t.Errorf("%v %+v", err, boot)
	}

	w.rows(wire.AsyncCustomersImport, jobs.FormatCSV, "Name,Source_id,Email,Address_City,Address_Country,level\nAnn,ann,ann@example.com,Ulm,DE,gold\n")
	ann, err := w.Customers.Customer(ctx, w.Call, "ann")
	w.OK(err)
	if ann.Name != "Ann" || ann.Address == nil || ann.Address.City != "Ulm" || string(ann.Metadata) != `{"level":"gold"}` {
		t.Errorf("%+v", ann)
	}
	// A shop brings its orders along: whoever ordered is not new any more.
	w.rows(wire.AsyncOrdersImport, jobs.FormatJSON, `[{"source_id":"old-1","status":"PAID","amount":700,"customer":{"source_id":"ann"}}]`)
	w.OK(w.Domain.Views.WaitFor(ctx, 0, w.Core.Shards[0].State.LastSeq()))
	if ann, err = w.Customers.Customer(ctx, w.Call, "ann"); err != nil || ann.Summary.Orders.TotalCount != 1 {
		t.Errorf("%v %+v", err, ann.Summary)
	}
	w.Create("A", `{"discount":{"type":"PERCENT","percent_off":10},"metadata":{"old":1}}`)
	for kind, req := range map[string]wire.MetadataChange{
		wire.AsyncVouchersMetadata:  {Codes: []string{"A", "NONE"}, Metadata: wire.Raw(`{"shop":"Ulm"}`)},
		wire.AsyncCustomersMetadata: {SourceIDs: []string{"ann"}, Metadata: wire.Raw(`{"shop":"Ulm"}`)},
	} {
		_, err := w.ChangeMetadata(ctx, w.Call, kind, &req)
		w.OK(err)
	}
	w.awaitJobs()
	if ann, err = w.Customers.Customer(ctx, w.Call, "ann"); err != nil || string(ann.Metadata) != `{"level":"gold","shop":"Ulm"}` {
		t.Errorf("%v %s", err, ann.Metadata)
	}
	if got := w.Voucher("A").Metadata; string(got) != `{"old":1,"shop":"Ulm"}` {
		t.Errorf("%s", got)
	}
	for file, want := range map[string]string{"name\nBoot\n": "source_id", "source_id,Source_ID\na,b\n": "Duplicate column", "source_id\n": "no rows"} {
		_, err := w.ImportRows(ctx, w.Call, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader(file))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", file, err)
		}
	}
}
