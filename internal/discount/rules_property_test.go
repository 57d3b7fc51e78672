package discount

import (
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// plainRule is a rule as docs/concepts/rules.md speaks of it: a text for the request, and
// a slow answer. 1 is met, -1 is not met, 0 cannot be known.
type plainRule struct {
	text   string
	answer func(amount *int64, lines []plainLine, metadata map[string]any) int
}

type plainLine struct {
	product         string
	quantity, price int64
}

// plainOperators compare by a sign.
var plainOperators = map[string]func(sign int) bool{
	"$is": func(s int) bool { return s == 0 }, "$is_not": func(s int) bool { return s != 0 },
	"$more_than": func(s int) bool { return s > 0 }, "$greater_than_or_equal": func(s int) bool { return s >= 0 },
	"$less_than": func(s int) bool { return s < 0 }, "$less_than_equal": func(s int) bool { return s <= 0 },
}

func yesNo(yes bool) int {
	if yes {
		return 1
	}
	return -1
}

func anyPlainRule(t *rapid.T) plainRule {
	operator := rapid.SampledFrom([]string{"$is", "$is_not", "$more_than", "$greater_than_or_equal", "$less_than", "$less_than_equal"}).Draw(t, "operator")
	holds := plainOperators[operator]
	n := rapid.Int64Range(0, 6).Draw(t, "number")
	compared := func(name string, answer func(*int64, []plainLine, map[string]any) int) plainRule {
		return plainRule{fmt.Sprintf(`{"name":%q,"conditions":{%q:[%d]}}`, name, operator, n), answer}
	}
	sign := func(v int64) bool { return holds(big.NewInt(v).Cmp(big.NewInt(n))) }
	price := func(l plainLine) bool { return sign(l.price) }
	product := rapid.SampledFrom([]string{"shirt", "cap", "sock"}).Draw(t, "product")
	named := func(name string, answer func([]plainLine) bool) plainRule {
		return plainRule{fmt.Sprintf(`{"name":%q,"conditions":{"$in":[%q]}}`, name, product), func(_ *int64, lines []plainLine, _ map[string]any) int {
			return yesNo(answer(lines)) * min(1, len(lines))
		}}
	}
	is := func(l plainLine) bool { return l.product == product }
	isPaid := func(l plainLine) bool { return is(l) && l.price > 0 }
	isNot := func(l plainLine) bool { return l.product != product }
	return rapid.SampledFrom([]plainRule{
		compared("order.amount", func(amount *int64, _ []plainLine, _ map[string]any) int {
			if amount == nil {
				return 0
			}
			return yesNo(sign(*amount))
		}),
		compared("order.items.count", func(_ *int64, lines []plainLine, _ map[string]any) int {
			var sum int64
			for _, l := range lines {
				if l.price > 0 {
					sum += l.quantity
				}
			}
			return yesNo(sign(sum)) * min(1, len(lines))
		}),
		compared("order.items.price_any", func(_ *int64, lines []plainLine, _ map[string]any) int {
			return yesNo(slices.ContainsFunc(lines, price)) * min(1, len(lines))
		}),
		compared("order.items.price_each", func(_ *int64, lines []plainLine, _ map[string]any) int {
			return yesNo(!slices.ContainsFunc(lines, func(l plainLine) bool { return !price(l) })) * min(1, len(lines))
		}),
		named("order.items.any", func(lines []plainLine) bool { return slices.ContainsFunc(lines, isPaid) }),
		named("order.items.every", func(lines []plainLine) bool { return !slices.ContainsFunc(lines, isNot) }),
		named("order.items.none", func(lines []plainLine) bool { return !slices.ContainsFunc(lines, is) }),
		{fmt.Sprintf(`{"name":"redemption.metadata","property":"n","conditions":{%q:[%d]}}`, operator, n),
			func(_ *int64, _ []plainLine, metadata map[string]any) int {
				v, ok := metadata["n"].(*big.Rat)
				if !ok {
					return yesNo(operator == "$is_not")
				}
				return yesNo(holds(v.Cmp(new(big.Rat).SetInt64(n))))
			}},
	}).Draw(t, "rule")
}

// anyLogic joins rules by their keys, with more brackets than are needed.
func anyLogic(t *rapid.T, rules []plainRule, answers []int, depth int) (text string, answer int) {
	kind := rapid.IntRange(0, 3).Draw(t, "join")
	if depth == 0 || kind == 0 {
		i := rapid.IntRange(0, len(rules)-1).Draw(t, "key")
		return strconv.Itoa(i + 1), answers[i]
	}
	a, x := anyLogic(t, rules, answers, depth-1)
	if kind == 1 {
		return "NOT (" + a + ")", -x
	}
	b, y := anyLogic(t, rules, answers, depth-1)
	if kind == 2 {
		return "(" + a + ") and (" + b + ")", min(x, y)
	}
	return "((" + a + ")or(" + b + "))", max(x, y)
}

// Without this the compiled rules say something else than the page that people read.
func TestRulesMatchDocs(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		q := &RuleRequest{Order: new(wire.Order), Unpriced: coupon.MissingAmount}
		var amount *int64
		if rapid.Bool().Draw(t, "priced") {
			n := rapid.Int64Range(0, 6).Draw(t, "amount")
			amount, q.Amount, q.Unpriced = &n, n, coupon.OK
		}
		var lines []plainLine
		for range rapid.IntRange(0, 3).Draw(t, "lines") {
			l := plainLine{rapid.SampledFrom([]string{"shirt", "cap"}).Draw(t, "of"), rapid.Int64Range(1, 3).Draw(t, "quantity"), rapid.Int64Range(0, 6).Draw(t, "price")}
			lines = append(lines, l)
			q.Items = append(q.Items, Item{ProductID: l.product, Quantity: l.quantity, Price: l.price, HasPrice: true})
		}
		metadata := map[string]any{}
		if n := rapid.SampledFrom([]string{"", "3", "3.0", "0.30e1", "2.9999", "-3", "60e-1"}).Draw(t, "metadata"); n != "" {
			metadata["n"], _ = new(big.Rat).SetString(n)
			q.Metadata = wire.Raw(`{"n":` + n + `}`)
		}
		rules := rapid.SliceOfN(rapid.Custom(anyPlainRule), 1, 4).Draw(t, "rules")
		members, used := map[string]json.RawMessage{}, []string{}
		answers := make([]int, len(rules))
		for i, r := range rules {
			answers[i] = r.answer(amount, lines, metadata)
			members[strconv.Itoa(i+1)] = json.RawMessage(r.text)
			used = append(used, strconv.Itoa(i+1))
		}
		logic, want := anyLogic(t, rules, answers, 3)
		all := strings.Join(used, " or ") // each rule has to be named: (a and (1 or not 1 …)) would change what is open
		logic, want = "("+logic+") and ("+all+")", min(want, slices.Max(answers))
		members["logic"], _ = json.Marshal(logic)
		text, _ := json.Marshal(members)
		r, err := ReadRules(text, Message{})
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		if outcome, details := r.Check(q); (outcome == coupon.OK) != (want == 1) || (details == "") != (want == 1) {
			t.Fatalf("%s: %v (%s), want %d", text, outcome, details, want)
		}
	})
}

// Without this a number with many digits or a large exponent compares wrongly, or takes
// all memory.
func TestNumbersCompareExactly(t *testing.T) {
	texts := []string{"0", "-0.0", "1", "1.0", "10e-1", "0.1", "0.10", "0.09", "-1", "-0.1", "123456789012345678901234567890", "123456789012345678901234567890.1",
		"1.2345e29", "1e300", "1e-300", "-1e300", "100", "1e2", "99.99"}
	for _, a := range texts {
		for _, b := range texts {
			x, ok := readNumber(a)
			y, ok2 := readNumber(b)
			p, _ := new(big.Rat).SetString(a)
			q, _ := new(big.Rat).SetString(b)
			if !ok || !ok2 || x.compare(y) != p.Cmp(q) {
				t.Errorf("%s and %s: %d, want %d", a, b, x.compare(y), p.Cmp(q))
			}
		}
	}
	for _, text := range []string{"", "x", "01", "1.", "+1", "0x1", "1 ", "1e99999999999"} {
		if _, ok := readNumber(text); ok {
			t.Errorf("%q is a number", text)
		}
	}
}

func FuzzReadRules(f *testing.F) {
	f.Add(`{"1":{"name":"order.amount","conditions":{"$is":[5]}},"logic":"not (1 or 1)"}`)
	f.Add(`{"1":{"name":"order.items.any","conditions":{"$in":["a",{"id":"b"}]},"rules":{"1":{"name":"order.items.metadata","property":"c","conditions":{"$contains":["d"]}}}}}`)
	f.Fuzz(func(t *testing.T, text string) {
		r, err := ReadRules(wire.Raw(text), Message{})
		if err != nil {
			if _, ok := err.(*wire.FieldError); !ok {
				t.Fatalf("%T: %v", err, err)
			}
			return
		}
		q := readCart(t, "{"+shoes)
		outcome, details := r.Check(q)
		if (outcome == coupon.OK) != (details == "") {
			t.Fatalf("%v with %q", outcome, details)
		}
		r.Explain(q, func(RuleCheck) {})
	})
}
