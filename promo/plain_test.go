package promo

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"pgregory.net/rapid"
)

// plainEvaluate is the arithmetic of one code on an order that nothing was taken
// off yet, written without stacks and without lists. It is the oracle for what
// records hold since the first version: a first step must give the same, to the
// last bit.
func plainEvaluate(d *Discount, o *Order) (r Result, outcome coupon.Outcome) {
	r.reset()
	if outcome := o.price(&r); outcome != coupon.OK {
		return Result{Holds: Always()}, outcome
	}
	remaining := max(0, r.InitialAmount-o.AlreadyDiscounted)
	var order, items int64
	if d.Kind == Unit {
		var ok bool
		if items, ok = plainUnits(d, o, &r, remaining); !ok {
			return Result{Holds: Always()}, coupon.InvalidAmount
		}
	} else {
		order = oracleOff(d, remaining)
		weights, unitemized := []int64{}, r.Amount
		for _, l := range r.Lines {
			weights = append(weights, l.Amount)
			unitemized -= l.Amount
		}
		shares := oracleSplit(order, append(weights, max(0, unitemized)))
		for i := range r.Lines {
			r.Lines[i].OrderShare = shares[i]
		}
		r.UnitemisedDiscount = shares[len(shares)-1]
	}
	earlier := min(o.AlreadyDiscounted, r.InitialAmount)
	r.DiscountAmount, r.ItemsDiscountAmount, r.TotalDiscountAmount = earlier+order, items, earlier+order+items
	r.AppliedDiscountAmount, r.ItemsAppliedDiscountAmount, r.TotalAppliedDiscountAmount = order, items, order+items
	r.TotalAmount = r.Amount - r.TotalDiscountAmount
	return r, coupon.OK
}

func plainUnits(d *Discount, o *Order, r *Result, allowance int64) (off int64, ok bool) {
	u, wanted := d.unit(), d.UnitOff
	for i := range o.Items {
		line := &r.Lines[i]
		if d.Effect != AddMissingItems || wanted == 0 || line.Quantity == 0 || !u.matches(&o.Items[i]) {
			continue
		}
		line.DiscountQuantity = min(wanted, line.Quantity)
		cost, _ := coupon.MulDivHalfUp(line.Amount, line.DiscountQuantity, line.Quantity)
		line.DiscountAmount = min(cost, allowance-off)
		off += line.DiscountAmount
		wanted -= line.DiscountQuantity
	}
	if wanted == 0 {
		return off, true
	}
	price, into := d.Product.Price, -1
	for i := range o.Items {
		if it := &o.Items[i]; it.HasPrice && u.matches(it) {
			if price = it.Price; price*it.Quantity == r.Lines[i].Amount {
				into = i
			}
			break
		}
	}
	cost, ok := coupon.MulAmount(price, wanted)
	if !ok || r.Amount+cost > coupon.AmountMax {
		return 0, false
	}
	if into < 0 {
		into = len(r.Lines)
		r.Lines = append(r.Lines, Line{})
		added := u.item(price)
		added.Quantity = wanted
		r.Added = append(r.Added, added)
	}
	line := &r.Lines[into]
	line.Quantity += wanted
	line.DiscountQuantity += wanted
	line.Amount += cost
	line.DiscountAmount += cost
	r.Amount += cost
	return off + cost, line.Amount <= coupon.AmountMax
}

// Without this a record of the first version would be computed otherwise today.
func TestPropertyFirstStepIsWhatItWas(t *testing.T) {
	var r Result // reused, as a handler does
	suite.Check(t, func(t *rapid.T) {
		o, d := anyOrder(t), plainDiscount(t)
		want, outcome := plainEvaluate(&d, o)
		if got := d.Evaluate(o, &r); got != outcome {
			t.Fatalf("outcome %v, want %v", got, outcome)
		}
		sameResult(t, &r, &want)
	})
}

// sameResult fails unless two results say the same, to the last bit.
func sameResult(t *rapid.T, got, want *Result) {
	t.Helper()
	if a, b := fmt.Sprintf("%+v", visible(*got)), fmt.Sprintf("%+v", visible(*want)); a != b {
		t.Fatalf("got\n%s\nwant\n%s", a, b)
	}
}
