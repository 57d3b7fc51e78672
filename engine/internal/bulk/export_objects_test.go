package bulk

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// export asks for an export, and returns its file.
func (w *world) export(object, parameters string) string {
	w.Helper()
	x, err := w.CreateExport(context.Background(), w.Call, bootstraptest.Decode[wire.ExportCreate](w, fmt.Sprintf(`{"exported_object":%q,%s}`, object, parameters)))
	w.OK(err)
	return w.exported(x.ID)
}

// exported waits for an export, and returns its file.
func (w *world) exported(id string) string {
	w.Helper()
	ctx := context.Background()
	for {
		seen := w.Core.Catalog.View().Index()
		x, err := w.Export(ctx, w.Call, id)
		w.OK(err)
		if x.Status == wire.ExportError {
			w.Fatalf("%+v", x)
		}
		if x.Status == wire.ExportDone {
			break
		}
		w.OK(w.Core.CatLog.WaitApplied(ctx, seen+1))
	}
	f, err := w.ExportFile(ctx, w.Call, id)
	w.OK(err)
	var out bytes.Buffer
	w.OK(f.Write(ctx, w.Call, &out, 0, f.Size()))
	return out.String()
}

// Without this a file for people has a hundred times the money, or a hundredth of a percentage, and what is imported again
// has another price.
func TestExportsInUnitsOfTheCurrency(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500000,"currency":"HUF"}}`)
	w.Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":550}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10,"amount_limit":2000}}`)
	w.Redeem("CARD", `,"order":{"amount":300000,"currency":"HUF"}`)
	f := func(object, parameters, want string) {
		t.Helper()
		if got := w.export(object, `"amounts":"major","parameters":`+parameters); got != want {
			t.Errorf("%s %s:\n%s\nwant\n%s", object, parameters, got, want)
		}
	}
	f("voucher", `{"order":"code"}`, "code,voucher_type,value,discount_type,currency\nCARD,GIFT_VOUCHER,2000.00,,HUF\nFIVE,DISCOUNT_VOUCHER,5.50,AMOUNT,USD\nTEN,DISCOUNT_VOUCHER,10,PERCENT,USD\n")
	f("voucher", `{"order":"code","fields":["code","discount_amount_limit","redemption_count"]}`, "code,discount_amount_limit,redemption_count\nCARD,,1\nFIVE,,0\nTEN,20.00,0\n")
	f("voucher_transactions", `{"order":"created_at","fields":["type","amount","balance"]}`, "type,amount,balance\nCREDITS_ADDITION,5000.00,5000.00\nCREDITS_REDEMPTION,-3000.00,2000.00\n")
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,name,price\nboot,Boot,90.50\n")
	for _, parameters := range []string{`{}`, `{"fields":["source_id","price"]}`} {
		file := w.export("product", `"amounts":"major","parameters":`+parameters)
		w.rows(wire.AsyncProductsImport, jobs.FormatCSV, file)
		if boot, err := w.Campaigns.Product(context.Background(), w.Call, "boot"); err != nil || boot.Price.Value != 9050 || !strings.Contains(file, "90.50") {
			t.Errorf("%v: a boot costs %d after an import of %s", err, boot.Price.Value, file)
		}
	}
}

// Without this an export lacks objects or columns, has those that its filters leave out, or a
// spreadsheet runs what a customer wrote.
func TestExports(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.TenPercent("Spring", "", "")
	w.Add("Spring", "S1", `{"metadata":{"note":"a \"b\",c"}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_id":"=1+1"}`)
	_, err := w.Customers.PutCustomer(ctx, w.Call, bootstraptest.Decode[wire.Customer](t, `{"source_id":"ann","name":"=HYPERLINK(\"http://x\")","address":{"city":"Riga"},"phone":"+371 1"}`))
	w.OK(err)
	w.Redeem("CARD", `,"customer":{"source_id":"=1+1"},"order":{"amount":200}`)
	id := w.Redeem("S1", `,"customer":{"source_id":"ann"},"order":{"amount":1000,"source_id":"o1"}`).ID

	f := func(object, parameters, want string) {
		t.Helper()
		if got := w.export(object, parameters); got != want {
			t.Errorf("%s %s:\n%s\nwant\n%s", object, parameters, got, want)
		}
	}
	f("voucher", `"parameters":{"order":"code"}`, "code,voucher_type,value,discount_type,currency\nCARD,GIFT_VOUCHER,300,,USD\nS1,DISCOUNT_VOUCHER,10,PERCENT,\n")
	f("voucher", `"parameters":{"order":"created_at","fields":["code","active","customer_source_id","redemption_count","metadata.note"]}`,
		"code,active,customer_source_id,redemption_count,metadata.note\nS1,true,,1,\"a \"\"b\"\",c\"\nCARD,true,'=1+1,1,\n")
	f("voucher", `"format":"jsonl","parameters":{"fields":["code","gift_balance"],"filters":{"voucher_type":{"conditions":{"$is":["GIFT_VOUCHER"]}}}}`,
		`{"code":"CARD","gift_balance":300}`+"\n")
	f("customer", `"parameters":{"fields":["name","address_city","phone","orders_total_amount"],"filters":{"source_id":{"conditions":{"$is":["ann"]}}}}`,
		"name,address_city,phone,orders_total_amount\n\"'=HYPERLINK(\"\"http://x\"\")\",Riga,'+371 1,1000\n")
	f("redemption", `"parameters":{"campaign_id":"Spring","fields":["id","voucher_code","campaign","customer_source_id","order_amount","result"]}`,
		"id,voucher_code,campaign,customer_source_id,order_amount,result\n"+id+",S1,Spring,ann,1000,SUCCESS\n")
	f("redemption", `"parameters":{"order":"date","fields":["voucher_code","status","discount_amount","gift_amount"]}`, "voucher_code,status,discount_amount,gift_amount\nCARD,SUCCEEDED,200,200\nS1,SUCCEEDED,100,\n")
	f("voucher_transactions", `"parameters":{"order":"created_at","fields":["voucher_code","amount"]}`, "voucher_code,amount\nCARD,500\nCARD,-200\n")
	f("order", `"parameters":{"order":"created_at","fields":["source_id","status","total_amount"],"filters":{"source_id":{"conditions":{"$is":["o1"]}}}}`,
		"source_id,status,total_amount\no1,CREATED,900\n")
	f("voucher_transactions", `"parameters":{"order":"created_at","fields":["type","amount","balance"]}`,
		"type,amount,balance\nCREDITS_ADDITION,500,500\nCREDITS_REDEMPTION,-200,300\n")
	var sheet bytes.Buffer
	_, err = codefile.NewSheetWriter(&sheet).Write([]byte(w.export("voucher_transactions", `"parameters":{"order":"created_at","fields":["type","amount"]}`)))
	w.OK(err)
	if want := "\ufefftype,amount\nCREDITS_ADDITION,500\nCREDITS_REDEMPTION,-200\n"; sheet.String() != want {
		t.Errorf("a spreadsheet cannot add up the ledger: %q", sheet.String())
	}
	f("publication", `"parameters":{"fields":["voucher_code","customer_source_id"]}`, "voucher_code,customer_source_id\n")
	f("product", `"parameters":{"fields":["name"]}`, "name\n")
	f("sku", `"parameters":{"fields":["sku"]}`, "sku\n")
	x, err := w.ExportTransactions(ctx, w.Call, "CARD", "", bootstraptest.Decode[wire.ExportCreate](t, `{"parameters":{"fields":["type"],"filters":{"type":{"conditions":{"$is":"CREDITS_ADDITION"}}}}}`))
	w.OK(err)
	if got := w.exported(x.ID); got != "type\nCREDITS_ADDITION\n" {
		t.Errorf("the ledger of a card: %s", got)
	}

	bad := func(body, field string) {
		t.Helper()
		_, err := w.CreateExport(ctx, w.Call, bootstraptest.Decode[wire.ExportCreate](t, body))
		if e, ok := err.(*wire.Error); !ok || e.Field != field {
			t.Errorf("%s: %v; want an error of %s", body, err, field)
		}
	}
	bad(`{}`, "exported_object")
	bad(`{"exported_object":"voucher","parameters":{"fields":["code","colour"]}}`, "parameters.fields[1]")
	bad(`{"exported_object":"voucher","parameters":{"order":"colour"}}`, "parameters.order")
	bad(`{"exported_object":"voucher","parameters":{"filters":{"colour":{"conditions":{"$is":"x"}}}}}`, "filters.colour")
}
