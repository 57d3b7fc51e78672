package shopsim

import (
	"fmt"
	"net/http"
	"strings"
)

const plansPath = "/v1/promotion-plans/"

// merchandiser applies, stops and undoes promotion plans for products of its own. A sale of all of them
// follows each, so a node that has only part of a plan differs from the twin.
type merchandiser struct {
	dice
	lists dice // for price lists
	rules dice // for the precedence among them
	plans int
}

func plannedProducts() []string { return []string{"kettle", "teapot", "strainer"} }

// addPlans attaches plans to a finished workload's steps (G4).
func (g *generator) addPlans(w *Workload) {
	m := &merchandiser{dice: newDice(w.seed, planStream), lists: newDice(w.seed, priceListStream), rules: newDice(w.seed, precedenceStream)}

	var s shop
	for _, product := range plannedProducts() {
		s.setUp(post("/v1/products", object{"source_id": product, "name": product, "price": 1200}))
	}

	w.Setup = append(w.Setup, g.scheduleAll(s.setup)...)

	for i := range w.Traffic {
		if step := &w.Traffic[i]; m.chance(3) {
			step.Extras = append(step.Extras, g.scheduleAll(m.planAndSell())...)
		}
	}
}

// planAndSell also returns an item of the previous sale, which the plan must not affect.
func (m *merchandiser) planAndSell() []Operation {
	change := m.file()
	if m.seed >= FirstGrocerSeed && m.lists.chance(50) {
		change = m.priceList()
	}

	if m.plans > 0 {
		undo := post("/v1/async-actions/"+placeholder(m.name("plan"))+"/undo", object{})
		stop := post(plansPath+"bulk/matching", object{"action": pick(m.dice, "end", "disable"), "search": "Planned"})
		change = pick(m.dice, change, change, undo, stop)
	}

	previous := m.name("planned")
	refund := post("/v1/redemptions/"+placeholder(previous)+"/returns", object{"items": []object{{"line": 0, "quantity": 1}}, "policy": "RECOMPUTE"})

	m.plans++

	var lines []object
	for _, product := range plannedProducts() {
		lines = append(lines, object{"product_id": product, "quantity": m.between(1, 4), "price": 1200})
	}

	order := m.name("planned")
	sale := object{"options": object{"automatic_promotions": true}, "order": object{"source_id": order, "items": lines}}

	return append(m.maybeSwitchPrecedence(),
		Operation{Kind: kindPlan, Request: change, Binds: m.name("plan")},
		Operation{Kind: kindRedeem, Request: post("/v1/redemptions", sale), Binds: order, order: order},
		Operation{Kind: kindReturn, Request: refund, order: previous},
	)
}

// maybeSwitchPrecedence also adds a row for all planned products, which later lists overrule in part.
func (m *merchandiser) maybeSwitchPrecedence() []Operation {
	if m.seed < FirstGrocerSeed || !m.rules.chance(40) {
		return nil
	}

	file := fmt.Sprintf("Products,Offer name,Discount %%\n%s,Planned,%d\n", strings.Join(plannedProducts(), "|"), pick(m.rules, 10, 45))

	return []Operation{
		{Kind: kindPlan, Request: Request{Method: http.MethodPost, Path: plansPath + "importCSV", Body: file}},
	}
}

func (m *merchandiser) name(prefix string) string { return fmt.Sprint(prefix, "-", m.plans) }

// file creates some promotions, and changes or reopens others.
func (m *merchandiser) file() Request {
	file := "id,name,products,active,start_date,expiration_date,type,value,quantity,sale\n"

	for _, product := range plannedProducts() {
		benefit := pick(m.dice, "percent_off,15,,no", "percent_off,30,,yes", "amount_off,2.50,,no", "unit_price,9.99,,yes", "bundle_price,20,2,no", "free_units,1,3,no")
		file += fmt.Sprintf("%s-%d,Planned,%s,yes,,,%s\n", product, m.IntN(2), product, benefit)
	}

	return Request{Method: http.MethodPost, Path: plansPath + "importCSV", Body: file}
}

// priceList has a start of its own, so it replaces or removes the prices of earlier lists.
func (m *merchandiser) priceList() Request {
	file := "SKU,Offer name,Sale price,Start date\n"
	unreduced := pick(m.lists, plannedProducts()...)

	for _, product := range plannedProducts() {
		price := pick(m.lists, "5.99", "7.49", "11.00")
		if product == unreduced {
			price = ""
		}

		file += fmt.Sprintf("%s,Planned,%s,2020-01-%02d\n", product, price, 1+m.plans%28)
	}

	return Request{Method: http.MethodPost, Path: plansPath + "importCSV?name=" + m.name("prices"), Body: file}
}
