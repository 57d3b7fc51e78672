package shopsim

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// overLimitSales is the number of such sales in each shop.
const overLimitSales = 3

// overLimitSale is an offline sale with a valid code, one that is unknown or beyond its limits, and a gift card
// that may be overdrawn. Some sales have only the second, or nothing at all. The shop knows what it has collected,
// whatever Scrip could redeem.
type overLimitSale struct {
	*Accountant
	dice
	evidence *trail

	id, redemption string
	prices, units  []int // by line
	cash, card     int   // paid and not refunded

	settledChange string // the ID of the latest order change

	costBefore int // of all the shop's discounts
}

// checkOverLimitSales reports sales, then changes and returns them at random until nothing is left.
func (a *Accountant) checkOverLimitSales() {
	for i := range overLimitSales {
		s := &overLimitSale{Accountant: a, dice: a.shop.dice, evidence: a.newTrail(), id: fmt.Sprint("OVER-", i)}
		s.costBefore = s.discountCost()
		s.report()

		for s.checkTotal(); slices.Max(s.units) > 0; s.checkTotal() {
			if s.chance(25) {
				s.exchangeLine()
			} else {
				s.returnUnits()
			}
		}

		s.evidence.equal(overLimitIsUnpaid, "cash left", s.cash, 0)
		s.evidence.equal(overLimitIsUnpaid, "card payment left", s.card, 0)
		s.evidence.equal(overLimitIsUnpaid, "discount cost left", s.discountCost()-s.costBefore, 0)
		s.checkLimits(0, 0)
	}
}

func (s *overLimitSale) send(kind Kind, r Request) *exchange {
	x := s.try(kind, r)

	s.evidence.entries = append(s.evidence.entries, x)
	s.evidence.require(overLimitIsUnpaid, x.succeeded(), "the request failed")

	return x
}

func (s *overLimitSale) order() object {
	var items []object
	for line, units := range s.units {
		items = append(items, object{"source_id": fmt.Sprint("stock-", s.prices[line]), "price": s.prices[line], "quantity": units})
	}

	return object{"source_id": s.id, "items": items}
}

func (s *overLimitSale) report() {
	for range s.between(1, 3) {
		price, units := s.between(500, 9000), s.between(1, 3)

		s.prices, s.units = append(s.prices, price), append(s.units, units)
		s.cash += price * units
	}

	s.createLimitedCode()

	fullPrice := s.cash
	excess := s.grant(s.id+pick(s.dice, "-UNKNOWN", "-LIMITED"), 0, 33, 80)
	granted := fullPrice - s.cash

	switch {
	case s.chance(60):
		valid := s.grant(s.id, 10)
		cost := fullPrice - s.cash

		s.sendReports(s.withCard(valid, excess), cost)
	case granted == 0:
		s.sendReports([][]object{{}}, 0)
	default:
		s.sendReports([][]object{{excess}}, granted)
	}

	if excess["id"] == s.id+"-LIMITED" && granted > 0 {
		s.checkLimits(1, min(granted, overLimitBudget))
	}
}

// overLimitBudget is less than most grants.
const overLimitBudget = 1000

// createLimitedCode creates a disabled code, with room for one unit and overLimitBudget.
func (s *overLimitSale) createLimitedCode() {
	name := s.id + "-LIMITED"
	limits := []object{{"scope": "per_campaign", "units": 1}, {"scope": "per_campaign", "discount_amount": overLimitBudget}}
	discount := object{"type": "PERCENT", "percent_off": 80, "effect": "APPLY_TO_ITEMS"}

	s.fetch(post("/v1/campaigns", object{"name": name, "limits": limits, "voucher": reusable(discount)}), nil)
	s.fetch(post("/v1/campaigns/"+name+"/vouchers/"+name, object{"active": false}), nil)
}

// checkLimits compares the usage of the limits of createLimitedCode.
func (s *overLimitSale) checkLimits(units, discount int) {
	var summary struct{ Limits []struct{ Used int } }

	s.fetch(get("/v1/campaigns/"+s.id+"-LIMITED/summary"), &summary)

	s.evidence.equal(overLimitIsUnpaid, "units used", summary.Limits[0].Used, units)
	s.evidence.equal(overLimitIsUnpaid, "budget used", summary.Limits[1].Used, discount)
}

func (s *overLimitSale) discountCost() int {
	var costs struct {
		Total struct {
			Cost int `json:"cost_amount"`
		}
	}

	now := s.server.Now()
	from, to := now.AddDate(0, 0, -2).Format(time.DateOnly), now.AddDate(0, 0, 2).Format(time.DateOnly)
	s.fetch(get("/v1/discount-costs?from="+from+"&to="+to), &costs)

	return costs.Total.Cost
}

// withCard returns the reports of two discounts and a gift card.
func (s *overLimitSale) withCard(valid, excess object) [][]object {
	credits := pick(s.dice, s.cash, s.between(1, s.cash))
	s.card = pick(s.dice, credits, s.between(1, credits))
	s.cash -= credits

	s.fetch(post("/v1/vouchers/"+s.id, reusable(pick(s.dice, tenPercent(), object{"type": "AMOUNT", "amount_off": 500}))), nil)
	s.fetch(post("/v1/vouchers/"+s.id+"-CARD", giftCard(s.card)), nil)

	card := object{"object": "voucher", "id": s.id + "-CARD", "gift": object{"credits": credits}}

	return pick(s.dice, [][]object{{card, valid, excess}}, [][]object{{card}, {valid, excess}}, [][]object{{card, valid}, {excess}})
}

// sendReports reports the sale in some requests, whose discounts have a cost.
func (s *overLimitSale) sendReports(requests [][]object, cost int) {
	for i, redeemables := range requests {
		x := s.send(kindRedeem, post("/v1/redemptions", object{"sold": true, "redeemables": redeemables, "order": s.order()}))
		if i == 0 {
			s.redemption = cmp.Or(x.firstID(), x.reply.Parent.ID)
		}

		if s.chance(50) {
			s.send(kindPay, put("/v1/orders/"+s.id, object{"status": "PAID"}))
		}
	}

	s.evidence.equal(overLimitIsUnpaid, "discount cost", s.discountCost()-s.costBefore, cost)
}

// grant takes one of some percentages off each line.
func (s *overLimitSale) grant(code string, percentages ...int) object {
	shares, amount := make([]int, len(s.units)), 0

	for line, units := range s.units {
		shares[line] = s.prices[line] * units * pick(s.dice, percentages...) / 100
		amount += shares[line]
	}

	s.cash -= amount

	return object{"object": "voucher", "id": code, "given": object{"amount": amount, "items": shares}}
}

// exchangeLine replaces a line's product, and then retries the change.
func (s *overLimitSale) exchangeLine() {
	s.prices[s.IntN(len(s.prices))] = s.between(500, 9000)

	first := s.changeOrder()
	retry := s.changeOrder()
	s.evidence.require(retriesReplay, retry == first, "the retry has ID %q, want %q", retry, first)
}

// changeOrder sends the current lines, and returns the ID of the change. It settles each change once:
// a request without a key that equals the latest change gets the same response, refund included.
func (s *overLimitSale) changeOrder() string {
	x := s.send(kindChange, post("/v1/orders/"+s.id+"/changes", object{"order": s.order()}))
	id := x.resultID()

	if id != s.settledChange {
		s.settle(x)
		s.settledChange = id
	}

	return id
}

func (s *overLimitSale) returnUnits() {
	line := slices.Index(s.units, slices.Max(s.units))
	units := s.between(1, s.units[line])
	s.units[line] -= units

	body := object{"policy": pick(s.dice, "KEEP", "RECOMPUTE"), "items": []object{{"line": line, "quantity": units}}}
	x := s.send(kindReturn, post("/v1/redemptions/"+s.redemption+"/returns", body))

	s.settle(x)
	s.evidence.equal(overLimitIsUnpaid, "refundable_amount", x.reply.Refundable, s.cash)
}

func (s *overLimitSale) settle(x *exchange) {
	s.cash -= x.refund().cash
	s.card -= x.refund().giftCards

	s.evidence.require(overLimitIsUnpaid, min(s.cash, s.card) >= 0, "%d in cash and %d of the card are left", s.cash, s.card)
}

func (s *overLimitSale) checkTotal() {
	var order struct {
		Total    int `json:"total_amount"`
		Returned int `json:"returned_amount"`
	}

	s.fetch(get("/v1/orders/"+s.id), &order)
	s.evidence.equal(overLimitIsUnpaid, "total_amount - returned_amount", order.Total-order.Returned, s.cash)
}
