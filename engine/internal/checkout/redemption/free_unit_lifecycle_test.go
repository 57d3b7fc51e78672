package redemption_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// giftOrder is an order for a pot, tea at 20.00 and some mugs at 10.00, to which codes add free mugs.
type giftOrder struct {
	storefront
	name       string
	lines      string
	firstOffer string
	history    []string

	redemption string
	cash       int64 // paid by the customer, less refunds
	returned   []string
	hasPercent bool
	isRepriced bool // by the next change
}

var mugOffers = map[string]string{
	"new":             `"effect":"ADD_NEW_ITEMS","unit_off":1`,
	"missing":         `"effect":"ADD_MISSING_ITEMS","unit_off":2`,
	"new-for-pot":     `"effect":"ADD_NEW_ITEMS","unit_off":1,"buy":{"quantity":1,"of":[{"source_id":"pot"}]}`,
	"missing-for-pot": `"effect":"ADD_MISSING_ITEMS","unit_off":2,"buy":{"quantity":1,"of":[{"source_id":"pot"}]}`,
}

// Whatever happens to an order with free units, it shows the amount that the customer has paid.
//
//test:norace
func TestOrdersWithFreeUnitsStayBalanced(t *testing.T) {
	const seed = 1
	random := rand.New(rand.NewPCG(seed, seed))
	pick := func(choices string) string {
		all := strings.Fields(choices)
		return all[random.IntN(len(all))]
	}

	s := newStorefront(t)
	s.Product(`{"source_id":"mug","name":"Mug","price":1000}`)

	for range suite.Size(300, 3000) {
		o := placeGiftOrder(s, []int64{1000, 5000, 5000}[random.IntN(3)], random.IntN(3), pick("new missing new-for-pot missing-for-pot"))

		for _, action := range []string{
			pick("- percent card new new-for-pot") + "/" + pick("lines id echo balance"),
			pick("- pay"),
			pick("- change/empty change/echo"),
			pick("- mug pot tea") + "/" + pick("KEEP RECOMPUTE"),
			pick("- - - mug pot") + "/" + pick("KEEP RECOMPUTE"),
			pick("- - card") + "/" + pick("id echo balance"),
			pick("- pay"),
			pick("change/empty change/echo"),
		} {
			if err := o.perform(action); err != nil {
				t.Errorf("%v: %v", o.history, err)
				break
			}
		}
	}
}

func placeGiftOrder(s storefront, potPrice int64, mugs int, offer string) *giftOrder {
	o := &giftOrder{storefront: s, name: s.newName(), firstOffer: offer, cash: potPrice + 2000}
	o.lines = fmt.Sprintf("1*pot@%d 1*tea@2000", potPrice)
	o.history = []string{fmt.Sprint(mugs, "-mugs"), fmt.Sprint("pot@", potPrice), offer}

	if mugs > 0 {
		o.lines += fmt.Sprintf(" %d*mug@1000", mugs)
	}
	if strings.HasPrefix(offer, "new") {
		o.cash += 1000 * int64(mugs)
	}

	sale := s.sell(o.cash, withCodes(o.mugOffer(offer)), orderOf(o.name, o.lines))
	o.redemption = cmp.Or(sale.Parent, &sale.Redemptions[0]).ID

	return o
}

func (o *giftOrder) mugOffer(name string) string {
	return o.offer(`{"type":"UNIT","unit_type":"mug",` + mugOffers[name] + `}`)
}

// perform performs an action of the form verb/variant, and checks the order's net total.
func (o *giftOrder) perform(action string) (err error) {
	verb, variant, _ := strings.Cut(action, "/")
	if !o.allows(verb) {
		return nil
	}
	o.history = append(o.history, action)

	switch verb {
	case "percent":
		o.hasPercent = true
		err = o.redeem(o.offer(`{"type":"PERCENT","percent_off":10}`), o.cash/10, variant)
	case "new", "new-for-pot":
		err = o.redeem(o.mugOffer(verb), 0, variant)
	case "card":
		err = o.redeem(o.Create(o.newName(), `{"gift":{"amount":500}}`).Code, min(500, o.cash), variant)
	case "pay":
		o.PutOrder(fmt.Sprintf(`{"source_id":%q,"status":"PAID"}`, o.name))
	case "change":
		err = o.changeNothing(variant)
	default:
		err = o.returnOne(verb, variant)
	}
	if err != nil {
		return err
	}

	order := o.read()
	if net := order.TotalAmount - order.ReturnedAmount.Value; net != o.cash {
		return fmt.Errorf("net total = %d, want %d", net, o.cash)
	}

	return nil
}

func (o *giftOrder) allows(verb string) bool {
	switch verb {
	case "-":
		return false
	case "card":
		return o.cash > 0
	case "new-for-pot": // a pot earns one offer
		return !strings.HasSuffix(o.firstOffer, "-for-pot")
	}

	return !slices.Contains(o.returned, verb)
}

func (o *giftOrder) read() *wire.OrderCalculated {
	order, err := o.Orders.Order(o.Context(), o.Call, o.name)
	o.OK(err)

	return order
}

// field returns one of the ways in which a request can refer to the order.
func (o *giftOrder) field(variant string) string {
	switch variant {
	case "lines":
		return orderOf(o.name, o.lines)
	case "balance":
		return fmt.Sprintf(`"order":{"source_id":%q,"amount":%d}`, o.name, o.cash)
	case "echo":
		order, err := json.Marshal(o.read())
		o.OK(err)

		return `"order":` + string(order)
	}

	return fmt.Sprintf(`"order":{"source_id":%q}`, o.name)
}

func (o *giftOrder) redeem(code string, saving int64, variant string) error {
	sale, err := o.checkout(withCodes(code), o.field(variant))
	if err != nil {
		return err
	}

	o.cash -= saving
	if sale.Order.TotalAmount != o.cash {
		return fmt.Errorf("total = %d, want %d", sale.Order.TotalAmount, o.cash)
	}

	return nil
}

func (o *giftOrder) changeNothing(variant string) error {
	changed, err := o.changeOrder(o.name, o.field(variant))
	if err != nil {
		return err
	}

	due := changed.DifferenceDue.Value
	if due != 0 && !o.isRepriced {
		return fmt.Errorf("difference due = %d, want 0", due)
	}
	o.cash += due

	return nil
}

func (o *giftOrder) returnOne(product, policy string) error {
	request := &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: product}}, Policy: policy}

	refund, err := o.Orders.Return(o.Context(), o.Keyed(o.newName()), o.redemption, request)
	if err != nil {
		return err
	}

	o.cash -= refund.Amount
	o.returned = append(o.returned, product)

	// A change recomputes the discounts that KEEP prorated. It also collects what a refund did not cover,
	// and applies the remaining offers to a charged gift.
	discountsMugs := o.hasPercent || o.firstOffer == "missing"
	repricesGift := product == "pot" && (discountsMugs || refund.Amount == 0)
	o.isRepriced = o.isRepriced || policy == wire.PolicyKeep || repricesGift

	return nil
}
