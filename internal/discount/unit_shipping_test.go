package discount

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

func shippingOffer(t *testing.T, effect string) *Discount {
	t.Helper()

	d, err := parseBundle(`"type":"UNIT","effect":"` + effect + `","unit_off":1,"unit_type":"` + ShippingUnit + `"`)
	if err != nil {
		t.Fatal(err)
	}

	return &d
}

// storedSale applies discounts to a jacket, a shirt and shipping, and reads their steps back.
func storedSale(t *testing.T, discounts ...*Discount) *Sale {
	t.Helper()

	sale := &Sale{Order: cart(priced("jacket", 1, 6000), priced("shirt", 1, 2000), priced(ShippingUnit, 1, 500))}

	var stack Stack
	stack.Start(sale.Order)

	for _, d := range discounts {
		if outcome := stack.Discount(d); outcome != coupon.OK {
			t.Fatalf("outcome = %v, want OK", outcome)
		}
	}

	for i := range stack.Steps() {
		step, _, err := DecodeStep(AppendStep(nil, &stack.Steps()[i]))
		if err != nil {
			t.Fatal(err)
		}

		sale.Steps = append(sale.Steps, step)
	}

	return sale
}

func asReleased(d *Discount) *Discount {
	released := *d
	released.addsShipment = true

	return &released
}

func wantJacketRefund(t *testing.T, sale *Sale, want int64) {
	t.Helper()

	refund, outcome := sale.refundUnder([]int64{1}, false, Recompute)
	if outcome != coupon.OK || refund.Total() != want {
		t.Errorf("refund = %d with the outcome %v, want %d", refund.Total(), outcome, want)
	}
}

func TestSecondShipmentOfAnOlderSaleStaysFree(t *testing.T) {
	t.Parallel()

	older := asReleased(shippingOffer(t, "ADD_MISSING_ITEMS"))
	sale := storedSale(t, older, older)

	if added := sale.Steps[1].Units[0].Added; added != 1 {
		t.Fatalf("shipments added = %d, want 1", added)
	}

	wantJacketRefund(t, sale, 6000)
}
