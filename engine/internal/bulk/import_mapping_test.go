package bulk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const (
	fixedCSV = "code,discount_type,discount_value,usage_limit\nTEN,PERCENTAGE,10,100\nFIVE,FIXED,5.50,100\n"
	stockCSV = "Card ID,Card Unique Code,Current Balance,Sold\n11,6301180000011,$30.00,yes\n12,6301180000012,$50.00,no\n"
	stockMap = "Card Unique Code=code;Sold[yes]=active;Sold[no]=disabled"
)

// mapped builds a request from entries separated by semicolons.
func mapped(kind, entries string) *ImportRequest {
	hints := wire.ImportHints{Map: strings.FieldsFunc(entries, func(c rune) bool { return c == ';' })}
	return &ImportRequest{Kind: kind, Format: jobs.FormatCSV, ImportHints: hints}
}

func (w *world) dryMapped(kind, file, entries string) *wire.ImportReport {
	w.Helper()
	req := mapped(kind, entries)
	req.DryRun = true
	_, r, err := w.ImportFile(w.Context(), w.Call, req, strings.NewReader(file))
	w.OK(err)
	return r
}

func tableOf(r *wire.ImportReport) (rows []string) {
	for _, row := range r.Mapping {
		rows = append(rows, fmt.Sprintf("%s=%s %s", row.Key, row.Means, row.State))
	}
	return rows
}

func TestMappingOverridesDetection(t *testing.T) {
	w := newWorld(t, 1)
	const status = "code,discount,limit,status\nA-1,10%,1,active\nA-2,10%,1,Q\n"
	const customers = "customer_id,Etunimi,pincode,points\n17.0,Kim,560001,4250\n"
	const products = "sku,name,price\ntea,Tea,4.50\ncup,Cup,12.90\nTotal,,17.40\n"
	for _, c := range []struct{ kind, file, entries, want string }{
		{"", fixedCSV, "discount_type[FIXED]=amount_off", `"order_after":"94.50 USD";"order_after":"90.00 USD"`},
		{"", fixedCSV, "discount_type[fixed]=fixed_price", `"order_after":"5.50 USD";"money":[]`},
		{"", fixedCSV, "discount_type[fixed]=skip;discount_type[percentage]=amount_off;@amounts=major", `"amount_off":1000;"codes_count":1`},
		{"", stockCSV, stockMap, `"code":"6301180000011";"spendable":"30.00 USD"`},
		{"", "code,promotion_code,discount,max_uses\n160721575,CMF35JGB,10%,9\n", "promotion_code=code", `"code":"CMF35JGB"`},
		{"", "code,discount_type,value,max_discount_amount,limit\nF-1,FLAT,50.00,50.00,9\n", "@amounts=major", `"amount_off":5000`},
		{"", "code;discount;limit\nA-1;0,125;9\nA-2;1;9\nA-3;2E-01;9\n", "discount=percent_fraction", `"percent_off":12.5;"percent_off":100;"percent_off":20`},
		{"", "nr,valor [a=b],fim\n7,18.4,2098-01-11\n", "nr=code;valor [a=b]=gift_balance;FIM=expiration_date", `"balance":1840;"last_day":"2098-01-11"`},
		{"", "code,discount,limit\nA-1,10%,n/a\n", "@limit=once", `"quantity":1`},
		{"", "code,discount_type,value\nA-1,PERCENT,10\n", "@limit=unlimited", `"quantity":null`},
		{"", "code,balance\nA-1,5.50\nA-1,2.50\n", "@twice=last", `"sum":"2.50 USD"`},
		{"", "code,balance,Scratch\nA-1,5.50,739182\n", "Scratch=pin", `"has_pin":true;!739182`},
		{"", status, "status[active]=disabled;status[q]=used", `"inactive_count":1;"redeemed_quantity":1`},
		{wire.AsyncCustomersImport, customers, "Etunimi=name.first;pincode=address.postal_code;points=ignore;@ids=integer", `"name":"Kim";"postal_code":"560001";"source_id":"17";!4250`},
		{wire.AsyncProductsImport, products, "", `"rows_count":2;"money":"12.90 USD"`},
		{wire.AsyncProductsImport, products, "sku[total]=keep", `"rows_count":3`},
		{wire.AsyncProductsImport, "sku,price,net\ntea,4.50,3.78\n", "net=price", `"price":378`},
	} {
		r := w.dryMapped(c.kind, c.file, c.entries)
		w.hasAll(tableOf(r), "! open")
		w.hasAll(r, append(strings.Split(c.want, ";"), `"refused":[]`, `!"questions"`, "!"+wire.KeyInvalidPayload)...)
	}
}

func TestMappingTableShowsOpenRows(t *testing.T) {
	w := newWorld(t, 1)
	for file, want := range map[string]string{
		fixedCSV: "discount_type[percentage]=percent_off detected;discount_type[fixed]= open",
		stockCSV: "Card ID= open;Sold=values;Sold[no]= open",
		"code,discount,limit,status\nA-1,5%,1,used\nA-2,5%,1,expired\nA-3,5%,1,Q\n": "status[used]=used;status[expired]=disabled;status[q]= open",
		"code,discount_type,value\nA-1,PERCENT,0.2\n":                               "value=percent_fraction open",
		"code,gift_balance\nA-1,50\n":                                               "@amounts= open",
	} {
		w.hasAll(tableOf(w.dryMapped("", file, "")), strings.Split(want, ";")...)
	}
}

func TestInvalidMappingImportsNothing(t *testing.T) {
	w := newWorld(t, 1)
	const shopify = "Name,Value,Value Type,Type,Times Used In Total,Usage Limit Per Code\nT15,-15.0,percentage,Amount Off,0,9\n"
	for entries, file := range map[string]string{
		"Sold": stockCSV, "Sald=ignore": stockCSV, "Sold=?": stockCSV, "Sold[no]=?": stockCSV, "@total=lines": stockCSV,
		"Sold[yes]=active": stockCSV, strings.Repeat("Sold=ignore;", 400): stockCSV,
		"Value=amount_off": shopify, "@amounts=major": `[{"code":"A-1"}]`,
	} {
		_, _, err := w.ImportFile(w.Context(), w.Call, mapped("", entries), strings.NewReader(file))
		w.Wants(err, wire.KeyInvalidPayload)
	}
}

func TestMappingIsSavedForTheSameHeader(t *testing.T) {
	w := newWorld(t, 1)
	w.importJob(w.Call, mapped("", stockMap+";Sold[no]=skip"), stockCSV)
	w.hasAll(w.dryMapped("", stockCSV, "Sold[no]=active"), `"codes_count":1`, `"sum":"50.00 USD"`)
	r := w.dryMapped("", stockCSV+"13,6301180000013,$5.00,lost\n", "")
	w.hasAll(tableOf(r), "Card Unique Code=code saved", "Sold[lost]= open")
	w.hasAll(r, `!"refused":[]`)
	w.hasAll(tableOf(w.dryMapped("", stockCSV, "Card ID=code;Sold=auto")), "Card Unique Code=metadata", "Sold[yes]= open")
}

func TestAmbiguousValuesStopImports(t *testing.T) {
	w := newWorld(t, 1)
	for kind, file := range map[string]string{wire.QuestionKind: fixedCSV, wire.QuestionLimit: "code,discount,limit\nA-1,10%,n/a\n"} {
		r := w.dry("", file, "")
		w.question(r, kind)
		if len(r.Refused) == 0 {
			t.Errorf("a file with an open question of the kind %s is accepted", kind)
		}
	}
}

func TestOrderMappingSumsLinesAndReportsCreditNotes(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Doc,Quantity,Date,Each,CustomerID,Phase\n1,2,2011-03-01,7.95,14.0,A\n1,1,2011-03-01,1.10,14.0,A\nC2,-1,2011-03-01,7.95,14.0,A\n"
	for means, status := range map[string]string{"paid": wire.OrderPaid, "refunded": wire.OrderPaid, "fulfilled": wire.OrderFulfilled, "pending": wire.OrderCreated, "cancelled": wire.OrderCanceled} {
		hints := mapped("", "Doc=source_id;Each=items.price;@total=lines;@ids=integer;Phase[a]="+means).ImportHints
		r, err := w.TryHistory(w.Context(), w.Call, hints, strings.NewReader(file))
		w.OK(err)
		w.hasAll(r, `"money":"17.00 USD"`, `"source_id":"14"`, `"status":"`+status, `"rejected_count":1`, `"code":"C2"`)
	}
}

func TestNegativeLineWithoutMappingIsNotACreditNote(t *testing.T) {
	w := newWorld(t, 1)
	const file = "order_id,date,email,sku,quantity,price\nA1,2025-01-02,a@x.example,tea,2,4.50\nA1,2025-01-02,a@x.example,bottle,-1,0.50\n"
	r, err := w.TryHistory(w.Context(), w.Call, wire.ImportHints{}, strings.NewReader(file))
	w.OK(err)
	w.hasAll(r, `"source_id":"A1"`, `"rejected_count":0`)
}
