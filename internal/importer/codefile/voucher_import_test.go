package codefile

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestRestrictionAliasesAreRejected(t *testing.T) {
	t.Parallel()

	for _, field := range []string{`"expires_at":"2030-01-01"`, `"expiry":"2030-01-01"`, `"valid_until":"2030-01-01"`, `"end_date":"2030-01-01"`,
		`"usage_limit":1`, `"max_redemptions":1`, `"redemption_limit":1`, `"minimum_amount":5000`, `"enabled":false`, `"is_active":false`,
		`"status":"disabled"`, `"validation_rules_assignments":{"data":[{"rule_id":"val_1"}]}`} {
		name, _, _ := strings.Cut(field[1:], `"`)

		err := DecodeVouchers([]byte(`[{"code":"A",`+field+`}]`), func(_ int, item *wire.VoucherImport, bad *wire.FieldError) bool {
			if bad == nil || bad.Key != wire.KeyNotSupported || bad.Field != "[0]."+name || item.Code != "A" {
				t.Errorf("import of %s: %v, %q", field, bad, item.Code)
			}
			return true
		})
		if err != nil {
			t.Error(err)
		}
	}
}
