package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

func listed(t *testing.T, text string) *reconciliation {
	t.Helper()
	var list reconciliation
	if err := list.read(write(t, "list.csv", text), ""); err != nil {
		t.Fatal(err)
	}
	return &list
}

// Without it a card gets back what was given back to another one of the same order, or a wrong refund takes good ones with it.
func TestOnlyValidRefundsOfACodeAreSummed(t *testing.T) {
	list := listed(t, "type,redemption_id,code,amount\nrefund,r_1,A,100\nrefund,r_1,B,50\nrefund,r_1,A,900\nrefund,r_1,A,20\n")
	given := refundTotals{}
	for i, want := range []int64{100, 50, 1000, 120} {
		row := list.all[i]
		if got := given[given.name(row)] + row.refundAmount; got != want {
			t.Errorf("row %d: %d were given back by then, want %d", i, got, want)
		}
		if row.refundAmount != 900 { // more than was taken
			given.add(row)
		}
	}
}

// Without it: a list that begins with the newest spends what a card gets back later, and fails.
func TestReconcileReplayOrder(t *testing.T) {
	f := func(order, text string, lines ...int) {
		t.Helper()
		list := listed(t, text)
		var got []int
		for _, row := range list.all {
			got = append(got, row.Line)
		}
		if !slices.Equal(got, lines) || !strings.Contains(list.Order, order) {
			t.Errorf("lines %v, %s", got, list.Order)
		}
	}
	f("by the dates in created_at, the oldest first", "id,code,amount,refunded,created_at\nr_3,C,400,,2026-11-03T10:00:00Z\nr_2,C,100,,2026-11-02T10:00:00Z\nr_1,C,1000,500,2026-11-01T10:00:00Z\n", 4, 3, 2)
	f("and 1 without a date last", "id,code,amount,date\nr_3,C,400,\nr_2,C,100,23/11/2026 10:00\nr_1,C,1000,05/11/2026 10:00\n", 4, 3, 2)
	f("is an ambiguous date", "id,code,amount,refunded,date\nr_2,C,400,,05/11/2026\nr_1,C,1000,500,04/11/2026\n", 3, 2)
	f("no dates", "type,order_id,code,amount\n,2,C,400\n,1,C,1000\nrefund,1,C,400\ntopup,t,C,-5\ntopup,u,C,5\n", 6, 3, 4, 2, 5)
	// The card paid what it had, and got more after that.
	f("oldest first", "type,order_id,code,amount,date\n,3,C,,2026-11-01T10:10:00Z\ntopup,2,C,100,2026-11-01T10:05:00Z\n,1,C,,2026-11-01T10:00:00Z\n", 4, 3, 2)
	// One that has no date came before what it may have paid for.
	f("without a date last", "type,order_id,code,amount,date\n,3,C,,2026-11-01T10:10:00Z\ntopup,2,C,100,\n,1,C,,2026-11-01T10:00:00Z\n", 3, 4, 2)
	// The refund is newer than the second payment, and those of one minute are told apart by it.
	f("oldest first", "type,order_id,code,amount,date\nrefund,1,C,900,2026-11-01 10:09\n,3,C,900,2026-11-01 10:10\n,2,C,100,2026-11-01 10:08\n,1,C,900,2026-11-01 10:08\n", 5, 2, 4, 3)
}

// Without it cards pay for orders that were cancelled.
func TestReconcileOnlyCompletedRows(t *testing.T) {
	list := listed(t, "order_id,code,order_total,status\n1,A,100,paid\n2,B,100,cancelled\n3,C,100,refunded\n4,D,100,failed\n5,E,100,\n6,F,100,on hold\n7,G,100,ROLLED_BACK\n")
	var failed []int
	for _, row := range list.all {
		if row.State == stateFailed {
			failed = append(failed, row.Line)
		}
	}
	if !slices.Equal(failed, []int{3, 4, 7}) || len(list.all) != 6 {
		t.Errorf("lines %v cannot be brought back, of %d", failed, len(list.all))
	}
}

// Without it: nobody sees that a column has another name than it needs, 0 counts as unknown, and what stands in a list twice
// happens twice.
func TestReconcileColumnMapping(t *testing.T) {
	list := listed(t, "type,redemption_id,id,order_id,code,amount,idempotency_kye,date\n"+
		",r_1,,1,C,0,k,\n,r_1,,1,C,0,k,\nrefund,,,1,C,0,,\ntopup,,,t,C,0,,\ntopup,,,t-1,C,5,,\ntopup,,,t-1,C,6,,\ntopup,,,t-2,C,,,\n,r_2,,,C,5,,\n,r_2,,,C,6,,\n")
	read, not := list.Columns.lines()
	if read != "type, redemption_id, order_id, code, amount, date" || !strings.HasPrefix(not, "id (redemption_id is read as redemption_id), idempotency_kye. Other supported columns: idempotency_key,") {
		t.Errorf("read %q, not %q", read, not)
	}
	if want := []leftOut{{1, skipDuplicate}, {2, skipZeroAmount}}; !slices.Equal(list.LeftOut, want) {
		t.Errorf("left out: %+v", list.LeftOut)
	}
	reasons := map[int]string{}
	for _, row := range list.all {
		reasons[row.Line] = row.Reason
		if row.Line == 2 && !row.use.PaidNothing {
			t.Error("0 is unknown")
		}
	}
	for line, want := range map[int]string{2: "", 6: "", 7: "line 6 has the same ID with different data", 8: "has no amount", 9: "", 10: "line 9 has the same ID"} {
		if got := reasons[line]; !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("line %d: %q", line, got)
		}
	}
	if err := new(reconciliation).read(write(t, "bad.csv", "voucher_code,ordr\nC,1\n"), ""); err == nil || !strings.Contains(err.Error(), "ordr. Other supported columns: order_id") {
		t.Error(err)
	}
}

// The columns that docs/operations/backup.md names.
const (
	ledgerFields     = "id,type,voucher_code,amount,currency,source_id,reason,created_at"
	redemptionFields = "id,redemption,voucher_code,order.source_id,order.amount,order.currency,amount,rolled_back_amount,status,customer.source_id,date,past"
)

// Without it: the exports that a shop is told to reconcile do not bring back what its cards had, or those in another currency.
func TestReconcileBalancesFromExports(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"), "--currency", "HUF", "--backup-to", in("kept"))
	post := func(path, body string) (out struct {
		Redemptions []struct{ ID string }
	}) {
		t.Helper()
		if err := json.Unmarshal([]byte(s.wants(t, 200, "POST", path, body)), &out); err != nil {
			t.Fatal(err)
		}
		return out
	}
	pay := func(code, order, currency string, amount int) string {
		t.Helper()
		return post("/v1/redemptions", fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"%s","gift":{"credits":%d}}],"order":{"source_id":"%s","amount":%d,"currency":"%s"}}`,
			code, amount, order, amount, currency)).Redemptions[0].ID
	}
	post("/v1/vouchers/FORINT", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	post("/v1/vouchers/EURO", `{"type":"GIFT_VOUCHER","gift":{"amount":1000,"currency":"EUR"}}`)
	post("/v1/vouchers/OFF", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":2}}`)
	at := keptUntil(t, in("data"))
	for _, card := range [][2]string{{"FORINT", "HUF"}, {"EURO", "EUR"}} {
		first := pay(card[0], card[0]+"-1", card[1], 1000)
		post("/v1/redemptions/"+first+"/rollback", `{"amount":600}`)
		pay(card[0], card[0]+"-2", card[1], 600)
		post("/v1/vouchers/"+card[0]+"/balance", `{"amount":500,"source_id":"till-`+card[0]+`"}`)
		pay(card[0], card[0]+"-3", card[1], 450)
	}
	post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"OFF"}],"order":{"source_id":"off-1","amount":900}}`)
	post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"FORINT","gift":{"credits":800}}],"order":{"source_id":"old","amount":900},"past":true}`) // no card here paid it
	export := func(object, fields, file string, more ...string) {
		t.Helper()
		if r := call(t, append([]string{"export", object, "--data", in("data"), "--fields", fields, "-f", in(file)}, more...)...); r.code != exitOK {
			t.Fatal(r)
		}
	}
	export("voucher_transactions", ledgerFields, "ledgers.csv")
	export("redemption", redemptionFields, "redemptions.csv")
	s.stop(t)

	r := call(t, "restore", "--from", in("kept"), "--data", in("small"), "--disk-low", "900000000GiB", "--reconcile", in("ledgers.csv"))
	if _, err := os.Stat(in("small")); r.code == exitOK || !strings.Contains(r.err, "below 900000000GiB (--disk-low), this command and the server reject writes") || !os.IsNotExist(err) {
		t.Error("a disk that is too small:", r, err)
	}
	r = call(t, "restore", "--from", in("kept"), "--to", at.String(), "--data", in("new"))
	if r.code != exitOK {
		t.Fatal(r)
	}
	for _, step := range [][2]string{{"ledgers.csv", "Credited 2"}, {"redemptions.csv", "Redeemed 7"}, {"ledgers.csv", "Existing 4"}, {"redemptions.csv", "Existing 7"}} {
		r := call(t, "restore", "--data", in("new"), "--reconcile", in(step[0]), "--yes")
		if r.code != exitOK || !strings.Contains(strings.Join(strings.Fields(r.out), " "), step[1]) {
			t.Errorf("%s: %v", step[0], r)
		}
	}
	key, err := os.ReadFile(in("data/" + server.CredentialsFile))
	if err == nil {
		err = os.WriteFile(in("new/"+server.CredentialsFile), key, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	s = serveOn(t, in("new"), in("new"), "--end-recovery")
	for code, want := range map[string]int64{"FORINT": 50, "EURO": 50} {
		var v wire.Voucher
		if err := json.Unmarshal([]byte(s.wants(t, 200, "GET", "/v1/vouchers/"+code, "")), &v); err != nil || v.Gift.Balance.Value != want {
			t.Errorf("%s has %+v, %v", code, v.Gift, err)
		}
	}
	s.stop(t)
}

// Without it: a card that was sold after the moment gets its value twice, one that has ended since keeps what it has paid,
// or a refund that the shop sends again is given twice.
func TestCardsSoldOrEndedAfterRestorePoint(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"))
	s.wants(t, 200, "POST", "/v1/vouchers/ENDED", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"expiration_date":"2020-01-02T00:00:00Z"}`)
	if r := call(t, "backup", "--to", in("kept"), "--data", in("data")); r.code != exitOK {
		t.Fatal(r)
	}
	const card = `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`
	s.wants(t, 200, "POST", "/v1/vouchers/NEW", card)
	s.wants(t, 200, "POST", "/v1/vouchers/NEW/balance", `{"amount":5000}`)
	if r := call(t, "export", "voucher_transactions", "--data", in("data"), "--fields", ledgerFields, "-f", in("ledgers.csv")); r.code != exitOK {
		t.Fatal(r)
	}
	s.stop(t)
	if r := call(t, "restore", "--from", in("kept"), "--data", in("new"), "--erasures", in("data")); r.code != exitOK {
		t.Fatal(r)
	}
	key, err := os.ReadFile(in("data/" + server.CredentialsFile))
	if err == nil {
		err = os.WriteFile(in("new/"+server.CredentialsFile), key, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	s = serveOn(t, in("new"), in("new"), "--end-recovery")
	s.wants(t, 200, "POST", "/v1/vouchers/NEW", card)
	s.stop(t)
	paid := write(t, "paid.csv", "order_id,code,amount\n1,NEW,6000\n2,ENDED,2000\n")
	for _, list := range []string{in("ledgers.csv"), paid, in("ledgers.csv"), paid} {
		if r := call(t, "restore", "--data", in("new"), "--reconcile", list, "--yes"); r.code != exitOK {
			t.Error(r)
		}
	}
	later := write(t, "later.csv", "type,order_id,code,amount,idempotency_key\nrefund,1,NEW,100,back-1\ntopup,,NEW,700,top-1\n")
	for range 2 {
		if r := call(t, "restore", "--data", in("new"), "--reconcile", later, "--yes"); r.code != exitOK {
			t.Error(r)
		}
	}
	s = serveOn(t, in("new"), in("new"))
	var uses struct{ Redemptions []struct{ ID, Object string } }
	if err := json.Unmarshal([]byte(s.wants(t, 200, "GET", "/v1/redemptions?voucher=NEW&order=created_at", "")), &uses); err != nil || len(uses.Redemptions) == 0 {
		t.Fatal(uses, err)
	}
	s.wants(t, 200, "POST", "/v1/redemptions/"+uses.Redemptions[0].ID+"/rollback", `{"amount":100}`, "Idempotency-Key", "back-1") // the shop's retries
	s.wants(t, 200, "POST", "/v1/vouchers/NEW/balance", `{"amount":700}`, "Idempotency-Key", "top-1")
	for code, want := range map[string]int64{"NEW": 4800, "ENDED": 3000} {
		var v wire.Voucher
		if err := json.Unmarshal([]byte(s.wants(t, 200, "GET", "/v1/vouchers/"+code, "")), &v); err != nil || v.Gift.Balance.Value != want {
			t.Errorf("%s has %+v, %v", code, v.Gift, err)
		}
	}
	s.stop(t)
}

// Without it a list that ends with 0 leaves wrong balances: a changed order is charged twice, a return of before stands for a
// later refund, and a top-up is made again when its key is forgotten.
func TestListReportsOmissions(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"))
	idOf := func(resp string) string {
		var out struct{ Redemptions []struct{ ID string } }
		if err := json.Unmarshal([]byte(resp), &out); err != nil {
			t.Fatal(err)
		}
		return out.Redemptions[0].ID
	}
	pays := func(code, order string) string {
		s.wants(t, 200, "POST", "/v1/vouchers/"+code, `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
		return idOf(s.wants(t, 200, "POST", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"`+code+`"}],"order":`+order+`}`))
	}
	first, returned := pays("CHANGED", `{"source_id":"o1","amount":2000}`), pays("RETURNED", `{"source_id":"o2","items":[{"product_id":"a","quantity":2,"price":2000}]}`)
	s.wants(t, 200, "POST", "/v1/redemptions/"+returned+"/returns", `{"items":[{"product_id":"a"}]}`)
	s.wants(t, 200, "POST", "/v1/vouchers/RETURNED/balance", `{"amount":7}`, "Idempotency-Key", "top-1")
	if r := call(t, "backup", "--to", in("kept"), "--data", in("data")); r.code != exitOK {
		t.Fatal(r)
	}
	changed := idOf(s.wants(t, 200, "POST", "/v1/orders/o1/changes", `{"order":{"amount":6000},"redeemables":[{"object":"voucher","id":"CHANGED"}]}`))
	s.stop(t)
	if r := call(t, "restore", "--from", in("kept"), "--data", in("new"), "--erasures", in("data")); r.code != exitOK {
		t.Fatal(r)
	}
	reconcile := func(rows string, code int, says string) {
		t.Helper()
		r := call(t, "restore", "--data", in("new"), "--yes", "--reconcile", write(t, "list.csv", "type,redemption_id,order_id,code,order_total,amount,idempotency_key\n"+rows))
		if r.code != code || !strings.Contains(fmt.Sprint(r), says) {
			t.Errorf("%s: %v, want %s", rows, r, says)
		}
	}
	if r := call(t, "restore", "--data", in("typo"), "--reconcile", write(t, "one.csv", "order_id,code\n1,A\n")); !strings.Contains(fmt.Sprint(r), "no data directory") {
		t.Error(r)
	}
	now, refund := ","+changed+",o1,CHANGED,6000,6000,\n", ","+returned+",o2,RETURNED,4000,4000,\nrefund,"+returned+",o2,RETURNED,,500,\n"
	reconcile(now, exitFailure, "has the redemption "+first)
	reconcile(refund, exitFailure, "2000 were already refunded")
	reconcile("topup,,,RETURNED,,8,top-1\n", exitFailure, "ledger records 7")
	for range 2 {
		reconcile(","+first+",o1,CHANGED,2000,2000,\nrefund,"+first+",o1,CHANGED,,,\n"+now+refund+"refund,"+returned+",o2,RETURNED,,2000,\ntopup,,,RETURNED,,7,top-1\n", exitOK, "")
	}
	key, err := os.ReadFile(in("data/" + server.CredentialsFile))
	if err == nil {
		err = os.WriteFile(in("new/"+server.CredentialsFile), key, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	s = serveOn(t, in("new"), in("new"), "--end-recovery")
	for code, want := range map[string]int64{"CHANGED": 4000, "RETURNED": 8507} {
		var v wire.Voucher
		if err := json.Unmarshal([]byte(s.wants(t, 200, "GET", "/v1/vouchers/"+code, "")), &v); err != nil || v.Gift.Balance.Value != want {
			t.Errorf("%s has %+v, %v", code, v.Gift, err)
		}
	}
	s.stop(t)
}
