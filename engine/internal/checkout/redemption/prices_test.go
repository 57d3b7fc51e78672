package redemption_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func (s storefront) cartRequest(fields ...string) *wire.ValidateRequest {
	s.Helper()

	req := new(wire.ValidateRequest)
	s.OK(req.DecodeCart([]byte(jsonObject(fields...))))

	return req
}

func (s storefront) page(fields ...string) []wire.Price {
	s.Helper()

	out, err := s.Qualification.Prices(s.Context(), s.Call, s.cartRequest(fields...))
	s.OK(err)

	return out.Data
}

func (s storefront) wantPage(want string, fields ...string) {
	s.Helper()

	if got := fmt.Sprint(s.page(fields...)); got != want {
		s.Errorf("prices = %s, want %s", got, want)
	}
}

func TestPrices(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	s.promotion("multibuy", cheapestFreeOf(3))
	s.promotion("members", percentOffItems(50, "bag"), onSale, s.rule(`{"name":"customer.metadata","property":"member","conditions":{"$is":[true]}}`))

	const member = `"customer":{"source_id":"ann","metadata":{"member":true}}`

	s.wantPage("[{10000 7000} {10000 7000} {10000 7000} {2000 2000}]", orderOf("o", "1*shoe@10000 1*shoe@10000 1*shoe@10000 1*cap@2000"))
	s.wantPage("[{95 66} {0 0}]", `"order":{"amount":1,"items":[{"source_id":"lace","quantity":10,"amount":950},{"source_id":"lace","price":0}]}`)
	s.wantPage("[{95 66}]", `"order":{"exclusive_tax_amount":9,"items":[{"source_id":"lace","price":95,"exclusive_tax_amount":9}]}`)
	s.wantPage("[{95 66}]", `"order":{"items":[{"source_id":"lace","price":100,"amount":95}]}`)
	s.wantPage("[{4000 4000}]", `"order":{"items":[{"product_id":"bag"}]}`)
	s.wantPage("[{4000 2000} {1 1}]", `"order":{"items":[{"product_id":"bag"},{"product_id":"bag","price":1}]}`, member)
	s.wantPage("[{799900 559900} {95 66}]", `"order":{"currency":"HUF","items":[{"source_id":"shoe","price":799900},{"source_id":"lace","price":95}]}`)
	s.page(orderOf("o", strings.Repeat("1*cap@1 ", wire.PricesMax)))

	for body, key := range map[string]string{
		member:                   wire.KeyInvalidPayload,
		`"order":{"amount":100}`: wire.KeyInvalidPayload,
		`"order":{"items":[{"source_id":"unpriced"}]}`:             wire.KeyMissingAmount,
		orderOf("o", strings.Repeat("1*cap@1 ", wire.PricesMax+1)): wire.KeyInvalidPayload,
	} {
		_, err := s.Qualification.Prices(s.Context(), s.Call, s.cartRequest(body))
		s.Wants(err, key)
	}
}

func TestPricesObserveLimitsPerLine(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)

	for _, tc := range []struct {
		measure string
		most    int
		want    string
	}{
		{"units", 1, "[{100 50} {100 50} {200 100}]"},
		{"redemptions", 1, "[{100 50} {100 50} {200 100}]"},
		{"discount_amount", 50, "[{100 50} {100 50} {200 200}]"},
		{"order_amount", 100, "[{100 50} {100 50} {200 200}]"},
	} {
		s.promotion(tc.measure, percentOffItems(50, "a b c"), onSale, campaignLimit(tc.measure, tc.most))
		page := orderOf("o", "1*a@100 1*b@100 1*c@200")

		s.wantPage(tc.want, page)
		s.sell(50, automatically, orderOf(tc.measure, "1*a@100"))
		s.wantPage("[{100 100} {100 100} {200 200}]", page)
	}
}

const randomProducts = 12

func randomSale(rng *rand.Rand) string {
	products := fmt.Sprintf("p%d p%d", rng.IntN(randomProducts/2), randomProducts/2+rng.IntN(randomProducts/2))

	switch rng.IntN(4) {
	case 0:
		return salePriceOn(1+rng.IntN(500), products)
	case 1:
		return fmt.Sprintf(`{"type":"AMOUNT","amount_off":%d,"effect":"APPLY_TO_ITEMS_BY_QUANTITY","applicable_to":%s}`, 1+rng.IntN(200), targetList(products))
	}

	return percentOffItems(1+rng.IntN(100), products)
}

// Each line costs its page price times its quantity, and the other offers treat the cart like one that
// has those as its list prices.
func TestCartsMatchThePage(t *testing.T) {
	t.Parallel()

	rng := suite.Rand(t)
	s := newStorefront(t)

	s.promotion("multibuy", cheapestFreeOf(4), s.minimum(500))
	s.promotion("spend", percentOffOrder(7), s.minimum(3000))

	for range 6 {
		name := s.newName()
		s.promotion(name, randomSale(rng), onSale)
		s.addTier(name, s.newName(), randomSale(rng))

		for range suite.Size(30, 1000) {
			var lines string
			for range 1 + rng.IntN(6) {
				lines += fmt.Sprintf("%d*p%d@%d ", 1+rng.IntN(9), rng.IntN(randomProducts), 1+rng.IntN(1<<rng.IntN(13)))
			}

			s.compareWithPage(lines)
		}
	}
}

func (s storefront) compareWithPage(lines string) {
	s.Helper()

	var cart wire.ValidationResponse
	s.OK(s.Redemption.Validate(s.Context(), s.Call, s.cartRequest(automatically, orderOf("o", lines)), &cart))

	isSale := map[string]bool{}
	for _, offer := range cart.Order.Offers {
		isSale[offer.ID] = offer.Sale
	}

	var atPagePrices string

	for i, shown := range s.page(orderOf("o", lines)) {
		item := &cart.Order.Items[i]
		cost := item.Amount.Value

		for _, adjustment := range item.Adjustments {
			if isSale[adjustment.Offer] {
				cost -= adjustment.Amount
			}
		}

		if want := shown.SalePrice * item.Quantity.Value; cost != want {
			s.Errorf("line %d of %s= %d, want %d", i, lines, cost, want)
		}

		atPagePrices += fmt.Sprintf("%d*plain%d@%d ", item.Quantity.Value, i, shown.SalePrice)
	}

	s.price(cart.Order.TotalAmount, automatically, orderOf("o", atPagePrices))
}
