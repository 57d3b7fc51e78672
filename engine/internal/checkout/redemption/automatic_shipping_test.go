package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (s storefront) putProduct(body string) *wire.Product {
	s.Helper()

	product, err := s.Campaigns.PutProduct(s.Context(), s.Call, "", bootstraptest.Decode[wire.ProductPut](s, body))
	s.OK(err)

	return product
}

// minimumTotal is minimum for the amount after discounts.
func (s storefront) minimumTotal(amount int) string {
	return s.rule(fmt.Sprintf(`{"name":"order.total_amount","conditions":{"$more_than_or_equal":[%d]}}`, amount))
}

func oneFree(product string) string {
	return fmt.Sprintf(`{"type":"UNIT","unit_off":1,"unit_type":%q,"effect":"ADD_MISSING_ITEMS"}`, product)
}

func TestOwnShippingIDIsDiscountedLast(t *testing.T) {
	t.Parallel()

	const waived = `{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_ITEMS","applicable_to":[%s]}`

	discounts := map[string]string{
		"source ID":  fmt.Sprintf(waived, `{"source_id":"standard"}`),
		"product ID": fmt.Sprintf(waived, `{"id":"STORED"}`),
		"free unit":  oneFree("standard"),
	}

	for name, discount := range discounts {
		open := func(t *testing.T) (s storefront, freeShipping string) {
			s = newStorefront(t)
			s.patchPricing(&catalog.UpdateProject{Shipping: catalog.Set([]string{"standard"})})

			return s, strings.ReplaceAll(discount, "STORED", s.putProduct(`{"source_id":"standard"}`).ID)
		}

		t.Run(name+"/after a code", func(t *testing.T) {
			s, freeShipping := open(t)
			s.promotion("shipping", freeShipping, s.minimumTotal(5000))
			half := withCodes(s.offer(percentOffOrder(50)))

			s.sell(3500, automatically, half, orderOf("below", "1*coat@6000 1*standard@500"))
			s.sell(5000, automatically, half, orderOf("above", "1*coat@10000 1*standard@500"))
		})

		t.Run(name+"/beside a sale", func(t *testing.T) {
			s, freeShipping := open(t)
			s.promotion("sale", percentOffItems(30, "shoe"))
			s.promotion("shipping", `{"buy":{"quantity":2,"of":`+targetList("shoe")+`},`+freeShipping[1:])

			sale := s.sell(14000, automatically, orderOf("o", "2*shoe@10000 1*standard@500"))
			s.takeBack(6500, sale, "shoe", wire.PolicyRecompute)
		})

		t.Run(name+"/as a code", func(t *testing.T) {
			s, freeShipping := open(t)
			s.setStacking(catalog.StackingPatch{Sorting: catalog.Set(wire.SortItemsFirst)})
			codes := withCodes(s.offer(freeShipping, s.minimumTotal(5000)), s.offer(percentOffOrder(50)))

			s.rejects(wire.KeyOrderRulesViolated, codes, orderOf("o", "1*coat@6000 1*standard@500"))
		})
	}
}
