package shopsim

import (
	"fmt"

	"github.com/scrip-engine/scrip/wire"
)

const (
	flashCampaign         = "FLASH"
	flashUnitsPerCustomer = 2
)

var flashProduct = product{"sneaker", 8000}

// flashSale returns the requests that create a promotion of 50% off two units per customer.
func flashSale(name string, targets []object) (campaign, tier Request) {
	limits := []object{{"scope": "per_campaign", "units": 1000}, {"scope": "per_customer_per_campaign", "units": flashUnitsPerCustomer}}
	discount := object{"type": wire.DiscountPercent, "percent_off": 50, "effect": wire.EffectApplyToItems, "applicable_to": targets}

	campaign = post("/v1/campaigns", object{"name": name, "campaign_type": "PROMOTION", "automatic": true, "limits": limits})
	tier = post("/v1/promotions/"+name+"/tiers", object{"name": name, "action": object{"discount": discount}})

	return campaign, tier
}

// addReportedOrders attaches the orders of a shop connector to a finished workload's steps (G4).
func (g *generator) addReportedOrders(w *Workload) {
	d := newDice(w.seed, connectorStream)
	campaign, tier := flashSale(flashCampaign, []object{{"source_id": flashProduct.id}})

	var s shop
	s.setUp(campaign)
	tierID := s.create("flash-tier", tier)

	w.Setup = append(w.Setup, g.scheduleAll(s.setup)...)
	w.Audit = append(w.Audit, report("/v1/campaigns/"+flashCampaign+"/summary"))

	for i := range w.Traffic {
		if step := &w.Traffic[i]; d.chance(3) {
			step.Extras = append(step.Extras, g.scheduleAll(reportedOrder(d, fmt.Sprint("reported-", i), tierID))...)
		}
	}
}

// reportedOrder buys from the flash sale, reports that, and returns a unit. The report lists no other
// promotion, so it matches its quote only in some shops.
func reportedOrder(d dice, id, tier string) (operations []Operation) {
	bought := line{product: flashProduct, quantity: d.between(1, 4)}
	saving := min(bought.quantity, flashUnitsPerCustomer) * bought.price / 2

	body := object{
		"customer": object{"source_id": id},
		"order":    object{"source_id": id, "items": []object{bought.item()}},
		"options":  object{"automatic_promotions": true},
		"session":  object{"type": "LOCK", "key": id, "paying": true},
	}
	if d.chance(70) {
		operations = append(operations, Operation{Kind: kindReserve, Request: post("/v1/validations", body), order: id})
	}

	delete(body, "options")
	body["sold"] = true
	body["redeemables"] = []object{{"object": "promotion_tier", "id": tier, "given": object{"amount": saving, "items": []int{saving}}}}

	refund := object{"items": []object{{"line": 0, "quantity": 1}}, "policy": pick(d, "KEEP", "RECOMPUTE")}

	return append(operations,
		Operation{Kind: kindRedeem, Request: post("/v1/redemptions", body), Binds: id, order: id},
		Operation{Kind: kindReturn, Request: post("/v1/redemptions/"+placeholder(id)+"/returns", refund), order: id},
	)
}
