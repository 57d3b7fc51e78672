package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// keptUntil waits until the backup of a server has everything up to now, and returns up to when it does.
func keptUntil(t *testing.T, dir string) wire.Time {
	t.Helper()
	now := wire.Time(time.Now().UnixMilli())
	for {
		r := call(t, "status", "--data", dir, "-o", "json")
		var s opsapi.Status
		if err := json.Unmarshal([]byte(r.out), &s); err != nil || s.Backup == nil {
			t.Fatal(err, r)
		}
		if s.Backup.Until > now {
			return s.Backup.Until
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-t.Context().Done():
			t.Fatal(r)
		}
	}
}

// Without it: the machine is gone, and what the documentation says of the backup is found out to be wrong.
func TestLostServerIsRestored(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"), "--backup-to", in("kept"))
	redeem := func(s *served, status int, code, order string) {
		t.Helper()
		s.wants(t, status, "POST", "/v1/redemptions",
			`{"redeemables":[{"object":"voucher","id":"`+code+`"}],"order":{"source_id":"`+order+`","amount":500}}`)
	}
	for _, code := range []string{"A", "B", "C"} {
		s.wants(t, 200, "POST", "/v1/vouchers/"+code, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)
	}
	redeem(s, 200, "A", "o-1")
	s.wants(t, 200, "POST", "/v1/vouchers/CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	redeem(s, 200, "CARD", "o-0")
	redeem(s, 200, "CARD", "o-00")
	at := keptUntil(t, in("data"))
	redeem(s, 200, "B", "o-2")
	keptUntil(t, in("data")) // an idle server advances its status without writing a segment
	if err := s.cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	s.end(t)

	list := write(t, "orders.csv", "Order ID,Coupon,Order total\no-1,A,500\no-2,B,500\n,C,500\n")
	restore := func(code int, want string, args ...string) {
		t.Helper()
		r := call(t, append([]string{"restore", "--data", in("new"), "--reconcile", list}, args...)...)
		if r.code != code || !strings.Contains(strings.Join(strings.Fields(r.out), " "), want) {
			t.Errorf("%v, want %q", r, want)
		}
	}
	restore(exitFailure, "Existing 1 Missing 1 Failed 1", "--from", in("kept"), "--to", at.String())
	restore(exitFailure, "Existing 1 Redeemed 1 Failed 1", "--yes")
	restore(exitFailure, "4 C redemption failed has no order, key or ID")
	restore(exitFailure, "Existing 2 Failed 1")
	rest, err := os.ReadFile(strings.TrimSuffix(list, ".csv") + ".rest.csv")
	if want := "Order ID,Coupon,Order total,reason\n,C,500,\"has no order, key or ID\"\n"; err != nil || string(rest) != want {
		t.Errorf("the rows that failed are %q, %v", rest, err)
	}
	list = write(t, "money.csv", "type,id,order_id,code,amount,refunded\nrefund,,o-0,CARD,\n,,o-00,CARD,500,500\nTOPUP,t-7,,CARD,250\n,,o-9,CARD,1200\nrefund,,o-9,CARD,200\nrefund,,o-8,CARD,5\n")
	restore(exitFailure, "Redeemed 1 Refunded 3 Credited 1 Failed 1 Not restored "+strings.TrimSuffix(list, ".csv")+".rest.csv", "--yes")
	restore(exitFailure, "Existing 5 Failed 1", "--yes")

	// All of a redemption was given back that comes back in the same run, or that cannot.
	list = write(t, "back.csv", "type,order_id,code,order_total,amount\nrefund,o-10,CARD,,\n,o-10,CARD,100,100\n,o-11,CARD,100,100\nrefund,o-11,CARD,,30\nrefund,o-11,CARD,,\n"+
		",o-12,CARD,9999,9999\nrefund,o-12,CARD,,\n")
	restore(exitFailure, "Missing 5 Failed 2")
	restore(exitFailure, "Existing 0 Redeemed 2 Refunded 3 Failed 2", "--yes")
	if rest, err := os.ReadFile(strings.TrimSuffix(list, ".csv") + ".rest.csv"); err != nil || !strings.Contains(string(rest), "\nrefund,o-12,CARD,,,its redemption could not be restored\n") {
		t.Errorf("the rows that failed are %q, %v", rest, err)
	}
	restore(exitFailure, "Existing 5 ", "--yes")

	// A refund that is mended counts with those that were right, and nobody guesses what a row means.
	list = write(t, "mend.csv", "type,order_id,code,order_total,amount\n,o-20,CARD,50,100\nrefund,o-20,CARD,,60\nrefund,o-20,CARD,,3.00\n,o-1,A,500,\n,o-1,A,500,\nvoid,o-21,CARD,,50\n")
	restore(exitFailure, "Existing 1 Redeemed 1 Refunded 1 Failed 3", "--yes")
	rest, err = os.ReadFile(strings.TrimSuffix(list, ".csv") + ".rest.csv")
	if want := "\nrefund,o-20,CARD,,60,done; keep this row"; err != nil || !strings.Contains(strings.ReplaceAll(string(rest), `"`, ""), want) {
		t.Errorf("the rows that failed are %q, %v", rest, err)
	}
	list = write(t, "mended.csv", "type,order_id,code,order_total,amount\nrefund,o-20,CARD,,40\nrefund,o-20,CARD,,60\n")
	restore(exitOK, "Existing 1 Refunded 1", "--yes")

	key, err := os.ReadFile(in("data/" + server.CredentialsFile)) // it is not in a backup
	if err == nil {
		err = os.WriteFile(in("new/"+server.CredentialsFile), key, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	s = serveOn(t, in("new"), in("new"))
	redeem(s, 503, "C", "o-3")
	s.stop(t)
	s = serveOn(t, in("new"), in("new"), "--end-recovery", "--backup-to", in("next"))
	redeem(s, 400, "B", "o-4")
	if r := call(t, "voucher", "CARD", "--data", in("new"), "-o", "json"); !strings.Contains(r.out, `"balance": 250`) {
		t.Error(r) // 1000 and 250 on it, 1200 spent, and 200 of them given back
	}
	keptUntil(t, in("new"))
	redeem(s, 200, "C", "o-3")
	s.stop(t) // which sends what is left

	spanOf := func(place string) (span opsapi.BackupSpan) {
		t.Helper()
		var spans []opsapi.BackupSpan
		r := call(t, "restore", "--from", in(place), "--list", "-o", "json")
		if err := json.Unmarshal([]byte(r.out), &spans); err != nil || len(spans) != 1 {
			t.Fatal(err, r)
		}
		return spans[0]
	}
	if old, next := spanOf("kept"), spanOf("next"); old.From > at || old.Until < at || next.From <= at || next.Cluster == old.Cluster {
		t.Errorf("the old backup has %+v, the new one %+v", old, next)
	}
	if r := call(t, "restore", "--from", in("next"), "--data", in("moved")); r.code != exitOK {
		t.Fatal(r)
	}
	s = serveOn(t, in("moved"), in("data"), "--end-recovery")
	redeem(s, 400, "C", "o-5")
	s.stop(t)
	if r := call(t, "restore"); r.code != exitUsage {
		t.Error(r)
	}
}

// Without it: who starts a copy of the server with the same settings spoils its backup, and nothing says so.
func TestSecondServerLeavesDestinationUnchanged(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"), "--backup-to", in("kept"))
	s.wants(t, 200, "POST", "/v1/vouchers/A", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	keptUntil(t, in("data"))
	serveOn(t, in("staging"), in("staging")).stop(t) // with a backup there a new one would not begin
	staging := serveOn(t, in("staging"), in("staging"), "--backup-to", in("kept"))
	var text string
	await.Until(t, "a warning", func() bool {
		text = call(t, "status", "--data", in("staging")).out
		return strings.Contains(text, "Backup at risk")
	})
	if !strings.Contains(text, "contains the backup of another cluster") || !strings.Contains(text, "--backup-to to a dedicated destination") {
		t.Errorf("the status says\n%s", text)
	}
	staging.stop(t)
	keptUntil(t, in("data"))
	s.stop(t)
	if r := call(t, "restore", "--from", in("kept"), "--list", "-o", "json"); strings.Count(r.out, "cluster_id") != 1 {
		t.Error(r)
	}
}
