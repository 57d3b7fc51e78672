package bulk

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this codes that another shop gave away from 50 euros on take 5 euros off anything, or each
// of a thousand codes makes a validation rule of its own.
func TestConditionsOfImportedCodes(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	const file = "Code,Discount Type,Value,Redemption Quantity,Minimum Order Amount,First Order\n" +
		"FROM-50,AMOUNT,500,unlimited,5000,no\nALSO-50,AMOUNT,500,unlimited,5000,\nFIRST,AMOUNT,500,unlimited,0,yes\nFREE,AMOUNT,500,unlimited,,\n"
	_, tried, err := w.ImportFile(ctx, w.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true}, strings.NewReader(file))
	w.OK(err)
	if notes := strings.Join(tried.Notes, "\n"); !strings.Contains(notes, "FROM-50 follows a validation rule: Order from 50.00 on") || strings.Contains(notes, "FREE") {
		t.Errorf("a dry run says %s", notes)
	}
	for range 2 { // the second finds the codes and the rules of the first
		_, err := w.Import(ctx, w.Call, "", jobs.FormatCSV, strings.NewReader(file))
		w.OK(err)
		w.awaitJobs()
	}
	rules, err := w.Campaigns.ValidationRules(ctx, w.Call, queries.Page{Limit: 10, Number: 1})
	w.OK(err)
	if rules.Total != 2 || rules.Data[0].Name != "Order from 50.00 on" && rules.Data[1].Name != "Order from 50.00 on" {
		t.Errorf("%d rules: %+v", rules.Total, rules.Data)
	}
	const ann = `,"customer":{"source_id":"ann"}`
	for _, code := range []string{"FROM-50", "ALSO-50"} {
		w.Declined(code, under50, wire.KeyOrderRulesViolated)
		w.Redeem(code, order50)
	}
	w.Redeem("FIRST", under50+ann)
	w.Declined("FIRST", under50+ann, wire.KeyCustomerRulesViolated)
	w.Redeem("FREE", under50)
}

// Without this a code that one server gives from 50 euros on takes 5 euros off anything on the next,
// or does not get there.
func TestConditionsMigrate(t *testing.T) {
	w, other := newWorld(t, 1), newWorld(t, 1)
	for _, on := range []*world{w, other} {
		on.TenPercent("offers", "", "")
	}
	if got := w.imported("offers", jobs.FormatCSV, "Code,Redemption Quantity,Minimum Order Amount,First Order,Gift Balance\nFROM-50,9,50.00 USD,,\nFREE,9,,,\n"); !strings.HasPrefix(got, "2 created") {
		t.Fatal(got)
	}
	file, want := w.tableOf("offers")
	for range 2 { // the second finds the codes there
		if got := other.imported("offers", jobs.FormatCSV, file); !strings.Contains(got, "2 created") && !strings.Contains(got, wire.KeyDuplicateFound) {
			t.Fatalf("%s\n%s", got, file)
		}
	}
	if _, got := other.tableOf("offers"); !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("exported\n%q\ncame back as\n%q", want, got)
	}
	other.Declined("FROM-50", under50, wire.KeyOrderRulesViolated)
	other.Redeem("FROM-50", order50)
	other.Redeem("FREE", under50)
}

// Without this a dry run counts codes that the import then refuses, or a card of Voucherify comes
// in for a customer who does not exist.
func TestDryRunMatchesImportRejections(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("offers", "", "")
	f := func(format, file, reason string) {
		t.Helper()
		_, report, err := w.ImportFile(context.Background(), w.Call, &ImportRequest{Campaign: "offers", Format: format, DryRun: true}, strings.NewReader(file))
		if w.OK(err); report.Codes != 1 || len(report.Rejects) != 1 || !strings.Contains(report.Rejects[0].Details, reason) {
			t.Errorf("%s: the dry run says %+v", file, report)
		}
		if got := w.imported("offers", format, file); !strings.HasPrefix(got, "1 created") || !strings.Contains(got, reason) {
			t.Errorf("%s: %s", file, got)
		}
	}
	f(jobs.FormatCSV, "Code,Redemption Per Customer,Redemption Quantity,Redeemed Quantity\nA-1,1,50,37\nA-2,1,50,0\n", "past users")
	f(jobs.FormatCSV, "Code,Validation Rules\nB-1,val_20075a9q4ncy6wz2\nB-2,\n", "create the rule on this server")
	f(jobs.FormatJSON, `[{"code":"C-1","holder_id":"cust_99"},{"code":"C-2","holder_id":"ann"}]`, "an ID from another server")
}

// Without this a code that was deleted and comes again, with the uses that it had in another shop, takes 5 euros off
// anything.
func TestDeletedCodeIsRecreatedWithConditions(t *testing.T) {
	w := newWorld(t, 1)
	ctx := t.Context()
	const file = "Code,Discount Type,Value,Redemption Quantity,Times Used,Minimum Order Amount\nUSED-7,AMOUNT,500,unlimited,7,5000\n"
	terms := func(deleted func()) {
		t.Helper()
		w.Declined("USED-7", under50, wire.KeyOrderRulesViolated)
		deleted()
	}
	first := w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV}, file)
	terms(func() {
		_, err := w.UndoJob(ctx, w.Call, first.AsyncActionID)
		w.OK(err)
		w.awaitJobs()
	})
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV}, file)
	terms(func() { w.OK(w.Vouchers.DeleteVoucher(ctx, w.Call, "USED-7")) })
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV}, file)
	terms(func() {
		w.Redeem("USED-7", order50)
		w.OK(w.Vouchers.DeleteVoucher(ctx, w.Call, "USED-7"))
		w.Advance((coupon.KeyMemoryMillis + 1) * time.Millisecond) // its text is free again
	})
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV}, file)
	terms(func() {})
}
