package shopsim

import (
	"encoding/json"
	"fmt"
	"slices"
)

// addInterludes attaches short sequences to a finished workload's steps (G4). In each, a request
// depends on the write just before it, which tests the freshness of a cluster's nodes.
func (g *generator) addInterludes(w *Workload) {
	d := newDice(w.seed, interludeStream)
	o := &outlet{dice: d, isOnSale: true, filterOnSale: true, isSubscribed: true}
	w.Setup = append(w.Setup, g.scheduleAll(o.setup())...)

	// One is enough, because it waits for the referral worker three times.
	needsReferral := g.shop.has(featureReferrals)

	for i := range w.Traffic {
		step := &w.Traffic[i]

		switch {
		case step.Kind == kindRedeem && d.chance(15):
			step.Extras = slices.Insert(step.Extras, 0, g.schedule(echo(*step)))
		case d.chance(9):
			step.Extras = append(step.Extras, g.scheduleAll(o.editAndCheckOut())...)
		case needsReferral && d.chance(2):
			step.Extras = append(step.Extras, g.scheduleUnbooked(deferredReferral())...)
			needsReferral = false
		}
	}
}

func (g *generator) scheduleUnbooked(operations []Operation) []Operation {
	for i := range operations {
		operations[i].isUnbooked = true
	}

	return g.scheduleAll(operations)
}

// echo resends a sale under a new key, with the order that its response returned.
func echo(sale Operation) Operation {
	var body object
	if err := json.Unmarshal([]byte(sale.Body), &body); err != nil {
		panic(fmt.Sprintf("shopsim: generated an invalid body: %v", err))
	}

	body["order"] = placeholder(sale.Binds + returnedOrder)

	op := sale
	op.Kind = kindResend
	op.Request = post(sale.Path, body)
	op.Binds = ""
	op.Extras = nil

	return op
}

// deferredReferral reopens a referred order while the referrer's reward campaign is disabled. The
// earnings worker must then leave the reward to the referral worker, which has already passed the order.
func deferredReferral() []Operation {
	const id = "reopened"

	// This code's owner is never erased. Without an owner, no pause would hold back the friend's credit.
	sale := object{
		"redeemables": []object{voucher(barrierReferral).entry},
		"customer":    object{"source_id": "hal"},
		"order":       object{"source_id": id, "amount": 4000},
	}
	disable, enable := post("/v1/campaigns/Thanks/disable", object{}), post("/v1/campaigns/Thanks/enable", object{})
	earnings, referrals := earningsBarrier(), referralBarrier()

	// Enabling the campaign releases the reward, which the code count in its response may already include.
	campaign := new(get("/v1/campaigns/Thanks"))

	return []Operation{
		// The first pause keeps the referral worker from issuing the reward before the cancellation.
		{Kind: kindEdit, Request: disable},
		{Kind: kindRedeem, Request: post("/v1/redemptions", sale)},
		{Kind: kindCancel, Request: put("/v1/orders/"+id, object{"status": "CANCELED", "keep_codes": true})},
		{Kind: kindEdit, Request: enable, Barriers: []Barrier{referrals}},

		{Kind: kindEdit, Request: disable},
		{Kind: kindReopen, Request: put("/v1/orders/"+id, object{"status": "PAID"}), Barriers: []Barrier{earnings}},

		// The worker settles deferred referrals after new ones, so only its next round shows that it has.
		{Kind: kindEdit, Request: enable, Completion: campaign, Barriers: []Barrier{referrals, referrals}},
		report("/v1/liability?campaign=Thanks"),
		report("/v1/liability?campaign=Wallet"),
	}
}
