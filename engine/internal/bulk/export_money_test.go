package bulk

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without it what costs 15,000 forints costs 15,000 euros on another server, and nobody is told.
func TestExportedMoneyKeepsItsCurrency(t *testing.T) {
	ctx := context.Background()
	in := func(currency string) *world {
		return newWorld(t, 1, func(c *bootstrap.Config) { c.Currency = currency })
	}
	w, other := in("HUF"), in("EUR")
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,name,price,currency\nboot,Boot,15000,huf\nlace,Lace,,\n")
	w.rows(wire.AsyncSKUsImport, jobs.FormatCSV, "product_id,source_id,price\nboot,boot-44,16000\n")
	for _, columns := range []string{`"parameters":{"order":"created_at"}`, `"parameters":{"order":"created_at","fields":["source_id","name","price"]}`} {
		file := w.export("product", columns)
		if done := w.rows(wire.AsyncProductsImport, jobs.FormatCSV, file); done.Result.DoneCount != 2 {
			t.Errorf("the server does not read its own file: %+v\n%s", done.Result, file)
		}
		done := other.rows(wire.AsyncProductsImport, jobs.FormatCSV, file)
		if done.Result.DoneCount != 1 || done.Result.FailedCount != 1 {
			t.Errorf("in another currency: %+v\n%s", done.Result, file)
		}
		var rejects bytes.Buffer
		other.OK(other.RejectsCSV(ctx, other.Call, done.ID, &rejects))
		if !strings.Contains(rejects.String(), "prices are in EUR") {
			t.Error(rejects.String())
		}
	}
	other.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,name\nboot,Boot\n")
	other.rows(wire.AsyncSKUsImport, jobs.FormatCSV, w.export("sku", `"parameters":{}`))
	sku, err := other.Campaigns.SKU(ctx, other.Call, "boot-44")
	other.OK(err)
	if sku.Price.Value != 1600000 || sku.Currency != "HUF" {
		t.Errorf("a SKU costs %d %s", sku.Price.Value, sku.Currency)
	}

	w.Campaign(`{"name":"Off","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":50000}}}`)
	w.Campaign(`{"name":"Budget","limits":[{"scope":"per_campaign","discount_amount":900000}],"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`)
	w.TenPercent("Ten", "", "")
	for _, campaign := range []string{"Off", "Ten", "Budget"} {
		w.Add(campaign, campaign+"-1", `{}`)
	}
	w.Create("ALONE", `{"discount":{"type":"AMOUNT","amount_off":70000}}`)
	w.Create("CAPPED", `{"discount":{"type":"PERCENT","percent_off":10,"amount_limit":30000,"aggregated_amount_limit":null,"effect":"APPLY_TO_ITEMS"}}`)
	f := func(from string, to *world, code string, off int64, currency string) {
		t.Helper()
		d := to.Voucher(code).Discount
		if got := d.AmountOff.Or(d.AmountLimit.Or(0)); got != off || d.Currency != currency {
			t.Errorf("%s: %s takes off %d %q, want %d %q", from, code, got, d.Currency, off, currency)
		}
	}
	var file bytes.Buffer
	w.OK(w.ExportCSV(ctx, w.Call, "", &file))
	_, tried, err := other.ImportFile(ctx, other.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true}, strings.NewReader(file.String()))
	other.OK(err)
	if len(tried.Refused) != 1 || !strings.Contains(tried.Refused[0], "Budget") || !strings.Contains(tried.Refused[0], "HUF") {
		t.Errorf("a budget in another currency: %q", tried.Refused)
	}
	var lines []string
	for line := range strings.Lines(file.String()) {
		if !strings.HasPrefix(line, "Budget") {
			lines = append(lines, line)
		}
	}
	same := in("HUF")
	for _, to := range []*world{same, other} {
		to.importJob(to.Call, &ImportRequest{Format: jobs.FormatCSV}, strings.Join(lines, ""))
	}
	f("in the same currency", same, "ALONE", 70000, "")
	f("in the same currency", same, "CAPPED", 30000, "")
	f("in the same currency", same, "Off-1", 50000, "")
	f("in another one", other, "ALONE", 70000, "HUF")
	f("in another one", other, "CAPPED", 30000, "HUF")
	f("in another one", other, "Off-1", 50000, "HUF")
	f("in another one", other, "Ten-1", 0, "")
}

// Without it somebody exports a few columns, works on them, and is told that cells are parted by commas.
func TestMissingIDColumnErrorSuggestsFix(t *testing.T) {
	w := newWorld(t, 1)
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,name,price\nboot,Boot,90\n")
	file := w.export("product", `"parameters":{"fields":["name","price"]}`)
	_, err := w.ImportRows(t.Context(), w.Call, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader(file))
	w.Wants(err, wire.KeyInvalidPayload)
	if !strings.Contains(err.Error(), "no column source_id") || !strings.Contains(err.Error(), "--fields source_id,name") {
		t.Error(err)
	}
}
