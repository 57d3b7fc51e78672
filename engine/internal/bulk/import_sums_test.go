package bulk

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
)

// Without this a dry run promises fewer codes than there are, since it read the file twice.
func TestADryRunCountsARowOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"cards","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	for file, want := range map[string][2]int64{
		"Code,Balance\nFR-1,12.50\nFR-2,12.00\n":             {2, 0},
		"Code,Balance\nFR-1,12.50\nFR-2,12.00\nFR-1,12.50\n": {2, 1},
	} {
		_, r, err := w.ImportFile(context.Background(), w.Call, &ImportRequest{Campaign: "cards", Format: jobs.FormatCSV, DryRun: true}, strings.NewReader(file))
		w.OK(err)
		if r.Codes != want[0] || r.Rejected != want[1] || len(r.Money) != 1 || r.Money[0].Sum != "24.50 USD" {
			t.Errorf("%q: %d codes, %d rejected, %+v %+v", file, r.Codes, r.Rejected, r.Money, r.Rejects)
		}
	}
}

// Without this the dry run shows dollars where the file has euros, and money where it has per cent.
func TestADryRunShowsTheMoneyOfEachColumn(t *testing.T) {
	w := newWorld(t, 1)
	for file, want := range map[string]string{
		"Code,Gift Amount,Currency\nF-1,1250,EUR\n":      " | money: 1250 is 12.50 EUR | ",
		"Code,Gift Amount,Currency\nF-1,12.50,EUR\n":     " | money: 1250 is 1250.00 EUR | ",
		"Code,Discount type,Value\nF-1,PERCENT,10\n":     " |  | ",
		"Code,Discount type,Value\nF-1,AMOUNT,1000\n":    " |  | money: 1250 is 12.50 USD",
		"Code,Discount type,Value,Gift amount\nF,,,70\n": " |  |  | money: 1250 is 12.50 USD",
	} {
		_, r, err := w.ImportFile(context.Background(), w.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true}, strings.NewReader(file))
		w.OK(err)
		var forms []string
		for _, c := range r.Columns {
			forms = append(forms, c.Form)
		}
		if got := strings.Join(forms, " | "); got != want {
			t.Errorf("%q: %q, want %q", file, got, want)
		}
	}
}

// Without this each of the first codes shows what the last one has, since rows are read into one place.
func TestADryRunShowsEachCode(t *testing.T) {
	w := newWorld(t, 1)
	_, r, err := w.ImportFile(context.Background(), w.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true}, strings.NewReader("Code,Gift Amount\nEACH-1,1000\nEACH-2,2000\nEACH-3,3550\n"))
	w.OK(err)
	for i, want := range []int64{1000, 2000, 3550} {
		if got := r.First[i].Gift.Amount.Or(0); got != want {
			t.Errorf("%s has %d, want %d", r.First[i].Code, got, want)
		}
	}
}

// Without this nobody sees that a card of 50 has 0.50, or that a code without a limit can be used once.
func TestImportReportsSummary(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("offers", "", "")
	terms := func(campaign, format, file string, want ...string) {
		t.Helper()
		req := &ImportRequest{Campaign: campaign, Format: format}
		if strings.Count(file, "TW-1,") > 1 {
			req.Map = []string{"@twice=first"}
		}
		job, _, err := w.ImportFile(context.Background(), w.Call, req, strings.NewReader(file))
		w.OK(err)
		var notes []string
		if job.Notes != nil {
			notes = *job.Notes
		}
		if !slices.Equal(notes, want) {
			t.Errorf("%q:\n got %q\nwant %q", file, notes, want)
		}
	}
	terms("", jobs.FormatCSV, "Code,Gift amount\nSAY-1,50\nSAY-2,75\n", `Gift amount is "50" in line 2, and is read as 0.50 USD: the unit of amounts is ambiguous. Use --amounts major for 50.00 USD, or --amounts minor for 0.50 USD`, "gift cards: 2, from 0.50 USD to 0.75 USD, together 1.25 USD")
	terms("", jobs.FormatCSV, "Code,Gift amount\nSAY-3,50\nSAY-4,12.50\nTotal,62.50\n", "amounts are read in major units: 12.50 is 12.50 USD", "gift cards: 2, from 12.50 USD to 50.00 USD, together 62.50 USD")
	terms("", jobs.FormatCSV, "Code,Discount type,Value\nSAY-5,AMOUNT,5\n", `Value is "5" in line 2, and is read as 0.05 USD: the unit of amounts is ambiguous. Use --amounts major for 5.00 USD, or --amounts minor for 0.05 USD`,
		"codes imported as single-use because the file gives no limit: 1 (SAY-5). Write unlimited, in a column named limit, to remove the limit", "amount discounts: 1, from 0.05 USD to 0.05 USD")
	terms("", jobs.FormatJSON, `[{"code":"SAY-6","type":"GIFT_VOUCHER","gift":{"amount":50}}]`, "gift cards: 1, from 0.50 USD to 0.50 USD, together 0.50 USD")
	terms("offers", jobs.FormatCSV, "Code,Limit,Expiration date\nOLD-1,1,2001-01-31\nOLD-2,1,2001-02-01\nNEW-1,1,\n", "codes that have already expired: 2. They cannot be redeemed")
	terms("offers", jobs.FormatCSV, "Code,Limit\nSAY-7,100\nSAY-8,\nSAY-9,unlimited\n", "codes imported as single-use because the file gives no limit: 1 (SAY-8). Write unlimited to remove the limit")
	terms("offers", jobs.FormatCSV, "Code,Channel\nSAY-10,mail\n")
	// What is refused is on no card.
	const money = "amounts are read in major units: 12.50 is 12.50 USD"
	terms("", jobs.FormatCSV, "Kártyaszám;Érték;Egyenleg\nSAY-11;10000,50;10000,50\nSAY-12;10000,50;12000,00\n", money, "gift cards: 1, from 10000.50 USD to 10000.50 USD, together 10000.50 USD")
	w.awaitJobs()
	const differ = "rows that differ from an existing code or an earlier row: %d. Imports never update existing codes"
	terms("", jobs.FormatJSON, `[{"code":"SAY-11","type":"GIFT_VOUCHER","gift":{"amount":50}}]`, fmt.Sprintf(differ, 1), "SAY-11: balance: 0.50 USD in this row, but it remains 10000.50 USD")
	const cards = "Code,Gift amount,Balance,Active,Expires\n"
	terms("", jobs.FormatCSV, cards+"TW-1,20.00,16.50,yes,\nTW-1,20.00,9.00,yes,\nTW-1,20.00,16.50,yes,\nTW-2,5.00,5.00,no,\nTW-3,7.00,7.00,yes,2001-01-31\nTW-4,1.00,0.00,yes,\n", money,
		"codes that have already expired: 1. They cannot be redeemed", fmt.Sprintf(differ, 1), "TW-1: balance: 9.00 USD in this row, but it remains 16.50 USD", "disabled codes: 1",
		"gift cards: 4, from 0.00 USD to 16.50 USD, together 28.50 USD", "active gift cards: 2, with 16.50 USD to spend")
	w.awaitJobs()
	w.forgetAnswers()
	terms("", jobs.FormatCSV, cards+"TW-1,20.00,16.50,yes,\nTW-2,5.00,5.00,yes,\nTW-3,7.00,7.00,yes,2099-01-31\nTW-4,1.00,0.00,yes,\n", money, fmt.Sprintf(differ, 2),
		"TW-2: active: true in this row, but it remains false", "TW-3: last day: 2099-01-31 in this row, but it remains 2001-01-31")
	w.hasAll(w.dry("", "Code,Discount\nSAY-5,10%\nSAY-3,10%\n", ""), "SAY-5: gives: 10% off in this row, but it remains 0.05 USD off", "SAY-3: gives: 10% off in this row, but it remains 50.00 USD on a card")
	w.hasAll(w.dry("", "Code,Discount\nSAY-5,$0.05\n", ""), "!differ")
	w.awaitJobs()
	if v := w.Voucher("SAY-8"); v.Redemption.Quantity.Or(0) != 1 {
		t.Errorf("%+v", v.Redemption)
	}
}
