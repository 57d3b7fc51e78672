package test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// goodsTable is testdata/goods.json. The till and the console are held against the same cases (web/test/goods.mjs).
type goodsTable struct {
	Codes map[string]goodsCode
	Cases []goodsCase
}

// goodsCode is a discount, perhaps with the conditions of a validation rule, or a gift card.
type goodsCode struct{ Discount, Rules, Gift json.RawMessage }

// goodsCase says what is left to pay of an order, or the key of the refusal.
type goodsCase struct {
	Codes  string // in the order of the request
	Order  json.RawMessage
	Pays   string
	InCart string `json:"in_cart"` // where who only asks is told something else
}

// Without this a customer gets a percentage of what shipping costs, a minimum is met by a gift, or a gift card is charged
// for what a code would have taken off; or one way to ask says something else than the others.
func TestOffersMeanItems(t *testing.T) {
	text, err := os.ReadFile("testdata/goods.json")
	if err != nil {
		t.Fatal(err)
	}
	var table goodsTable
	w := newWorld(t, 1)
	w.ok(json.Unmarshal(text, &table))
	w.set(`{"not_goods":{"shipping":["DHL"],"fees":["deposit"]}}`)
	_, err = w.shop().Collection(`{"name":"Not on sale","type":"AUTO_UPDATE","filter":{"metadata.sale":{"conditions":{"$is_not":[true]}}}}`)
	w.ok(err)
	w.shop().Product(`{"source_id":"kettle","name":"Kettle","price":8990}`)
	holds := func(c goodsCase, want string, consents map[string]string) {
		t.Helper()
		for _, way := range slices.Sorted(maps.Keys(consents)) {
			want := want
			if way == "validated" || way == "explained" || way == "qualified" {
				want = cmp.Or(c.InCart, want)
			}
			if _, refused := wire.Lookup(want); consents[way] != want && !(refused && consents[way] == notOffered) {
				t.Errorf("%s on %s: %s %s, want %s", c.Codes, c.Order, way, consents[way], want)
			}
		}
	}
	for _, c := range table.Cases {
		s := w.saleOf(&table, c)
		if c.InCart != "" && w.validateStack(s.codes[0], s.rest("")).Redeemables[0].Notice == "" {
			t.Errorf("%s is valid in the cart alone, and nothing says so", c.Codes)
		}
		holds(c, c.Pays, s.everyWay())
	}
}

// goodsSale is a case with a customer of its own, who holds fresh codes.
type goodsSale struct {
	*world
	customer, order string
	codes           []string
	tiers           []string // the discounts among them, as those of a promotion
}

func (w *world) saleOf(table *goodsTable, c goodsCase) *goodsSale {
	w.t.Helper()
	s := &goodsSale{world: w, customer: fmt.Sprint("ann-", w.keys.Add(1)), order: string(c.Order)}
	for name := range strings.FieldsSeq(c.Codes) {
		code, terms := table.Codes[name], ""
		if code.Rules != nil {
			terms = `,"validation_rules":["` + w.rule(string(code.Rules)).ID + `"]`
		}
		if code.Gift != nil {
			terms += `,"type":"GIFT_VOUCHER","gift":` + string(code.Gift)
		} else {
			s.tiers = append(s.tiers, fmt.Sprintf(`{"name":%q,"action":{"discount":%s}%s}`, name, code.Discount, terms))
			terms += `,"redemption":{"quantity":null},"discount":` + string(code.Discount)
		}
		s.codes = append(s.codes, name+"-"+s.customer)
		w.shop().Create(name+"-"+s.customer, `{"holder_id":"`+s.customer+`"`+terms+`}`)
	}
	return s
}

// rest is what a request has beside its codes. Requests with the same number are for one order.
func (s *goodsSale) rest(number string) string {
	order := s.order
	if number != "" {
		order = `{"source_id":"` + number + "-" + s.customer + `",` + order[1:]
	}
	return `,"customer":{"source_id":"` + s.customer + `"},"order":` + order
}

// everyWay also qualifies, uses a batch, and returns all goods. These two take one code at a time: several come one
// after the other for one order, where the offers follow each other.
func (s *goodsSale) everyWay() map[string]string {
	s.t.Helper()
	more := map[string]string{"qualified": s.qualifiedLast(), "in a batch": s.inABatch("batch", s.codes, nil)}
	if len(s.codes) > 1 && len(s.tiers) == len(s.codes) {
		more["qualified as a stack"] = s.qualifiedStack()
	}
	consents, out := s.redeemsEveryWay(strings.Join(s.codes, " "), s.rest(""))
	if len(out.Redemptions) > 0 {
		more["returned"] = s.returnedWhole(out)
	}
	maps.Copy(consents, more)
	return consents
}

// inABatch redeems codes as the items of one batch, and gives them back. It says the first refusal, else what then
// says, else what the last item has left.
func (s *goodsSale) inABatch(number string, codes []string, then func() string) (consents string) {
	s.t.Helper()
	var items []string
	for _, code := range codes {
		items = append(items, `{"redeemables":[{"object":"voucher","id":"`+code+`"}]`+s.rest(number)+`}`)
	}
	batch, done := new(wire.BatchRequest), new(wire.BatchResponse)
	s.ok(batch.Decode([]byte(`{"redemptions":[` + strings.Join(items, ",") + `]}`)))
	s.ok(s.redemption.RedeemBatch(s.t.Context(), s.c, batch, done))
	refusal := ""
	for _, one := range done.Results {
		if one.Error != nil {
			refusal = cmp.Or(refusal, one.Error.Key)
			continue
		}
		consents = fmt.Sprint(one.Redemption.Order.TotalAmount)
		defer s.rollBack(one.Redemption.ID)
	}
	if then != nil {
		consents = then()
	}
	return cmp.Or(refusal, consents)
}

// notOffered is what a qualification says of a code that is refused.
const notOffered = "not offered"

// qualifiedLast is what a qualification says is left to pay with the last code, once the others are redeemed.
func (s *goodsSale) qualifiedLast() string {
	s.t.Helper()
	last := len(s.codes) - 1
	ask := func() string { return s.qualified(wire.ScenarioWallet, s.codes[last]) }
	if last == 0 {
		return ask()
	}
	return s.inABatch("asked", s.codes[:last], ask)
}

// qualifiedStack is the same for a stack of promotions with the discounts of the codes.
func (s *goodsSale) qualifiedStack() string {
	s.t.Helper()
	stack := &wire.PromotionStackCreate{Name: "all", Tiers: new(wire.StackTiers)}
	for _, tier := range s.promotion(s.customer, "", s.tiers...) {
		stack.Tiers.IDs = append(stack.Tiers.IDs, tier.ID)
	}
	made, err := s.campaigns.CreatePromotionStack(s.t.Context(), s.c, s.customer, stack)
	s.ok(err)
	return s.qualified(wire.ScenarioStacks, made.ID)
}

func (s *goodsSale) qualified(scenario, id string) string {
	s.t.Helper()
	s.ok(s.customers.AwaitViews(s.t.Context()))
	for _, one := range s.qualify(`{"scenario":"` + scenario + `","options":{"limit":50}` + s.rest("asked") + `}`).Redeemables.Data {
		if one.ID == id {
			return fmt.Sprint(one.Order.TotalAmount)
		}
	}
	return notOffered
}

// returnedWhole is what the customer gets back for everything.
func (w *world) returnedWhole(sold *wire.RedeemResponse) string {
	w.t.Helper()
	id := sold.Redemptions[0].ID
	if sold.Parent != nil {
		id = sold.Parent.ID
	}
	var lines []string
	for i, line := range sold.Order.Items {
		lines = append(lines, fmt.Sprintf(`{"line":%d,"quantity":%d}`, i, line.Quantity.Value))
	}
	back, err := w.orders.Return(w.t.Context(), w.shop().Keyed("whole-"+id), id,
		bootstraptest.Decode[wire.ReturnRequest](w.t, `{"policy":"RECOMPUTE","rest":true,"items":[`+strings.Join(lines, ",")+`]}`))
	w.ok(err)
	return fmt.Sprint(back.Amount)
}
