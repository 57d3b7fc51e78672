package bulk

import (
	"bytes"
	"context"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a card with 5.00 left comes in with 50.00, a code has no end and no limit, since
// a column that nobody knows became metadata.
func TestColumnsOfFiguresAreNoMetadata(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("offers", "", "")
	w.Campaign(`{"name":"cards","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Campaign(`{"name":"points","campaign_type":"LOYALTY_PROGRAM","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}}`)
	for i, column := range strings.Split("Outstanding,Open Amount,Current Value,Rest,Credit,Saldo restant,Used Amount,Spent Amount", ",") {
		code, left := "READ-"+strconv.Itoa(i), int64(500)
		if i > 5 {
			left = 4500
		}
		if got := w.imported("cards", jobs.FormatCSV, "Code,Gift Amount,"+column+"\n"+code+",5000,500\n"); !strings.HasPrefix(got, "1 created") || w.Voucher(code).Gift.Balance.Value != left {
			t.Errorf("%s:\n%s", column, got)
		}
	}
	for _, column := range strings.Split("Worth,Gift Value,Card Value,Gift Card Amount", ",") { // is another amount, or the same
		if got := w.imported("cards", jobs.FormatCSV, "Code,Gift Amount,"+column+"\nLEFT-1,5000,500\n"); strings.HasPrefix(got, "1 created") || !strings.Contains(got, column) {
			t.Errorf("%s:\n%s", column, got)
		}
	}
	for _, column := range strings.Split("Available,Credits,Price,Sum,Total,Face Value,Denomination,Spent,Debited,Verbraucht", ",") {
		for _, file := range []string{"Code,Gift Amount," + column + "\nLEFT-1,5000,500\n", "Code," + column + "\nLEFT-1,500\n"} {
			if got := w.imported("cards", jobs.FormatCSV, file); !strings.Contains(got, column) || !strings.Contains(got, "metadata.") && !strings.Contains(got, "was used") {
				t.Errorf("%q:\n%s", file, got)
			}
		}
	}
	if got := w.imported("cards", jobs.FormatCSV, "Code,Gift Amount,Restguthaben,Void\nREST-1,5000,500,true\n"); !strings.HasPrefix(got, "1 created") {
		t.Error(got)
	} else if v := w.Voucher("REST-1"); v.Gift.Balance.Value != 500 || v.Active {
		t.Errorf("%s", jsonOf(t, v))
	}
	const began = "Code,Initial Balance,Balance\nBEGAN-1,5000,1250\nBEGAN-2,5000,0\nBEGAN-3,5000,\n"
	if got := w.imported("cards", jobs.FormatCSV, began); !strings.Contains(got, "--amounts major for 1250.00 USD, or --amounts minor for 12.50 USD") {
		t.Error(got)
	}
	got := w.importedAs("cards", jobs.FormatCSV, began, wire.ImportHints{Amounts: wire.AmountsMinor})
	if !strings.HasPrefix(got, "2 created") || w.Voucher("BEGAN-1").Gift.Balance.Value != 1250 {
		t.Error(got)
	}
	if got := w.imported("cards", jobs.FormatCSV, "Code,Initial Balance\nBEGAN-4,2500\n"); !strings.HasPrefix(got, "refused") {
		t.Error(got)
	}
	for i, column := range []string{"Points", "Punkte", "Solde de points"} {
		code := "POINTS-" + strconv.Itoa(i)
		if got := w.imported("points", jobs.FormatCSV, "Code,"+column+"\n"+code+",40\n"); strings.HasPrefix(got, "1 created") && w.Voucher(code).LoyaltyCard.Balance.Value != 40 {
			t.Errorf("%s:\n%s", column, got)
		}
	}
	for _, column := range strings.Split("Consumed=1,Fecha tope=2027-01-01,Mindestbestellwert=50,Cap=10 EUR,"+
		"Weekdays=Mon,Products=shoes,Anzahl=5,Combinable=no,Time Window=9-17,Published=false", ",") {
		name, cell, _ := strings.Cut(column, "=")
		if got := w.imported("offers", jobs.FormatCSV, "Code,"+name+"\nTIED-1,"+cell+"\n"); !strings.Contains(got, name) || strings.Contains(got, "1 created") {
			t.Errorf("%s:\n%s", column, got)
		}
	}
	if got := w.imported("offers", jobs.FormatCSV, "Code,Archived,Fin\nOVER-1,1,31 Oct 2199\n"); !strings.HasPrefix(got, "1 created") || w.Voucher("OVER-1").Active || w.Voucher("OVER-1").ExpirationDate.String() != "2199-11-01T00:00:00.000Z" {
		t.Error(got)
	}
	if got := w.imported("offers", jobs.FormatCSV, "Code,Eingelöst\nGONE-1,ja\n"); !strings.HasPrefix(got, "1 created") || w.Voucher("GONE-1").Redemption.RedeemedQuantity != 1 {
		t.Error(got)
	}
	if got := w.imported("offers", jobs.FormatCSV, "Code,Per Customer,Last Day,Channel,Note,metadata.Spent,Store\nKEPT-1,1,2199-01-31,web,7 of us,4500,17\n"); !strings.HasPrefix(got, "1 created") {
		t.Fatal(got)
	}
	v := w.Voucher("KEPT-1")
	if string(v.Metadata) != `{"Channel":"web","Note":"7 of us","Spent":"4500","Store":"17"}` || v.Redemption.PerCustomer.Or(0) != 1 ||
		v.ExpirationDate.String() != "2199-02-01T00:00:00.000Z" {
		t.Errorf("%+v, %+v, %s", v, v.Redemption, v.Metadata)
	}
}

// Without this the lists that shops keep beside their codes are refused: numbers of notes,
// orders and people limit nothing.
func TestOrdinaryColumnsAreMetadata(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"plain","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`)
	got := w.imported("plain", jobs.FormatCSV, "code,shop,batch,note,phone,created at,to,from,order,age,PLZ,date\n"+
		"UA-1,4,17,5,491511234567,1/4/2026 10:22,Ann,Bob,1001,41,89073,2026-12-01\n")
	if !strings.HasPrefix(got, "1 created") {
		t.Errorf("a file with ordinary columns: %s", got)
	}
}

// Without this a campaign that was read elsewhere cannot be made here: its dates stand in its
// voucher once more. Others there would be lost.
func TestCampaignDatesInVoucher(t *testing.T) {
	w := newWorld(t, 1)
	body := func(end string) string {
		return `{"name":"C` + end[:4] + `","expiration_date":"2199-01-31T00:00:00Z","voucher":{"type":"DISCOUNT_VOUCHER",` +
			`"expiration_date":"` + end + `","discount":{"type":"PERCENT","percent_off":10}}}`
	}
	w.Campaign(body("2199-01-31T00:00:00Z"))
	_, err := w.Campaigns.CreateCampaign(context.Background(), w.Call, bootstraptest.Decode[wire.CampaignCreate](t, body("2198-01-31T00:00:00Z")))
	w.Wants(err, wire.KeyNotSupported)
}

// Without this the sum below a table, a note, an error of a spreadsheet or a word for nothing is a
// live card that anybody can guess.
func TestRowsThatAreNoCodes(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"cards","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	for _, last := range []string{"Total,5000", "TOTAL 2 cards,7500", "Total: 2,", "Sum,99", "Exported 2026-12-20,", "Thank you,", "#N/A,5000", "#REF!,10", "null,1", "undefined,1", "N/A,1",
		"-,1", "***,1", "TRUE,10", "1.23457E+15,2500", "Code,"} {
		got := w.imported("cards", jobs.FormatCSV, "Code,Gift Amount\nSUM-1,5000\n"+last+"\n")
		if !strings.Contains(got, "\n2,") || strings.Contains(got, "\n2,SUM") {
			t.Errorf("%s:\n%s", last, got)
		}
	}
	if got := w.imported("cards", jobs.FormatCSV, "Code,Gift Amount\nTWO-1,5000\nTWO-2,2500\n2,7500\n"); !strings.HasPrefix(got, "2 created") {
		t.Error(got)
	}
	if got := w.imported("cards", jobs.FormatCSV, "Code,Gift Amount\nSUM 1,5000\nSUM-2,5000\nBLACK FRIDAY,100\n4E12,100\n12,100\n"); !strings.HasPrefix(got, "5 created") {
		t.Error(got)
	}
	if got := w.imported("cards", jobs.FormatCSV, "Code,Gift Amount\n=\"0012\",5000\n\"=\"\"0013\"\"\",\"5000\"\n=\"0014\",=\"5000\"\n"); !strings.HasPrefix(got, "3 created") || w.Voucher("0014").Gift.Balance.Or(0) != 5000 {
		t.Errorf("formulas that are a text: %s", got)
	}
	if got := w.imported("cards", jobs.FormatJSON, `[{"code":"undefined"},{"code":"1.2E+15"},{"code":"JSON-1"}]`); !strings.HasPrefix(got, "1 created") {
		t.Error(got)
	}
}

// Without this a code belongs to a customer called NULL, whom nobody is.
func TestCodeWithoutOwner(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("offers", "", "")
	w.imported("offers", jobs.FormatCSV, "Code,Customer Id\nFREE-1,NULL\nFREE-2,0\nFREE-3,null\nHELD-1,17\n")
	w.imported("offers", jobs.FormatJSON, `[{"code":"FREE-4","holder_id":"null"}]`)
	for _, code := range []string{"FREE-1", "FREE-2", "FREE-3", "FREE-4"} {
		if v := w.Voucher(code); v.HolderID != "" {
			t.Errorf("%s is held by %s", code, v.HolderID)
		}
	}
	if w.Voucher("HELD-1").HolderID == "" {
		t.Error("nobody holds HELD-1")
	}
}

// Without this cards with 5.00 left come in with 50.00, and used codes are new.
func TestItemFieldsAreNotSilentlyIgnored(t *testing.T) {
	w := newWorld(t, 1)
	for _, item := range []string{`"gift":{"amount":5000,"remaining":500}`, `"gift":{"amount":5000,"remaining":0}`, `"gift":{"amount":5000,"spent":4500}`,
		`"gift":{"amount":5000,"current_balance":500}`, `"gift":{"amount":5000,"blance":500}`, `"gift":{"amount":5000},"spent":4500`,
		`"gift":{"amount":5000},"spent_so_far":4500`, `"gift":{"amount":5000},"enabled":false`, `"gift":{"amount":5000},"Active":false`, `"gift":{"amount":5000},"void":true`, `"gift":{"amount":5000},"archived":true`, `"gift":{"amount":5000},"redemption":{"quantity":5,"used":5}`} {
		body := `{"code":"ITEM-1","type":"GIFT_VOUCHER",` + item + `}`
		var req wire.VoucherCreate
		if err := wire.Decode([]byte(body), &req); err == nil {
			t.Errorf("POST takes %s", body)
		}
		if got := w.imported("", jobs.FormatJSON, "["+body+"]"); !strings.Contains(got, "1,ITEM-1,") {
			t.Errorf("%s: %s", body, got)
		}
	}
	if got := w.imported("", jobs.FormatJSON, `[{"code":"UNIT-1","type":"GIFT_VOUCHER","gift":{"amount":50}},{"code":"UNIT-2","type":"GIFT_VOUCHER","gift":{"amount":50.00}}]`); !strings.HasPrefix(got, "refused") {
		t.Errorf("50.00 is 0.50: %s", got)
	}
	if got := w.imported("", jobs.FormatJSON, `[{"code":"UNIT-3","type":"GIFT_VOUCHER","gift":{"amount":5000.0,"spent":0,"effect":null},"redemption":{"object":"list","url":"x"}}]`); !strings.HasPrefix(got, "1 created") {
		t.Error(got)
	}
}

// Without this a code of 5 % comes back with the 50 % of its campaign, and without its limit for
// each customer.
func TestExportsKeepTheTerms(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("from", "", "")
	w.Add("from", "TERMS-1", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":5.5,"amount_limit":700},"redemption":{"quantity":100,"per_customer":1},
		"category":"=1+1","additional_info":"'tis","metadata":{"n":7,"t":"007","note":"a, \"b\"\nc"}}`)
	w.Add("from", "TERMS-2", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":300,"aggregated_amount_limit":900,"effect":"APPLY_TO_ITEMS"}}`)
	w.Add("from", "TERMS-4", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_MISSING_ITEMS","product":{"source_id":"mug","name":"A mug"},"buy":{"quantity":2}}}`)
	w.Add("from", "TERMS-3", `{"holder_id":"ann","holder_only":true}`)
	w.awaitJobs()
	var file bytes.Buffer
	w.OK(w.ExportCSV(context.Background(), w.Call, "from", &file))
	other := newWorld(t, 1)
	other.Campaign(`{"name":"to","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":50}}}`)
	text := strings.ReplaceAll(file.String(), w.Voucher("TERMS-3").HolderID, "ann")
	if got := other.imported("to", jobs.FormatCSV, text); !strings.HasPrefix(got, "4 created") {
		t.Fatalf("%s\n%s", got, &file)
	}
	for _, code := range []string{"TERMS-1", "TERMS-2", "TERMS-3", "TERMS-4"} {
		was, is := w.Voucher(code), other.Voucher(code)
		if string(was.Discount.AppendJSON(nil)) != string(is.Discount.AppendJSON(nil)) || was.Redemption.PerCustomer != is.Redemption.PerCustomer ||
			was.Redemption.Quantity != is.Redemption.Quantity || was.Category != is.Category || was.AdditionalInfo != is.AdditionalInfo ||
			!bytes.Equal(was.Metadata, is.Metadata) || was.HolderOnly != is.HolderOnly {
			t.Errorf("%s\n%s\ncame back as\n%s", text, was.AppendJSON(nil), is.AppendJSON(nil))
		}
	}
}
