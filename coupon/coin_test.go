package coupon

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// Without it the console takes an amount that nobody can pay.
func TestConsoleCoinsMatch(t *testing.T) {
	text, err := os.ReadFile("../web/src/formats.ts")
	if err != nil {
		t.Fatal(err)
	}
	var coins []string
	for _, row := range currencyTable {
		if c := Currency(row.numeric); c.Coin() != 1 {
			coins = append(coins, fmt.Sprintf("%s: %d", c, c.Coin()))
		}
	}
	if want := "{ " + strings.Join(coins, ", ") + " }"; !strings.Contains(string(text), want) {
		t.Errorf("web/src/formats.ts does not have the coins %s", want)
	}
}
