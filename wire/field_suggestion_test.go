package wire

import (
	"errors"
	"regexp"
	"strings"
	"testing"
)

// Without this a message tells people to write what the next one refuses.
func TestSuggestedFieldsDecode(t *testing.T) {
	example := regexp.MustCompile(`\{".*\}`)
	types := map[string]func([]byte) error{
		"VoucherCreate": into[VoucherCreate], "VoucherUpdate": into[VoucherUpdate], "CampaignCreate": into[CampaignCreate], "CampaignUpdate": into[CampaignUpdate],
	}
	examples := 0
	for _, field := range []string{
		`"usage_limit": 5`, `"max_uses": 3`, `"redemption_limit": 3`, `"single_use": true`, `"once_per_customer": true`, `"uses_left": 4`, `"usage_limit_per_customer": 2`,
		`"disabled": true`, `"blocked": true`, `"enabled": false`, `"status": "inactive"`, `"percent_off": 10`, `"amount_off": 100`, `"discount_amount_limit": 500`,
		`"balance": 100`, `"currency": "EUR"`, `"valid_until": "2027-01-01"`, `"quantity": 5`, `"per_customer": 1`, `"loyalty_points": 5`, `"holder_email": "ann@shop.example"`,
	} {
		for name, decode := range types {
			err := decode([]byte(`{` + field + `}`))
			if err == nil {
				continue // it is a field of this type
			}
			text := err.Error()
			shown := strings.ReplaceAll(example.FindString(text), "…", "1")
			if strings.Contains(text, "column") || strings.Contains(text, "mean single_use") || strings.Contains(text, "mean blocked") {
				t.Errorf("%s in a %s: %s", field, name, text)
			}
			if shown == "" {
				continue
			}
			examples++
			var bad *FieldError
			if again := decode([]byte(shown)); errors.As(again, &bad) && bad.Key == KeyNotSupported || again != nil && (strings.Contains(again.Error(), "not known") ||
				strings.Contains(again.Error(), "unknown field") || strings.Contains(again.Error(), "not recognized")) {
				t.Errorf("%s in a %s: %s\nand then: %v", field, name, text, again)
			}
		}
	}
	if examples < 30 {
		t.Errorf("%d examples", examples)
	}
}
