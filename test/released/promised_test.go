package released

import (
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// Without this who reads the redemptions of a deleted code takes it for one that can be used again, which the first
// release told him.
func TestRedemptionsReportDeletedCode(t *testing.T) {
	s := newStory(t)
	n := open(t, filepath.Join(t.TempDir(), "data"), time.Now(), nil)
	do := func(line string) string {
		t.Helper()
		st, err := readStep(line)
		if err != nil {
			t.Fatal(err)
		}
		return string(s.ask(n, st).Answer)
	}
	do(`POST /v1/vouchers/GONE {"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	const redeem = `red = POST /v1/redemptions key:one {"redeemables":[{"object":"voucher","id":"GONE"}],"order":{"amount":500}}`
	do(redeem)
	do(`DELETE /v1/vouchers/GONE`)
	viewed(t, n)
	for _, line := range []string{`GET /v1/redemptions`, `GET /v1/redemptions/$red.redemptions.0.id`} {
		if answer := do(line); !strings.Contains(answer, `"deleted":true`) {
			t.Errorf("%s: %s", line, answer)
		}
	}
	if answer := do(redeem); strings.Contains(answer, `"deleted"`) || !strings.Contains(answer, `"replayed":true`) {
		t.Errorf("a retry says something else than the first answer: %s", answer)
	}
}
