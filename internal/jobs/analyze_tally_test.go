package jobs

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it an import of codes with long texts or many customers is not weighed, and ends half-way: their length
// alone has to say that they may not fit.
func TestRowsAreNotTakenForShorterThanTheyAre(t *testing.T) {
	f := func(item *wire.VoucherImport, bare bool, customers, texts int64) {
		t.Helper()
		tally := newTally(&Asked{})
		if err := tally.add(record{row: 1, item: item, bare: bare}); err != nil {
			t.Fatal(err)
		}
		if tally.customers != customers || tally.commandBytes < texts || tally.commandBytes > texts+250 {
			t.Errorf("%s: %d customers and %d bytes, want %d and a little above %d", item.Code, tally.customers, tally.commandBytes, customers, texts)
		}
	}
	f(&wire.VoucherImport{Code: "BARE"}, true, 0, 4)
	f(&wire.VoucherImport{Code: "LONG", Metadata: wire.Raw(strings.Repeat("x", 3000)), AdditionalInfo: strings.Repeat("y", 500)}, false, 0, 3504)
	f(&wire.VoucherImport{Code: "HELD", Holder: &wire.Person{Email: "ann@shop.example", Phone: "+49151234567"}}, false, 1, 32)
	f(&wire.VoucherImport{Code: "USED", Redemption: wire.RedemptionLimit{RedeemedBy: &wire.Users{{SourceID: "ann"}, {SourceID: "bob"}}}}, false, 2, 10)
}
