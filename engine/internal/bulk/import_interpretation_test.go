package bulk

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// imported sends a file and returns what became of each code, and why the others failed.
func (w *world) imported(campaign, format, file string) string {
	w.Helper()
	return w.importedAs(campaign, format, file, wire.ImportHints{})
}

// importedAs is imported for a file of which the request says more.
func (w *world) importedAs(campaign, format, file string, opts wire.ImportHints) string {
	w.Helper()
	ctx := context.Background()
	job, _, err := w.ImportFile(ctx, w.Call, &ImportRequest{Campaign: campaign, Format: format, ImportHints: opts}, strings.NewReader(file))
	if err != nil {
		return "refused: " + err.Error()
	}
	w.awaitJobs()
	done, err := w.AsyncAction(ctx, w.Call, job.AsyncActionID)
	w.OK(err)
	if done.Status != wire.AsyncDone {
		return "failed: " + done.Result.Message
	}
	var rejects bytes.Buffer
	w.OK(w.RejectsCSV(ctx, w.Call, job.AsyncActionID, &rejects))
	return fmt.Sprintf("%d created\n%s", done.Result.DoneCount, &rejects)
}

// Without this an import fills spent cards again, gives used codes back and takes limits,
// ends and states for metadata.
func TestImportsMisreadNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("offers", "", "")
	w.Campaign(`{"name":"cards","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	terms := func(campaign, file string, want ...string) {
		t.Helper()
		format := jobs.FormatCSV
		if file[0] == '[' || strings.HasPrefix(file, "\ufeff") {
			format = jobs.FormatJSON
		}
		got := w.imported(campaign, format, file)
		for _, text := range want {
			if !strings.Contains(got, text) {
				t.Errorf("%q:\n%s\nwant %q", file, got, text)
			}
		}
	}
	limit := func(code string, want int64) {
		t.Helper()
		if got := w.Voucher(code).Redemption.Quantity.Or(-1); got != want {
			t.Errorf("%s has the limit %d, want %d", code, got, want)
		}
	}
	left := func(code string, want int64) {
		t.Helper()
		if got := w.Voucher(code).Gift.Balance.Value; got != want {
			t.Errorf("%s has %d, want %d", code, got, want)
		}
	}

	terms("offers", "Code,Redemption Limit,Redeemed Quantity\nLIMIT-1,100,0\nUSED-1,10,10\n", "2 created")
	limit("LIMIT-1", 100)
	terms("offers", "code,usage_limit_per_user,expiry_date,usage_count\nTERMS-1,2,2199-01-31,\n", "1 created")
	if v := w.Voucher("TERMS-1"); v.Redemption.PerCustomer.Or(0) != 2 || v.ExpirationDate.String() != "2199-02-01T00:00:00.000Z" {
		t.Errorf("%+v until %s", v.Redemption, v.ExpirationDate)
	}
	for _, column := range []string{"is_referral_code,true", "quantity,0", "customer,cus_1", "Customer Selection,some", "exclude_sale_items,yes"} {
		name, cell, _ := strings.Cut(column, ",")
		terms("offers", "code,"+name+"\nTIED-1,"+cell+"\n", "refused", cell, "--drop '"+name)
	}
	terms("offers", "code,Status\nSTATE-1,cancelled\nSTATE-2,odd\n", "refused", "the meaning of Status is unclear")
	terms("offers", "code,Status\nSTATE-1,cancelled\n", "1 created")
	if w.Voucher("STATE-1").Active {
		t.Error("a cancelled code works")
	}
	terms("offers", "code,minimum_amount,status,Validation Rule ID,free_shipping\nFREE-1,0.00,active,,no\n", "1 created")
	terms("offers", "code,,,channel,\nEMPTY-COLUMNS-1,,,web,\nEMPTY-COLUMNS-2,,5,,\n", "1 created", "2,EMPTY-COLUMNS-2,", "a column without a name")
	terms("offers", "code,minimum,usage_count,colour,quantity\nALL-1,5,1,red,0\n", "refused", "--drop 'minimum'", "--drop 'quantity'")
	terms("offers", "code,expiraton date\nA-1,2199-01-01\n", "refused", "did you mean expiration_date?")
	terms("offers", "code,Redemtion Quantity\nA-1,5\n", "refused", "did you mean redemption_quantity?")
	terms("offers", "code;Wert;Typ\nSEMI-1;20;PERCENT\n", "1 created")
	if d := w.Voucher("SEMI-1").Discount; d == nil || d.PercentOff.Value != 2000 {
		t.Errorf("%+v", d)
	}

	terms("cards", "code,gift amount,gift balance\nSPENT-1,5000,1000\nFULL-1,2500,2500\nLEFT-1,,700\nEMPTY-1,,0\nTURNED-1,1000,5000\n", "4 created", "TURNED-1", "would be 5000 of 1000")
	left("SPENT-1", 1000)
	left("FULL-1", 2500)
	left("LEFT-1", 700)
	left("EMPTY-1", 0)
	terms("cards", "code,gift amount\nCENTS-1,50\nCENTS-2,12.50\n", "2 created")
	left("CENTS-1", 5000)
	left("CENTS-2", 1250)
	terms("cards", "code,gift amount\nSUM-1,5000\nSUM-2,2500\nTotal,7500\n", "2 created", "is the total of the rows above")
	for _, line := range []string{"Total,", "Summe,", "Subtotal,", "2 codes,"} {
		terms("offers", "Code,Channel\nNOTED"+line+"a\nNOTED-2"+line+"a\n"+line+"\n", "2 created", "a note")
	}
	terms("offers", "Code,Channel\nR-1,a\nR-2,a\nR-3,b\nEnd of list,\nR-4,\n", "4 created", "is a heading or a note")
	terms("offers", "Code,Channel\nFREE SHIPPING,\nWELCOME BACK,\nTOTAL,mail\n", "3 created")
	terms("cards", `[{"code":"ITEM-1","gift":{"amount":5000,"balance":1000}},{"code":"ITEM-2","redemption":{"quantity":null,"redeemed_quantity":1}},
		{"code":"ITEM-3","expires_at":"2199-01-01"},{"code":"ITEM-4","status":"DISABLED"},{"validation_rules_assignments":{"total":1},"code":"ITEM-5"},
		{"code":"ITEM-6","gift":{"amount":5000,"balance":5000},"redemption":{"quantity":null,"redeemed_quantity":0},"object":"voucher",
		"validation_rules_assignments":{"object":"list","data":[],"total":0}}]`, "2 created", "2,ITEM-2,", "remaining balance is unknown", "3,ITEM-3,", "4,ITEM-4,", "5,ITEM-5,")
	terms("cards", "\ufeff"+`[{"code":"MARK-1"}]`, "1 created")
	for i, in := range []encoding.Encoding{unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM), charmap.Windows1252} {
		saved, err := in.NewEncoder().String(fmt.Sprintf(`[{"code":"SAVED-%d","category":"Für Gäste"}]`, i))
		w.OK(err)
		terms("cards", saved, "1 created")
	}
	left("ITEM-1", 1000)
	_, err := w.Vouchers.CreateVoucher(context.Background(), w.Call, "COPY-1", &wire.VoucherCreate{Type: wire.VoucherGift,
		Gift: &wire.Gift{Amount: wire.Some[int64](1000), Balance: wire.Some[int64](5000)}})
	w.Wants(err, wire.KeyInvalidGift)
}

// Without this a day ends when it begins, in another time zone than the shop's.
func TestImportedDatesUseProjectTimeZone(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("october", `,"time_zone":"Europe/Berlin"`, "")
	w.imported("october", jobs.FormatCSV, "code,start date,expiration date\nDAY-1,2199-10-01,2199-10-31\n")
	if v := w.Voucher("DAY-1"); v.StartDate.String() != "2199-09-30T22:00:00.000Z" || v.ExpirationDate.String() != "2199-10-31T23:00:00.000Z" {
		t.Errorf("from %s until %s", v.StartDate, v.ExpirationDate)
	}
}

// Without this what an export says of unused codes is lost on the way back, or counts as spent.
func TestExportsOfUnusedCodesRoundTrip(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("from", "", "")
	w.Add("from", "BACK-1", `{"redemption":{"quantity":null}}`)
	w.Add("from", "BACK-2", `{"redemption":{"quantity":7},"expiration_date":"2199-01-01T10:00:00Z"}`)
	w.Add("from", "BACK-3", `{"active":false}`)
	w.awaitJobs()
	var file bytes.Buffer
	w.OK(w.ExportCSV(context.Background(), w.Call, "from", &file))
	other := newWorld(t, 1)
	other.TenPercent("to", "", "")
	if got := other.imported("to", jobs.FormatCSV, file.String()); !strings.HasPrefix(got, "3 created") {
		t.Fatalf("%s\n%s", got, &file)
	}
	for _, code := range []string{"BACK-1", "BACK-2", "BACK-3"} {
		was, is := w.Voucher(code), other.Voucher(code)
		if was.Redemption.Quantity != is.Redemption.Quantity || was.ExpirationDate != is.ExpirationDate || was.Active != is.Active || len(is.Metadata) > 2 {
			t.Errorf("%+v came back as %+v", was, is)
		}
	}
}
