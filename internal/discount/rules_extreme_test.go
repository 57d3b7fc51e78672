package discount

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

func TestPriceExtremeWithoutPurchasedLineDeclines(t *testing.T) {
	for _, name := range []string{"order.items.cheapest", "order.items.most_expensive"} {
		rules, err := ReadRules(wire.Raw(`{"1":{"name":"`+name+`","conditions":{"$is":["shoe"]}}}`), Message{})
		if err != nil {
			t.Fatal(err)
		}

		q := RuleRequest{
			Order: &wire.Order{Items: make([]wire.OrderItem, 1)},
			Items: []Item{{ProductID: ShippingUnit, Quantity: 1, Price: 500, HasPrice: true}},
		}

		if got, _ := rules.Check(&q); got != coupon.OrderRules {
			t.Errorf("%s on an order of only shipping = %v, want %v", name, got, coupon.OrderRules)
		}
	}
}
