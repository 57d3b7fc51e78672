package redemption_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const bagInTwoCurrencies = `{"type":"UNIT","unit_off":1,"unit_type":"bag","effect":"ADD_MISSING_ITEMS","currency":"USD","amounts":[{"currency":"EUR"}]}`

func orderInCurrency(currency, lines string) string {
	return strings.Replace(orderOf("o", lines), `"items"`, `"currency":"`+currency+`","items"`, 1)
}

func TestFreeItemInASecondCurrency(t *testing.T) {
	t.Parallel()

	inTermsShop(t, "bag", func(s termsShop) {
		s.Product(`{"source_id":"bag","price":4000}`)
		s.promotion("gift", bagInTwoCurrencies)

		s.wantOffers(s.price(10000, automatically, orderInCurrency("USD", "1*shoe@10000")).Order, "gift:4000")
		s.wantOffers(s.price(10000, automatically, orderInCurrency("EUR", "1*shoe@10000")).Order, "gift:0")
		s.price(13500, automatically, orderInCurrency("GBP", "1*shoe@10000 1*bag@3500"))

		sale := s.sell(10000, automatically, orderInCurrency("EUR", "1*shoe@10000 1*bag@3500"))
		s.wantOffers(sale.Order, "gift:3500")
		s.wantDue(10000, automatically, orderInCurrency("EUR", "2*shoe@10000 1*bag@3500"))
		s.takeBack(0, sale, "bag", wire.PolicyKeep)
	})
}

func TestCurrenciesOfAFreeItemAreValidated(t *testing.T) {
	t.Parallel()

	w := bootstraptest.New(t, 1)

	compile := func(discount string) error {
		_, err := w.Domain.CompileDiscount(&w.Call, bootstraptest.Decode[wire.Discount](t, discount), "", wire.KeyInvalidPayload)
		return err
	}

	w.OK(compile(bagInTwoCurrencies))
	w.Wants(compile(strings.Replace(bagInTwoCurrencies, `"EUR"`, `"EUR","amount_off":500`, 1)), wire.KeyInvalidPayload)
}
