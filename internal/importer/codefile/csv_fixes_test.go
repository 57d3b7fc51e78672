package codefile

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a row with a remark beside the table cannot come in, or one whose cells have slipped comes in unseen.
func TestACorrectionLeavesOutARemarkBesideTheTable(t *testing.T) {
	f := func(want string, fixes ...string) {
		t.Helper()
		in := NewCSVReader(strings.NewReader("Code,Discount,\nTEN,10%,regulars\n"))
		header, err := in.Header()
		if err != nil {
			t.Fatal(err)
		}
		codes, err := ReadVouchers(header, in.rows, wire.ImportReading{ImportHints: wire.ImportHints{Fix: fixes}}, true)
		if err != nil {
			t.Fatal(err)
		}
		got := "a code"
		if _, err := codes.Read(); err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%v: %s, want %s", fixes, got, want)
		}
	}
	f(`without a name: "regulars"`)
	f("a code", "TEN:on")
}
