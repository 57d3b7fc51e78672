package jobs

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this who has a table in front of him is told to mend a field that no table has.
func TestRowErrorsUseFileColumns(t *testing.T) {
	header := func(column string) string {
		return map[string]string{"redemption_quantity": "Limit", "expiration_date": "Gültig bis", "start_date": "Gültig ab", "once_per_customer": "One each"}[column]
	}
	for _, c := range []struct{ field, details, want string }{
		{"redemption.quantity", "is missing: write null for no limit", "Limit is missing: write unlimited for no limit"},
		{"expiration_date", "must be after start_date", "Gültig bis must be after Gültig ab"},
		{"redemption.per_customer", "must be at least 1", "One each must be at least 1"},
		{"redemption.redeemed_by[0]", "does not identify a customer: provide a source_id, email or phone", "redeemed_by does not identify a customer: provide a source_id, email or phone"},
		{"gift.balance", "would be 7 of 5: set gift.amount to the total ever loaded onto the card", "gift_balance would be 7 of 5: set gift_amount to the total ever loaded onto the card"},
		{"", "The code is there already", "The code is there already"},
	} {
		if got := errorWithColumns(&wire.Error{Field: c.field, Details: c.details}, header); got != c.want {
			t.Errorf("%s: %s, want %s", c.field, got, c.want)
		}
	}
	if got := errorWithColumns(&wire.Error{Field: "gift.balance", Details: "is missing"}, nil); got != "gift.balance is missing" {
		t.Errorf("of a list in JSON: %s", got)
	}
}
