//go:build system

package test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// kept waits until the backup has everything up to now, and returns up to when it does.
func (s *shift) kept() (until wire.Time) {
	s.t.Helper()
	now := wire.Time(time.Now().UnixMilli())
	eventually(s.t, "the backup to be complete", func() bool {
		var spans []opsapi.BackupSpan
		if err := json.Unmarshal([]byte(s.run("scrip restore --from backup --list -o json")), &spans); err != nil {
			s.t.Fatal(err)
		}
		for _, span := range spans {
			until = max(until, span.Until)
		}
		return until > now
	})
	return until
}

// Without it: a cluster is lost, and its backup does not become another one, or customers spend again
// what they had spent after the moment that was restored.
func TestSystemRunbooksRestore(t *testing.T) {
	t.Parallel()
	s := newShift(t)
	serve := func(data, node string, more string) {
		s.run(fmt.Sprintf("scrip serve --data %s --node-id %s --cluster-addr %s --http-addr %s --ops-addr %s --backup-to backup %s &\n", data, node,
			s.port("127.0.0.1:710"+node[1:]), s.port("127.0.0.1:810"+node[1:]), s.port("127.0.0.1:910"+node[1:]), more))
		s.pids[node] = s.pids[data]
		if data != node {
			delete(s.pids, data)
		}
	}
	join := "--join " + s.port("127.0.0.1:7101") + "," + s.port("127.0.0.1:7102") + "," + s.port("127.0.0.1:7103")
	for _, node := range []string{"n1", "n2", "n3"} {
		serve(node, node, join)
	}
	s.well("n1", "n2", "n3")
	var card wire.VoucherCreate
	if err := json.Unmarshal([]byte(`{"type":"GIFT_VOUCHER","gift":{"amount":500}}`), &card); err != nil {
		t.Fatal(err)
	}
	cl := s.client("n2")
	if _, err := cl.CreateVoucher(t.Context(), "CARD", &card); err != nil {
		t.Fatal(err)
	}
	pay := func(cl *client.Client, order string, credits int64) {
		t.Helper()
		request := client.ForCode("CARD", "", &wire.Order{SourceID: order, Amount: wire.Some(credits)})
		request.Redeemables[0].Gift.Credits = wire.Some(credits)
		if _, err := cl.Redeem(t.Context(), request, client.Key(order)); err != nil {
			t.Fatal(err)
		}
	}
	pay(cl, "order-1", 100)
	moment := s.kept() // lies between two orders
	pay(cl, "order-2", 150)
	s.kept()
	for _, node := range []string{"n1", "n2", "n3"} {
		s.kill(node)
	}

	s.run("scrip restore --from backup --data new --to " + moment.String())
	list := "order_id,code,order_total,credits,idempotency_key\norder-1,CARD,100,100,order-1\norder-2,CARD,150,150,order-2\n"
	if err := os.WriteFile(filepath.Join(s.dir, "orders.csv"), []byte(list), 0o600); err != nil {
		t.Fatal(err)
	}
	s.run("scrip restore --data new --reconcile orders.csv --yes")
	serve("new", "n1", "--end-recovery")
	s.well("n1")
	serve("new2", "n2", "--join "+s.port("127.0.0.1:7101"))
	serve("new3", "n3", "--join "+s.port("127.0.0.1:7101"))
	s.well("n1", "n2", "n3")
	v, err := s.client("n3").Voucher(t.Context(), "CARD")
	if err != nil || v.Gift.Balance.Value != 250 {
		t.Errorf("the card has %+v, %v; 250 are left", v.Gift, err)
	}
}
