package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func everyFourthFree(same string) string {
	return `{"type":"PERCENT","percent_off":100,"same":"` + same + `","bundle":[{"quantity":3,"full_price":true},{"quantity":1}]}`
}

func TestEveryFourthOfTheSameSKU(t *testing.T) {
	s, _ := newShoeShop(t)
	s.promotion("fourth", everyFourthFree(wire.SameSKU), campaignLimit("units", 100))

	s.wantRefunds(s.sell(2800, automatically, orderOf("mixed", "2*green@1000 2*mint@400")), "green", 1000, 1000)

	quoted := []string{automatically, orderOf("o", "4*green@1000 2*mint@400"), payingSession}
	s.price(3800, quoted...)
	s.wantRefunds(s.sell(3800, quoted...), "green", 750, 0)

	s.change("fourth:1400", orderOf("o", "4*green@1000 4*mint@400"))
	s.wantUsed("fourth", 2)

	sale := s.change("fourth:800", orderOf("o", "3*green@1000 9*mint@400"))
	s.wantResults("fourth", "1 8 3200 800")

	s.takeBack(400, sale, "mint", wire.PolicyRecompute)
	s.takeBack(0, sale, "mint", wire.PolicyRecompute)
	s.wantResults("fourth", "1 4 1600 400")

	s.rollBack(sale)
	s.wantUsed("fourth", 0)
}

func TestSameProductFollowsTheCatalog(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	s.Product(`{"source_id":"shirt"}`)
	s.SKU("shirt", `{"source_id":"small"}`)
	s.SKU("shirt", `{"source_id":"large"}`)

	order := orderOf("o", "3*small@1000 2*large@1000 1*cap@300")
	bySKU, byProduct := s.offer(everyFourthFree(wire.SameSKU)), s.offer(everyFourthFree(wire.SameProduct))
	plain := s.offer(`{"type":"AMOUNT","amount_off":100}`)

	s.rejects(wire.KeyOrderRulesViolated, withCodes(bySKU), order)
	s.price(4200, withCodes(byProduct, plain), order)
	s.takeBack(1000, s.sell(4300, withCodes(byProduct), order), "large", wire.PolicyRecompute)
}
