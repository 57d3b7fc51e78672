package discount

import (
	"fmt"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
)

// stackOf applies codes to an order, none of which may be refused.
func stackOf(t *testing.T, o *Order, codes ...any) *Stack {
	t.Helper()
	s := new(Stack)
	got := s.Start(o)
	for _, code := range codes {
		if got == coupon.OK {
			switch code := code.(type) {
			case Discount:
				got = s.Discount(&code)
			case Gift:
				got = s.Gift(code)
			}
		}
		if got != coupon.OK {
			t.Fatalf("%+v: %v", code, got)
		}
	}
	return s
}

// steps writes base, discount of the order and of items of each step.
func steps(s *Stack) (text string) {
	for _, step := range s.Steps() {
		text += fmt.Sprintf("%d-%d-%d ", step.Base, step.Order, step.Items)
	}
	return text
}

// Several codes on one order: what each is computed from, and what it takes off.
func TestStack(t *testing.T) {
	f := func(o *Order, want string, total int64, codes ...any) {
		t.Helper()
		s := stackOf(t, o, codes...)
		if text := steps(s); text != want || s.Result().TotalAmount != total {
			t.Errorf("steps %sleave %d, want %sand %d", text, s.Result().TotalAmount, want, total)
		}
	}
	half := percent(5000, 0)
	f(total(1000), "1000-100-0 900-100-0 ", 800, percent(1000, 0), amountOff(100))
	f(total(1000), "1000-100-0 900-90-0 ", 810, amountOff(100), percent(1000, 0))
	f(total(1000), "1000-900-0 100-100-0 0-0-0 ", 0, amountOff(900), amountOff(900), half)
	f(total(1000), "1000-500-0 500-200-0 300-150-0 ", 150, half, card(200), half)
	f(total(1000), "1000-400-0 600-300-0 ", 300, use(500, 400), fixed(300))

	shop := cart(priced("shirt", 2, 100), priced("cap", 1, 100))
	caps := with(effect(half, ApplyToItems), func(d *Discount) { d.ApplicableTo = []Target{{ID: "cap"}} })
	f(shop, "300-0-50 250-125-0 ", 125, caps, half)
	f(shop, "300-150-0 150-0-25 ", 125, half, caps) // the half that is left of the cap
	f(shop, "300-0-100 200-0-100 100-0-100 ", 0, unitOff(1, AddMissingItems), unitOff(1, AddMissingItems),
		with(unitOff(1, AddMissingItems), func(d *Discount) { d.UnitType, d.Product = "cap", Ref{} }))
	f(shop, "300-0-100 200-0-100 100-0-100 ", 100, unitOff(1, AddMissingItems), unitOff(1, AddMissingItems), unitOff(1, AddMissingItems))
	f(nil, "0-0-0 0-70-0 ", 0, half, use(100, 70))
}

// Without it a code takes off money that a gift card has paid already.
func TestDiscountExcludesPaidAmount(t *testing.T) {
	f := func(paid int64, want string, codes ...any) {
		t.Helper()
		o := total(1000)
		o.AlreadyPaid = paid
		if got := steps(stackOf(t, o, codes...)); got != want {
			t.Errorf("steps %s, want %s", got, want)
		}
	}
	half := percent(5000, 0)
	f(400, "1000-500-0 ", half)
	f(500, "1000-500-0 ", half)
	f(501, "1000-499-0 ", half)
	f(700, "1000-200-0 800-100-0 700-0-0 ", amountOff(200), half, half)
	f(1000, "1000-0-0 ", half)
}

// Shipping and tax, which no line names, get no discount.
func TestStackSparesUnitemizedAmount(t *testing.T) {
	o := &Order{Amount: 400, HasAmount: true, Items: lines(100, 100).Items}
	if got := shares(stackOf(t, o, amountOff(200), amountOff(100)).Result()); got != "100 100 | 0" {
		t.Errorf("shares %s", got)
	}
}

// A code that is refused must not leave half of its work behind: the codes after it
// would be computed from an order that nobody pays.
func TestStackRevertsDeclinedStep(t *testing.T) {
	o := cart(priced("shirt", 2, 100), priced("cap", 1, 100))
	var s, plain Stack
	s.Start(o)
	plain.Start(o)
	tooMuch := Discount{Kind: Unit, Effect: AddManyItems, Units: []FreeUnits{
		{Effect: AddMissingItems, UnitOff: 1, UnitType: "shirt"}, {Effect: AddNewItems, UnitOff: 1, UnitType: "mug"},
		{Effect: AddNewItems, UnitOff: money.AmountMax, UnitType: "cap"},
	}}
	unmet := with(percent(1000, 0), func(d *Discount) { d.Buy = buy(9, 1) })
	mug := with(unitOff(1, AddNewItems), func(d *Discount) { d.UnitType, d.Product = "mug", Ref{} })
	for _, d := range []Discount{percent(1000, 0), mug, amountOff(7)} {
		for _, refused := range []struct {
			d    Discount
			want coupon.Outcome
		}{{tooMuch, coupon.InvalidAmount}, {unmet, coupon.OrderRules}} {
			if got := s.Discount(&refused.d); got != refused.want {
				t.Fatalf("outcome %v, want %v", got, refused.want)
			}
		}
		if got := s.Gift(use(5, 6)); got != coupon.GiftAmountExceeded {
			t.Fatalf("outcome %v", got)
		}
		if s.Discount(&d) != coupon.OK || plain.Discount(&d) != coupon.OK {
			t.Fatal("refused")
		}
	}
	if a, b := visible(*s.Result()), visible(*plain.Result()); !reflect.DeepEqual(a, b) || steps(&s) != steps(&plain) {
		t.Errorf("with refusals %+v\nwithout them %+v", a, b)
	}
}

// No code helps an order that is wrong.
func TestStackOfAWrongOrder(t *testing.T) {
	var s Stack
	d := amountOff(5)
	if got := s.Start(&Order{}); got != coupon.MissingAmount {
		t.Errorf("started: %v", got)
	}
	if s.Discount(&d) != coupon.MissingAmount || s.Gift(card(5)) != coupon.MissingAmount || len(s.Steps()) != 0 {
		t.Error("a code was applied to it")
	}
	if s.Start(total(10)) != coupon.OK || s.Discount(&d) != coupon.OK || s.Result().TotalAmount != 5 {
		t.Error("the stack remembers it")
	}
}

// The shard found less on the card than the step said: with that as credits the
// codes after it are computed from what was really left.
func TestStackWithWhatTheCardReallyPaid(t *testing.T) {
	var s Stack
	half := percent(5000, 0)
	run := func(g Gift) string {
		s.Start(total(1000))
		if s.Discount(&half) != coupon.OK || s.Gift(g) != coupon.OK || s.Discount(&half) != coupon.OK {
			t.Fatal("refused")
		}
		return steps(&s)
	}
	if got := run(card(400)); got != "1000-500-0 500-400-0 100-50-0 " || s.Steps()[1].GiftMaximum != 500 {
		t.Error(got)
	}
	if got := run(use(100, 100)); got != "1000-500-0 500-100-0 400-200-0 " {
		t.Error(got)
	}
	if got := run(use(0, 0)); got != "1000-500-0 500-0-0 500-250-0 " {
		t.Error(got)
	}
}

// anyStack applies up to five codes, most of which are not refused.
func anyStack(t *rapid.T, s *Stack, o *Order) {
	if s.Start(o) != coupon.OK {
		return
	}
	for range rapid.IntRange(0, 5).Draw(t, "codes") {
		if rapid.IntRange(0, 3).Draw(t, "is a card") == 0 {
			s.Gift(anyGift(t))
			continue
		}
		d := anyDiscount(t)
		s.Discount(&d)
	}
}

// A stack of one code says what that code alone says, to the last bit.
func TestPropertyOneStepIsEvaluate(t *testing.T) {
	var s Stack // reused, as a handler does
	var r Result
	suite.Check(t, func(t *rapid.T) {
		o, d, g := anyOrder(t), anyDiscount(t), anyGift(t)
		f := func(alone coupon.Outcome, step func() coupon.Outcome) {
			t.Helper()
			s.Start(o)
			if got := step(); got != alone {
				t.Fatalf("the stack says %v, the code alone %v", got, alone)
			}
			if alone == coupon.OK {
				sameResult(t, s.Result(), &r)
			}
		}
		f(d.Evaluate(o, &r), func() coupon.Outcome { return s.Discount(&d) })
		f(EvaluateGift(g, o, &r), func() coupon.Outcome { return s.Gift(g) })
	})
}

// M1 to M3 hold for a stack as a whole, each step takes off what it says, and the
// record of the steps says everything (M7).
func TestPropertyStack(t *testing.T) {
	var s Stack
	var again Result
	suite.Check(t, func(t *rapid.T) {
		o := anyOrder(t)
		anyStack(t, &s, o)
		r := s.Result()
		if !r.HasOrder {
			return
		}
		checkInvariants(t, r)
		left := r.InitialAmount - min(o.AlreadyDiscounted, r.InitialAmount)
		for i, step := range s.Steps() {
			added := int64(0)
			for _, u := range step.Units {
				added += u.Cost
			}
			if step.Base != left || step.Order < 0 || step.Items < 0 || step.Order != 0 && step.Items != 0 {
				t.Fatalf("step %d has the base %d, not %d: %+v", i, step.Base, left, step)
			}
			if left += added - step.Taken(); left < 0 {
				t.Fatalf("M1: %d is left after step %d", left, i)
			}
		}
		if left != r.TotalAmount {
			t.Fatalf("the steps leave %d, the order %d", left, r.TotalAmount)
		}
		if got := Replay(o, s.Steps(), &again); got != coupon.OK {
			t.Fatalf("the steps do not fit their order: %v", got)
		}
		sameResult(t, &again, r) // M7
	})
}

// Steps of another order must not become a receipt.
func TestReplayRejectsStepsOfAnotherOrder(t *testing.T) {
	var s Stack
	var r Result
	f := func(d Discount, o, other *Order) {
		t.Helper()
		if s.Start(o) != coupon.OK || s.Discount(&d) != coupon.OK {
			t.Fatal("refused")
		}
		if got := Replay(other, s.Steps(), &r); got != coupon.InvalidAmount || r.HasOrder || len(r.Lines) != 0 {
			t.Errorf("outcome %v, %+v", got, r)
		}
	}
	f(amountOff(100), lines(100, 100), lines(100))
	f(amountOff(100), lines(100, 100), lines(10, 200))
	f(amountOff(100), total(100), total(99))
	f(unitOff(3, AddMissingItems), cart(priced("shirt", 3, 5)), cart(priced("shirt", 2, 5)))
	f(unitOff(1, AddNewItems), total(5), nil)
	f(unitOff(1, AddNewItems), lines(5), total(5))

	odd := []Step{{Discount: new(Discount), Base: 100, Items: 50, Lines: []int64{40}}} // ten are off no line
	if got := Replay(lines(100), odd, &r); got != coupon.InvalidAmount {
		t.Errorf("outcome %v of items that do not add up", got)
	}
}

// Without this each redemption would leave memory to the garbage collector.
func TestStackAllocatesNothing(t *testing.T) {
	var s Stack
	o := bigCart(50)
	half, fixed := percent(5000, 700), amountOff(500)
	run := func() {
		s.Start(o)
		for _, d := range [...]*Discount{&half, &fixed} {
			if s.Discount(d) != coupon.OK {
				t.Fatal("refused")
			}
		}
		s.Gift(card(500))
	}
	run()
	if n := testing.AllocsPerRun(100, run); n != 0 {
		t.Errorf("allocates %.1f times", n)
	}
}
