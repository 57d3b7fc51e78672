package cli

import (
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
)

func TestReconcileWarnsOfDuplicatesBeforeConsent(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	data, backup, restored := filepath.Join(dir, "data"), filepath.Join(dir, "backup"), filepath.Join(dir, "restored")
	s := serveOn(t, data, data)
	s.wants(t, 200, "POST", "/v1/vouchers/GIFT", `{"gift":{"amount":10000}}`)
	s.wants(t, 200, "POST", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"GIFT"}],"order":{"source_id":"00777","amount":1000}}`)
	if r := call(t, "backup", "--to", backup, "--data", data); r.code != exitOK {
		t.Fatal(r)
	}
	s.stop(t)
	if r := call(t, "restore", "--from", backup, "--data", restored, "--without-erasures"); r.code != exitOK {
		t.Fatal(r)
	}
	r := call(t, "restore", "--data", restored, "-o", "json", "--reconcile", write(t, "list.csv",
		"type,order_id,code,order_total,amount\n,123,GIFT,3000,3000\nrefund,123,GIFT,,500\nrefund,123,GIFT,,500\n,777,GIFT,1000,1000\n"))
	if strings.Count(r.out, `"warning"`) != 2 || !strings.Contains(r.out, "line 3") || !strings.Contains(r.out, "00777") {
		t.Errorf("want warnings for lines 4 and 5: %v", r)
	}
}

func TestDuplicateCheckReturnsLookupErrors(t *testing.T) {
	t.Parallel()
	e, err := engine.Open(engine.Config{Dir: t.TempDir(), Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	list := listed(t, "order_id,code,amount\n777,ABSENT,100\n")
	list.all[0].State = stateMissing
	if err := list.warnOfDuplicates(t.Context(), e); !errors.Is(err, engine.ErrNoCode) {
		t.Errorf("got %v, want %v", err, engine.ErrNoCode)
	}
}
