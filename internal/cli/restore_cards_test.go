package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

// Without it: a card that was sold after the restored moment gets back all its money, though its buyer has spent some.
func TestReconcileAfterReissuingCards(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"), "--backup-to", in("kept"))
	s.wants(t, 200, "POST", "/v1/vouchers/OLD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
	at := keptUntil(t, in("data"))
	s.wants(t, 200, "POST", "/v1/vouchers/SOLD-LATER", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	if r := call(t, "backup", "--data", in("data"), "--to", in("once")); r.code != exitOK {
		t.Fatal(r)
	}
	s.stop(t)

	list := write(t, "orders.csv", "type,order_id,code,order_total,amount\n,o-1,OLD,200,200\n,o-2,SOLD-LATER,1500,1500\nrefund,o-2,SOLD-LATER,,500\n")
	rest := strings.TrimSuffix(list, ".csv") + ".rest.csv"
	reconcile := func(list string, code int, want string, more ...string) {
		t.Helper()
		r := call(t, append([]string{"restore", "--data", in("new"), "--reconcile", list, "--yes"}, more...)...)
		if r.code != code || !strings.Contains(strings.Join(strings.Fields(r.out), " "), want) {
			t.Errorf("%s: %v, want %q", list, r, want)
		}
	}
	reconcile(list, exitFailure, "Missing codes reissue them after leaving recovery mode, stop the server, and reconcile "+rest, "--from", in("kept"), "--to", at.String())
	for _, from := range []string{"kept", "once"} { // a wrong disk may be mounted there
		r := call(t, "restore", "--from", in(from), "--data", in("from-"+from), "--without-erasures")
		if want := ": projects default; written by the machine "; r.code != exitOK || !strings.HasPrefix(r.err, "This is the backup of the cluster c-") || !strings.Contains(r.err, want) || !strings.Contains(r.err, in("data")) {
			t.Errorf("%s: %v, want %q", from, r, want)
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
	cards := write(t, "cards.csv", "Code,Voucher Type,Value\nSOLD-LATER,GIFT_VOUCHER,5000\n")
	if r := call(t, "import", cards, "--amounts", "minor", "--data", in("new")); r.code != exitOK {
		t.Fatal(r)
	}
	s.stop(t)
	reconcile(rest, exitOK, "Redeemed 1 Refunded 1")
	reconcile(list, exitOK, "Existing 3")
	s = serveOn(t, in("new"), in("new"))
	for code, want := range map[string]string{"OLD": `"balance": 800`, "SOLD-LATER": `"balance": 4000`} {
		if r := call(t, "voucher", code, "--data", in("new"), "-o", "json"); !strings.Contains(r.out, want) {
			t.Errorf("%v, want %s", r, want)
		}
	}
	s.stop(t)
}
