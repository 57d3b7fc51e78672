package redemption_test

import (
	"fmt"
	"testing"
)

func TestCardsTogetherPayAtMostTheOrder(t *testing.T) {
	t.Parallel()

	paying := func(a, b int) string {
		const card = `{"object":"voucher","id":%q,"gift":{"credits":%d}}`

		if b == 0 {
			return fmt.Sprintf(`"redeemables":[`+card+`]`, "A", a)
		}

		return fmt.Sprintf(`"redeemables":[`+card+`,`+card+`]`, "A", a, "B", b)
	}

	for name, requests := range map[string][]string{
		"both are sent again": {paying(400, 800), paying(8800, 0), paying(400, 800)},
		"one is new":          {paying(5000, 0), paying(1000, 9000)},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.Create("A", `{"type":"GIFT_VOUCHER","gift":{"amount":50000}}`)
			s.Create("B", `{"type":"GIFT_VOUCHER","gift":{"amount":50000}}`)

			for _, cards := range requests {
				_, err := s.checkout(cards, orderOf("o", "1*a@10000"))
				s.OK(err)
			}

			if paid := 100000 - s.Voucher("A").Gift.Balance.Value - s.Voucher("B").Gift.Balance.Value; paid != 10000 {
				t.Errorf("paid = %d, want 10000", paid)
			}
		})
	}
}

func TestChangeKeepsALaterInstallmentAfterTheDiscount(t *testing.T) {
	t.Parallel()

	inTermsShop(t, "card listed first", func(s termsShop) {
		s.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":50000}}`)

		order := `"order":{"source_id":"o","amount":6000,"items":[` + taxedLine("lamp", 1, 1000) + `]}`
		deposit := `{"object":"voucher","id":"CARD","gift":{"credits":%d}}`
		code := `{"object":"voucher","id":"` + s.offer(amountOffOrder(600)) + `"}`

		s.sell(4400, order, `"redeemables":[`+fmt.Sprintf(deposit, 1000)+`,`+code+`]`)
		s.sell(0, order, `"redeemables":[`+fmt.Sprintf(deposit, 4400)+`]`)

		s.wantDue(0)
	})
}
