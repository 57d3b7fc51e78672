package redemption_test

import (
	"fmt"
	"testing"
)

func TestPaidOrderWithAnAddedGiftKeepsItsLineDiscounts(t *testing.T) {
	t.Parallel()

	for name, other := range map[string]string{"on a new line": "1*cap@1000", "on an ordered line": "1*mug@1000"} {
		inTermsShop(t, name, func(s termsShop) {
			s.Product(`{"source_id":"mug","price":1000}`)
			s.promotion("shirts", percentOffItems(50, "shirt"), onSale)
			s.promotion("gift", `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`)
			s.promotion("tenth", percentOffOrder(10))
			s.sellPaid("2*shirt@2000 " + other)

			order, err := s.Orders.Order(s.Context(), s.Call, "o")
			s.OK(err)

			got := fmt.Sprintf("%d-%d-%d=%d", order.Amount, order.ItemsDiscountAmount.Value, order.DiscountAmount.Value, order.TotalAmount)
			for _, item := range order.Items {
				got += fmt.Sprintf(", %d for %d with %d off", item.Quantity.Value, item.Amount.Value, item.TotalAppliedDiscountAmount.Value)
			}

			if want := "5000-2000-300=2700, 2 for 4000 with 2200 off, 1 for 1000 with 100 off"; got != want {
				s.Errorf("order = %s, want %s", got, want)
			}
		})
	}
}
