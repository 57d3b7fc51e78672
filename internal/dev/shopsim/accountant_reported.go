package shopsim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// reportedCarts is the number of carts per shop that are both redeemed and reported.
const reportedCarts = 6

// saleBooks holds the figures that one sale leads to, by name.
type saleBooks map[string]string

// twinSale is a cart that is sold twice: as a checkout does, and as a connector does.
type twinSale struct {
	*Accountant
	evidence *trail

	cart  *order
	codes []redeemable

	addsTax    bool // the report includes tax in the amounts of its lines
	losesQuote bool // the reservation ends before the report

	// hasSpreadSets means that the redeemed sale refunds a multibuy by its sets. A report keeps the shop's own lines.
	hasSpreadSets bool
}

// CheckReportedSales requires that reporting a quote and redeeming it leave equal books. It adds a
// promotion, so it must follow the checks of the shop's books.
func (a *Accountant) CheckReportedSales() {
	s := a.shop

	campaign, tier := flashSale("LIMITED", targets(s.dice))
	a.fetch(campaign, nil)
	a.fetch(tier, nil)

	for i := range reportedCarts {
		sale := twinSale{Accountant: a, evidence: a.newTrail(), cart: newOrder(s, fmt.Sprint("twin-", i))}
		sale.codes = sample(s.dice, s.between(0, 2), s.offers)
		sale.addsTax = s.chance(25)
		sale.losesQuote = !sale.addsTax && s.chance(25)

		for k := range sale.cart.lines {
			sale.cart.lines[k].motif = k + 1 // like a shop's line ID
		}

		sale.compare()
	}
}

func (t *twinSale) compare() {
	checkout, quote := t.reserve("-redeemed", t.cart.lines)
	if len(quote.Offers) == 0 {
		t.fetch(endSession(t.cart.id+"-redeemed"), nil)
		return
	}

	want := t.sell(checkout, quote)

	// A connector quotes the lines in one order, and reports them in another.
	checkout, quote = t.reserve("-reported", sample(t.shop.dice, len(t.cart.lines), t.cart.lines))
	if t.losesQuote && t.canPriceAgain(quote) {
		t.send(kindRelease, endSession(t.cart.id+"-reported"))
	}

	got := t.sell(t.reportOf(checkout, quote), quote)

	for _, name := range slices.Sorted(maps.Keys(want)) {
		t.evidence.require(reportIsRedemption, got[name] == want[name], "%s = %s, want %s", name, got[name], want[name])
	}
}

func (l pricedLine) tax() int { return (l.Price*l.Quantity - l.Deducted) * taxPercent / 100 }

// reserve quotes lines for a new order of a new customer.
func (t *twinSale) reserve(suffix string, lines []line) (checkout object, quote *pricedOrder) {
	id := t.cart.id + suffix

	var items []object
	for _, l := range lines {
		items = append(items, l.item())
	}

	checkout = object{
		"redeemables": t.cart.name(t.codes),
		"customer":    object{"source_id": id},
		"order":       object{"source_id": id, "items": items},
		"options":     object{"automatic_promotions": true, "application_mode": "PARTIAL"},
		"session":     object{"type": "LOCK", "key": id, "paying": true},
	}

	return checkout, &t.send(kindReserve, post("/v1/validations", checkout)).reply.Order
}

func (t *twinSale) send(kind Kind, r Request) *exchange {
	x := t.try(kind, r)
	t.evidence.note(x)
	t.evidence.require(reportIsRedemption, x.succeeded(), "the request was declined")

	return x
}

// reportOf returns the report of a quote. It has the cart's lines, followed by the added ones.
func (t *twinSale) reportOf(checkout object, quote *pricedOrder) object {
	priced, items := slices.Clone(quote.Items), make([]object, len(quote.Items))

	for i, l := range quote.Items {
		position, item := i, object{"product_id": l.ProductID, "price": l.Price}
		if l.Metadata.Motif > 0 {
			position = l.Metadata.Motif - 1
			item = t.cart.lines[position].item()
		}

		item["quantity"] = l.Quantity
		if t.addsTax {
			delete(item, "price")
			item["amount"] = l.Price*l.Quantity + l.tax()
		}

		priced[position], items[position] = l, item
	}

	var redeemables []object

	for _, offer := range quote.Offers {
		given := object{"amount": offer.Amount}
		if shares := sharesOf(offer.ID, priced); slices.Max(shares) > 0 {
			given["items"] = shares
		}

		redeemables = append(redeemables, object{"object": offer.Object, "id": offer.ID, "given": given})
	}

	return object{
		"sold":        true,
		"redeemables": redeemables,
		"customer":    checkout["customer"],
		"session":     checkout["session"],
		"order":       object{"source_id": t.cart.id + "-reported", "items": items},
	}
}

func sharesOf(offer string, lines []pricedLine) []int {
	shares := make([]int, len(lines))

	for i, l := range lines {
		for _, adjustment := range l.Adjustments {
			if adjustment.Offer == offer {
				shares[i] += adjustment.Amount
			}
		}
	}

	return shares
}

// sell redeems a request, reads its books and rolls it back.
func (t *twinSale) sell(request object, quote *pricedOrder) saleBooks {
	sale := t.send(kindRedeem, post("/v1/redemptions", request))

	books := saleBooks{"redemptions": fmt.Sprint(len(sale.reply.Redemptions))}
	if len(sale.reply.Redemptions) == 0 {
		return books
	}

	// Codes and tiers are named after their campaign.
	for _, offer := range quote.Offers {
		campaign, _, _ := strings.Cut(cmp.Or(offer.Name, offer.ID), ".")
		t.readLimits(books, campaign)

		// An order discount covers all units of a line, and a report lists a gift among them.
		if coversGift := offer.Level == "ORDER" && quote.addsUnits(); offer.Automatic && !coversGift {
			t.readResults(books, campaign)
		}
	}

	// Tax is refunded too, and a reported gift is a line like any other.
	if !t.addsTax && !quote.addsUnits() {
		t.readRefunds(books, sale)
	}

	t.send(kindRollBack, post("/v1/redemptions/"+cmp.Or(sale.reply.Parent.ID, sale.firstID())+"/rollbacks", object{}))

	return books
}

func (t *twinSale) readLimits(books saleBooks, campaign string) {
	var summary struct {
		Limits []struct{ Used, Locked int }
	}
	t.fetch(get("/v1/campaigns/"+campaign+"/summary"), &summary)

	for i, limit := range summary.Limits {
		books[fmt.Sprint("limit ", i, " of ", campaign)] = fmt.Sprint(limit.Used, " used and ", limit.Locked, " reserved")
	}
}

func (t *twinSale) readResults(books saleBooks, campaign string) {
	var results struct {
		Currencies []struct {
			Uses, Units int
			Cost        int `json:"cost_amount"`
		}
	}
	t.fetch(get("/v1/campaigns/"+campaign+"/results"), &results)

	books["results of "+campaign] = fmt.Sprintf("%+v", results.Currencies)
}

// readRefunds previews giving back one unit of each line, by either kind of return and by a change.
func (t *twinSale) readRefunds(books saleBooks, sale *exchange) {
	path := "/v1/orders/" + sale.sent.Customer.ID // the order is named like its customer
	t.fetch(put(path, object{"status": "PAID"}), nil)

	policies := []string{"KEEP", "RECOMPUTE"}
	if t.checkShares(path, sale); t.hasSpreadSets {
		policies = policies[1:]
	}

	for line := range t.cart.lines {
		for _, policy := range policies {
			body := object{"dry": true, "policy": policy, "items": []object{{"line": line, "quantity": 1}}}
			preview := t.try(kindReturn, post("/v1/redemptions/"+sale.firstID()+"/returns", body))
			books[fmt.Sprint(policy, " of line ", line)] = preview.refund().String()
		}

		var kept []object

		for i, l := range t.cart.lines {
			if i == line {
				l.quantity--
			}

			if l.quantity > 0 {
				kept = append(kept, l.item())
			}
		}

		preview := t.try(kindChange, post(path+"/changes", object{"dry": true, "order": object{"items": kept}}))
		books[fmt.Sprint("change of line ", line)] = preview.refund().String()
	}
}

// checkShares requires that each line refunds what the stored order states, and sets hasSpreadSets.
func (t *twinSale) checkShares(path string, sale *exchange) {
	var stored struct {
		Items []struct {
			Amount, Quantity int
			Shares           []struct{ Amount int }
		}
	}
	t.fetch(get(path), &stored)

	for line, item := range stored.Items {
		covered := 0
		for _, share := range item.Shares {
			covered += share.Amount
		}

		body := object{"dry": true, "items": []object{{"line": line, "quantity": item.Quantity}}}
		preview := t.send(kindReturn, post(path+"/returns", body))
		t.evidence.equal(sharesAreRefunds, fmt.Sprint("the refund of line ", line), preview.reply.Amount, item.Amount-covered)

		onReceipt := sale.reply.Order.Items[line].Deducted
		if isReport := strings.HasSuffix(path, "-reported"); isReport {
			t.evidence.equal(reportIsRedemption, fmt.Sprint("the shares of line ", line), covered, onReceipt)
		}

		t.hasSpreadSets = t.hasSpreadSets || covered != onReceipt
	}
}

func (o *pricedOrder) addsUnits() bool { return o.Amount > o.Initial }

// canPriceAgain reports whether the report of a quote shows all of its request: that it asked for
// promotions, which units were bought, and each code. Even a code without effect can displace a promotion.
func (t *twinSale) canPriceAgain(quote *pricedOrder) bool {
	promotions := 0

	for _, offer := range quote.Offers {
		if offer.Automatic {
			promotions++
		}
	}

	return promotions > 0 && !quote.addsUnits() && len(quote.Offers) == promotions+len(t.codes)
}
