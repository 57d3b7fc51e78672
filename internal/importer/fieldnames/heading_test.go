package fieldnames

import "testing"

// Without this the currency of a price is metadata, and 12.50 euros are sold for 12.50 of the project's.
func TestCurrencyAliases(t *testing.T) {
	for _, header := range []string{"Deviza", "Ár pénzneme", "price_currency", "Preiswährung", "Waehrungscode"} {
		for name, table := range map[string]Table{"products": Products, "SKUs": SKUs} {
			if got := table.Of([]string{"source_id", "Ár", header})[2]; got != table.Own["currency"] {
				t.Errorf("%s of %s is %+v", header, name, got)
			}
		}
	}
}
