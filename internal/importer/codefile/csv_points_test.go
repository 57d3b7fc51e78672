package codefile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a loyalty card without points is as full as a new one, the points of a shop's own list are not read,
// and the tier of a customer is gone without a word.
func TestImportedPointsAndTiers(t *testing.T) {
	points := func(v *wire.VoucherImport) string {
		if v.LoyaltyCard == nil {
			return v.Code + " no card"
		}
		return fmt.Sprint(v.Code, " ", v.LoyaltyCard.Balance.Or(-1), string(v.Metadata))
	}
	program := euros()
	program.Type = wire.VoucherLoyalty
	cards := euros()
	cards.Type = wire.VoucherGift
	f := func(file string, opts wire.ImportReading, want string) {
		t.Helper()
		if got := understood(t, file, opts, points); !strings.Contains(got, want) {
			t.Errorf("%q: %s, want %s", file, got, want)
		}
	}
	f("code,loyalty_balance\nA-1,0\nA-2,7\n", program, "A-1 0 A-2 7")
	f("code,loyalty_balance\nA-1,0\nA-2,7\n", euros(), "A-1 0 A-2 7")
	f("Kartennummer,Punkte\nA-1,120\nA-2,0\n", program, "A-1 120 A-2 0")
	f("Card number,Points,Town\nA-1,120,Ulm\n", euros(), `A-1 120{"Town":"Ulm"}`)
	f("Card number,Points\nA-1,120\nA-2,3\n", cards, "column Points may contain amounts")
	f("code,discount_type,value,loyalty_balance\nA-1,PERCENT,10,5\n", euros(), "balance: set voucher_type")

	f("code,points,Tier\nA-1,120,Gold\nA-2,0,\n", program, "--drop 'Tier'")
	f("code,points,Free reward,Reward\nA-1,120,,Coffee\n", program, "Reward is \"Coffee\", which cannot be carried over")
	f("code,points,Tier,Reward\nA-1,120,Gold,Coffee\n", program, "--drop 'Reward'")
	f("code,points,metadata.Tier\nA-1,120,Gold\n", program, `A-1 120{"Tier":"Gold"}`)
	program.Drop = []string{"Tier"}
	f("code,points,Tier\nA-1,120,Gold\n", program, "A-1 120")
	f("code,discount_type,value,Level\nA-1,PERCENT,10,2nd floor\n", euros(), "A-1 no card")
}
