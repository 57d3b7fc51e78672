package test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// A plain, slow reading of docs/concepts/rules.md: what a shop sells, who orders, what was
// redeemed before, and answers that are 1 for met, -1 for not met and 0 where nobody can know.

// plainGoods is what the shop sells, with the collections that have it. Nobody knows the coat.
var plainGoods = map[string][]string{"tea": {"Drinks", "Winter"}, "tea-green": {"Drinks", "Winter", "Green"}, "bread": {}, "cup": {"Winter"}, "coat": {}}

type plainLine struct {
	of              string
	quantity, price int64
}

// plainOrder is one request.
type plainOrder struct {
	name, who, level string // who is empty for nobody
	lines            []plainLine
	amount           int64
	code             string
	at               time.Time // by the clocks of the campaign
}

// plainUse is a redemption that stands.
type plainUse struct {
	plainOrder
	id  string
	off int64
}

// plainPast is what was redeemed: before this campaign, and in it.
type plainPast struct{ all, here []plainUse }

// plainRule is a rule, and its answer.
type plainRule struct {
	text   string
	answer func(o *plainOrder, past *plainPast) int
	counts bool // uses: not behind "not"
	weak   bool // has an "or" that binds less than "and"
}

func yesNo(yes bool) int {
	if yes {
		return 1
	}
	return -1
}

// plainCompare are operators by what they say of a difference.
var plainCompare = map[string]func(difference int64) bool{
	"$is": func(d int64) bool { return d == 0 }, "$more_than": func(d int64) bool { return d > 0 }, "$less_than": func(d int64) bool { return d < 0 },
	"$more_than_or_equal": func(d int64) bool { return d >= 0 }, "$less_than_equal": func(d int64) bool { return d <= 0 },
}

func pick[T any](rng *rand.Rand, from ...T) T { return from[rng.IntN(len(from))] }

// number is a rule that compares with one of some numbers.
func number(rng *rand.Rand, name string, of func(*plainOrder, *plainPast) (n int64, known bool), with ...int64) plainRule {
	operator, n := pick(rng, slices.Sorted(maps.Keys(plainCompare))...), pick(rng, with...)
	return plainRule{text: fmt.Sprintf(`{"name":%q,"conditions":{%q:[%d]}}`, name, operator, n), answer: func(o *plainOrder, past *plainPast) int {
		found, known := of(o, past)
		if !known {
			return 0
		}
		return yesNo(plainCompare[operator](found - n))
	}}
}

// earlier sums up the orders of a customer that still stand, without the one that this is for.
func (o *plainOrder) earlier(past *plainPast) (orders, amount, uses int64, known bool) {
	seen := map[string]bool{o.name: true}
	for i := range past.all {
		if u := &past.all[i]; u.who == o.who {
			if uses++; !seen[u.name] {
				orders, amount = orders+1, amount+u.amount
			}
			seen[u.name] = true
		}
	}
	return orders, amount, uses, o.who != ""
}

func plainCustomerRule(rng *rand.Rand) plainRule {
	switch rng.IntN(5) {
	case 0:
		return plainRule{text: `{"name":"customer.first_order","conditions":{"$is":[true]}}`, answer: func(o *plainOrder, past *plainPast) int {
			orders, _, _, _ := o.earlier(past)
			return yesNo(orders == 0) * min(1, len(o.who))
		}}
	case 1:
		return number(rng, "customer.orders.count", func(o *plainOrder, past *plainPast) (int64, bool) {
			n, _, _, known := o.earlier(past)
			return n, known
		}, 0, 1, 2)
	case 2:
		return number(rng, "customer.orders.amount", func(o *plainOrder, past *plainPast) (int64, bool) {
			_, n, _, known := o.earlier(past)
			return n, known
		}, 0, 1000, 3000)
	case 3:
		return number(rng, "customer.redemptions.count", func(o *plainOrder, past *plainPast) (int64, bool) {
			_, _, n, known := o.earlier(past)
			return n, known
		}, 0, 1, 3)
	}
	segment, operator := pick(rng, "Staff", "Gold", "Gone"), pick(rng, "$is", "$is_not", "$in", "$not_in")
	return plainRule{text: fmt.Sprintf(`{"name":"customer.segment","conditions":{%q:[%q]}}`, operator, segment), answer: func(o *plainOrder, _ *plainPast) int {
		if o.who == "" || segment == "Gone" { // nobody knows who was in it
			return 0
		}
		in := segment == "Staff" && o.who == "ann" || segment == "Gold" && o.level == "gold"
		return yesNo(in == (operator == "$is" || operator == "$in"))
	}}
}

// plainItemsRule asks which lines an order has, and sometimes how much of them.
func plainItemsRule(rng *rand.Rand) plainRule {
	name := pick(rng, "order.items.any", "order.items.every", "order.items.none")
	wanted := pick(rng, "tea", "bread", "coat", "Drinks", "Winter", "Green")
	least, of := int64(0), ""
	if name == "order.items.any" && rng.IntN(2) == 0 {
		least, of = rng.Int64N(3)+1, pick(rng, "aggregated_quantity", "aggregated_amount")
	}
	text := fmt.Sprintf(`{"name":%q,"conditions":{"$is":[%q]}`, name, wanted)
	if of == "aggregated_amount" {
		least *= 500
	}
	if of != "" {
		text += fmt.Sprintf(`,"rules":{"1":{"name":"order.items.%s","conditions":{"$more_than_equal":[%d]}}}`, of, least)
	}
	return plainRule{text: text + "}", answer: func(o *plainOrder, _ *plainPast) int {
		matching, sum := 0, int64(0)
		for _, l := range o.lines {
			is := l.of == wanted || slices.Contains(plainGoods[l.of], wanted) || wanted == "tea" && l.of == "tea-green"
			switch {
			case !is:
				continue
			case of == "aggregated_quantity":
				sum += l.quantity
			case of == "aggregated_amount":
				sum += l.quantity * l.price
			}
			matching++
		}
		met := map[string]bool{"order.items.any": matching > 0 && sum >= least, "order.items.every": matching == len(o.lines), "order.items.none": matching == 0}
		return yesNo(met[name]) * min(1, len(o.lines)) // without lines it may hold anything
	}}
}

// plainClockRule asks for the day or the hour where the campaign is.
func plainClockRule(rng *rand.Rand) plainRule {
	n := rng.IntN(7)
	if rng.IntN(2) == 0 {
		return plainRule{text: fmt.Sprintf(`{"name":"redemption.day_of_week","conditions":{"$in":[%d,%d]}}`, n, (n+3)%7), answer: func(o *plainOrder, _ *plainPast) int {
			return yesNo(slices.Contains([]int{n, (n + 3) % 7}, int(o.at.Weekday())))
		}}
	}
	from := 3 * n
	return plainRule{text: fmt.Sprintf(`{"name":"redemption.time","conditions":{"$is_not":[{"start_time":"%02d:00","expiration_time":"%02d:00"}]}}`, from, from+5),
		answer: func(o *plainOrder, _ *plainPast) int { return yesNo(o.at.Hour() < from || o.at.Hour() >= from+5) }}
}

// plainCountingRule allows a number of uses, or a budget, this redemption included.
func plainCountingRule(rng *rand.Rand) plainRule {
	name := pick(rng, "campaign.redemptions.count", "campaign.redemptions.customers_count", "redemption.count", "redemption.count.per_customer",
		"redemption.count.per_api_key", "campaign.orders.amount_discounted")
	period, highest := pick(rng, "", "", ".daily", ".weekly", ".monthly"), rng.Int64N(4)+1
	byCustomer := strings.HasSuffix(name, "customers_count") || strings.HasSuffix(name, "per_customer")
	budget := strings.HasSuffix(name, "discounted")
	if budget {
		highest *= 100
	}
	now := func(t time.Time) string {
		year, week := t.ISOWeek()
		return map[string]string{"": "", ".daily": t.Format(time.DateOnly), ".weekly": fmt.Sprint(year, week), ".monthly": t.Format("2006-01")}[period]
	}
	return plainRule{counts: true, text: fmt.Sprintf(`{"name":%q,"conditions":{"$less_than_or_equal":[%d]}}`, name+period, highest), answer: func(o *plainOrder, past *plainPast) int {
		if byCustomer && o.who == "" {
			return 0
		}
		taken := int64(0)
		for _, u := range append(slices.Clone(past.here), plainUse{plainOrder: *o, off: o.off()}) {
			switch {
			case now(u.at) != now(o.at) || byCustomer && u.who != o.who || strings.HasPrefix(name, "redemption.count") && !strings.HasSuffix(name, "key") && u.code != o.code:
			case budget:
				taken += u.off
			default:
				taken++
			}
		}
		return yesNo(taken <= highest)
	}}
}

// off is what ten per cent are.
func (o *plainOrder) off() int64 { return (o.amount + 5) / 10 }

// join puts rules together with logic, each of them once.
func join(rng *rand.Rand, rules []plainRule) plainRule {
	if len(rules) == 1 {
		return deny(rng, rules[0])
	}
	at := 1 + rng.IntN(len(rules)-1)
	a, b := join(rng, rules[:at]), join(rng, rules[at:])
	both := plainRule{counts: a.counts || b.counts}
	if both.weak = rng.IntN(2) == 0; both.weak {
		both.text = a.text + " or " + b.text
		both.answer = func(o *plainOrder, past *plainPast) int { return max(a.answer(o, past), b.answer(o, past)) }
		return deny(rng, both)
	}
	both.text = a.bracketed() + " and " + b.bracketed()
	both.answer = func(o *plainOrder, past *plainPast) int { return min(a.answer(o, past), b.answer(o, past)) }
	return deny(rng, both)
}

func (r *plainRule) bracketed() string {
	if r.weak {
		return "(" + r.text + ")"
	}
	return r.text
}

// deny says the opposite of one in four.
func deny(rng *rand.Rand, r plainRule) plainRule {
	if r.counts || rng.IntN(4) > 0 {
		return r
	}
	return plainRule{text: "not (" + r.text + ")", answer: func(o *plainOrder, past *plainPast) int { return -r.answer(o, past) }}
}

// anyRules is a validation rule as a request has it.
func anyRules(rng *rand.Rand) plainRule {
	var named []plainRule
	members := ""
	for i := range 1 + rng.IntN(4) {
		one := pick(rng, plainCustomerRule, plainItemsRule, plainClockRule, plainCountingRule, plainCountingRule, plainCustomerRule)(rng)
		key := strconv.Itoa(i + 1)
		members += fmt.Sprintf("%q:%s,", key, one.text)
		one.text = key
		named = append(named, one)
	}
	all := join(rng, named)
	all.text = fmt.Sprintf(`{%s"logic":%q}`, members, all.text)
	return all
}

// plainShop has what the rules speak of.
func plainShop(t *testing.T) *world {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"tea","metadata":{"season":"winter"}}`)
	w.shop().SKU("tea", `{"source_id":"tea-green","sku":"green"}`)
	w.shop().Product(`{"source_id":"bread","metadata":{"season":"summer"}}`)
	w.shop().Product(`{"source_id":"cup","metadata":{"season":"winter"}}`)
	for _, body := range []string{`{"name":"Drinks","products":[{"id":"tea","object":"product"}]}`, `{"name":"Green","products":[{"id":"tea-green","object":"sku"}]}`,
		`{"name":"Winter","type":"AUTO_UPDATE","filter":{"metadata.season":{"conditions":{"$is":["winter"]}}}}`} {
		_, err := w.shop().Collection(body)
		w.ok(err)
	}
	w.shop().Customer(`{"source_id":"ann"}`)
	for _, body := range []string{`{"name":"Staff","type":"static","customers":["ann"]}`,
		`{"name":"Gold","type":"auto-update","filter":{"metadata.level":{"conditions":{"$is":["gold"]}}}}`} {
		_, err := w.shop().Segment(body)
		w.ok(err)
	}
	return w
}

// anyPlainOrder is a cart of somebody, for one of two codes.
func (w *world) anyPlainOrder(rng *rand.Rand, campaign string, zone *time.Location) (o plainOrder, more string) {
	n := w.keys.Add(1)
	o = plainOrder{who: pick(rng, "", "ann", "bob", "new in "+campaign), level: pick(rng, "gold", "silver"), name: fmt.Sprint("o", n),
		code: campaign + pick(rng, "-A", "-B"), at: time.UnixMilli(w.clock.UnixMilli()).In(zone)}
	var items []string
	for range rng.IntN(4) {
		l := plainLine{pick(rng, slices.Sorted(maps.Keys(plainGoods))...), rng.Int64N(3) + 1, 100 * (rng.Int64N(9) + 1)}
		o.lines, o.amount = append(o.lines, l), o.amount+l.quantity*l.price
		items = append(items, fmt.Sprintf(`{"source_id":%q,"quantity":%d,"price":%d}`, l.of, l.quantity, l.price))
	}
	if len(items) == 0 {
		o.amount = 1000
	}
	more = fmt.Sprintf(`,"order":{"source_id":%q,"amount":%d,"items":[%s]}`, o.name, o.amount, strings.Join(items, ","))
	if o.who != "" {
		more += fmt.Sprintf(`,"customer":{"source_id":%q,"metadata":{"level":%q}}`, o.who, o.level)
	}
	return o, more
}

// Without this rules about collections, segments, earlier orders and uses say something else than
// the page that people read.
func TestPlainReadingOfRules(t *testing.T) {
	w, rng := plainShop(t), suite.Rand(t)
	var past plainPast
	met := 0
	for i := range 150 {
		rules := anyRules(rng)
		name, zone := fmt.Sprint("C", i), pick(rng, "UTC", "Europe/Berlin", "America/New_York")
		w.shop().TenPercent(name, fmt.Sprintf(`,"time_zone":%q,"validation_rules":[%q]`, zone, w.rule(rules.text).ID), `,"redemption":{"quantity":null}`)
		w.shop().Add(name, name+"-A", `{}`)
		w.shop().Add(name, name+"-B", `{}`)
		place, err := time.LoadLocation(zone)
		w.ok(err)
		past.here = nil
		for range 6 {
			w.clock.Set(time.UnixMilli(w.clock.UnixMilli() + pick[int64](rng, 0, 0, 1, 7, 30)*hour))
			o, more := w.anyPlainOrder(rng, name, place)
			want := rules.answer(&o, &past) == 1
			red, err := w.shop().Try(o.name, o.code, more)
			if valid := err == nil; valid != want {
				t.Fatalf("%s in %s at %v:\n%s%s\nhere %+v\n%v, want %v", rules.text, zone, o.at, o.code, more, past.here, err, want)
			}
			if !want {
				continue
			}
			met++
			use := plainUse{o, red.ID, red.Order.TotalAppliedDiscountAmount}
			past.here, past.all = append(past.here, use), append(past.all, use)
			if rng.IntN(4) == 0 {
				back := pick(rng, past.here...)
				_, err := w.orders.Rollback(t.Context(), w.c, back.id, &wire.RollbackRequest{})
				w.ok(err)
				gone := func(u plainUse) bool { return u.id == back.id }
				past.here, past.all = slices.DeleteFunc(past.here, gone), slices.DeleteFunc(past.all, gone)
			}
		}
	}
	if met < 150 {
		t.Errorf("only %d redemptions met their rules", met)
	}
}
