//go:build system

package test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: a shop that began with one server loses its codes on the way to three, or has no way on
// when only one of the three is left for ever.
func TestSystemRunbooksOfOneServer(t *testing.T) {
	t.Parallel()
	s := newShift(t)
	alone := func(more string) {
		s.run("scrip serve --data n1 " + more + " --http-addr " + s.port("127.0.0.1:8101") + " --ops-addr " + s.port("127.0.0.1:9101") + " &\n")
	}
	var card wire.VoucherCreate
	if err := json.Unmarshal([]byte(`{"type":"GIFT_VOUCHER","gift":{"amount":500}}`), &card); err != nil {
		t.Fatal(err)
	}
	kept := func(node string) {
		t.Helper()
		if v, err := s.client(node).Voucher(t.Context(), "KEPT"); err != nil || v.Code != "KEPT" {
			t.Errorf("node %s: %+v, %v", node, v, err)
		}
	}
	alone("")
	eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	if _, err := s.client("n1").CreateVoucher(t.Context(), "KEPT", &card); err != nil {
		t.Fatal(err)
	}
	s.kill("n1")
	s.follow("alone: grow")
	s.well("n1", "n2", "n3")
	kept("n3")

	for _, name := range []string{"n1", "n2", "n3"} {
		s.kill(name)
		if name != "n1" {
			if err := os.RemoveAll(filepath.Join(s.dir, name)); err != nil {
				t.Fatal(err)
			}
		}
	}
	s.follow("alone: loss")
	eventually(t, "the data to be shown", func() bool {
		_, err := s.client("n1").Voucher(t.Context(), "KEPT")
		return err == nil
	})
	once := s.once("n1")
	if _, err := once.CreateVoucher(t.Context(), "EARLY", &card); !client.Is(err, wire.KeyUnavailable) || !strings.Contains(err.Error(), "leave recovery mode") {
		t.Errorf("a change before the operator has compared it: %v", err)
	}
	s.kill("n1")
	alone("--end-recovery")
	eventually(t, "the server to be ready again", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	kept("n1")
	if _, err := s.client("n1").CreateVoucher(t.Context(), "NEW", &card); err != nil {
		t.Error(err)
	}
	for name := range s.blocks {
		if strings.HasPrefix(name, "alone: ") {
			t.Errorf("nobody has tried the block %s", name)
		}
	}
}
