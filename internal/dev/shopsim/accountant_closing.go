package shopsim

import (
	"maps"
	"slices"
	"time"
)

// usage is the sum of a code's active redemptions.
type usage struct{ count, value, credits int }

type campaignSummary struct {
	Redemptions struct {
		Succeeded  int `json:"total_succeeded"`
		RolledBack int `json:"total_rolled_back"`
		Discount   int `json:"total_discount_amount"`
		Gift       int `json:"total_gift_amount"`
		Locked     int `json:"total_locked"`
	}
	Limits []struct{ Used, Locked int }
}

type cardState struct {
	Gift       struct{ Balance int }
	Redemption struct {
		Count  int `json:"redeemed_quantity"`
		Points int `json:"redeemed_points"`
	}
}

func (a *Accountant) usageByCode() map[string]usage {
	totals := map[string]usage{}

	for _, book := range a.orders {
		for _, u := range book.activeUses() {
			total := totals[u.code]
			total.count++
			total.credits += u.credits
			if !u.isForeign {
				total.value += u.value
			}

			totals[u.code] = total
		}
	}

	return totals
}

func (a *Accountant) summaryOf(campaign string) (summary campaignSummary) {
	a.fetch(get("/v1/campaigns/"+campaign+"/summary"), &summary)

	return summary
}

func (a *Accountant) discountCampaigns() []string {
	names := slices.Clone(a.catalog.seasonal)
	for _, c := range slices.Concat(a.shop.campaigns, a.shop.automatic) {
		names = append(names, c.name)
	}

	return names
}

// checkReports compares the server's counters, balances and reports with the books.
func (a *Accountant) checkReports(rule invariant) {
	totals, evidence := a.usageByCode(), a.newTrail()

	for _, name := range a.discountCampaigns() {
		got, want := a.summaryOf(name).Redemptions, totals[name]

		evidence.equal(rule, "redemptions of "+name, got.Succeeded-got.RolledBack, want.count)
		evidence.equal(rule, "discounts of "+name, got.Discount, want.value)
		evidence.equal(rule, "reported cost of "+name, a.reportedCost(name), want.value)
	}

	for _, card := range a.shop.cards {
		var state cardState
		var liability struct{ Data [1]struct{ Closing int } }
		a.fetch(get("/v1/vouchers/"+card.id), &state)
		a.fetch(get("/v1/liability?campaign="+card.id), &liability)

		spent := totals[card.id].credits
		evidence.equal(rule, "balance of "+card.id, state.Gift.Balance, a.funds[card.id]-spent)
		evidence.equal(rule, "liability for "+card.id, liability.Data[0].Closing, a.funds[card.id]-spent)
		evidence.equal(rule, "payments of "+card.id, a.summaryOf(card.id).Redemptions.Gift, spent)
		evidence.equal(rule, "redemptions of "+card.id, state.Redemption.Count, totals[card.id].count)
	}

	for _, member := range slices.Sorted(maps.Keys(a.shop.points)) {
		card := a.shop.points[member]

		var state cardState
		a.fetch(get("/v1/vouchers/"+card.id), &state)

		evidence.equal(rule, "points spent from "+card.id, state.Redemption.Points, totals[card.id].credits)
	}
}

// reportedCost returns a campaign's discounts less their refunds, according to its monthly report.
func (a *Accountant) reportedCost(campaign string) int {
	var report struct {
		Total struct {
			Given    int `json:"discount_amount"`
			Returned int `json:"discount_returned_amount"`
		}
	}

	from, to := a.opened.UTC().Format(time.DateOnly), a.server.Now().UTC().Format(time.DateOnly)
	a.fetch(get("/v1/campaigns/"+campaign+"/report?interval=month&from="+from+"&to="+to), &report)

	return report.Total.Given - report.Total.Returned
}

// checkNothingHeld requires that no limit or budget counts anything.
func (a *Accountant) checkNothingHeld() {
	campaigns := a.discountCampaigns()
	for _, card := range a.shop.cards {
		campaigns = append(campaigns, card.id)
	}

	for _, name := range campaigns {
		summary, evidence := a.summaryOf(name), a.newTrail()
		if summary.Redemptions.Succeeded != summary.Redemptions.RolledBack {
			a.reportActiveRedemptions(name)
		}

		evidence.equal(fullReversal, "reservations of "+name, summary.Redemptions.Locked, 0)

		for _, limit := range summary.Limits {
			evidence.equal(fullReversal, "used limit of "+name, limit.Used, 0)
			evidence.equal(fullReversal, "reserved limit of "+name, limit.Locked, 0)
		}
	}
}

// reportActiveRedemptions finds the orders that explain a campaign's remaining usage.
func (a *Accountant) reportActiveRedemptions(campaign string) {
	var list struct {
		Redemptions []struct {
			Status string
			Order  struct {
				SourceID string `json:"source_id"`
			}
		}
	}
	a.fetch(get("/v1/redemptions?limit=100&campaign="+campaign), &list)

	for _, r := range list.Redemptions {
		a.bookOf(r.Order.SourceID).require(fullReversal, r.Status != "SUCCEEDED", "%s is still redeemed", campaign)
	}
}

// reverseOrders releases all reservations and rolls back all orders, half of them after a return.
func (a *Accountant) reverseOrders() {
	for _, key := range slices.Sorted(maps.Keys(a.sessions)) {
		a.fetch(endSession(key), nil)
	}

	for _, id := range slices.Sorted(maps.Keys(a.orders)) {
		book := a.orders[id]
		if a.shop.chance(50) {
			a.returnEverything(book)
		}

		for _, u := range book.uses {
			if u.active {
				book.record(a.try(kindRollBack, post("/v1/redemptions/"+u.request+"/rollbacks", object{})), a.server.Now())
				book.require(fullReversal, !u.active, "%s was not rolled back", u.code)
			}
		}
	}
}

func (a *Accountant) returnEverything(book *orderBook) {
	var items []object
	for line, units := range book.units {
		if units > 0 {
			items = append(items, object{"line": line, "quantity": units})
		}
	}

	active := book.activeUses()
	if len(items) == 0 || len(active) == 0 || book.till.bypassed {
		return
	}

	body := object{"items": items, "policy": pick(a.shop.dice, "KEEP", "RECOMPUTE")}
	x := a.try(kindReturn, post("/v1/redemptions/"+pick(a.shop.dice, active...).id+"/returns", body))
	book.record(x, a.server.Now())

	if !x.succeeded() {
		mayBeUnpaid := book.till.uncaptured > 0 || book.till.isCeiling
		book.require(fullReturn, mayBeUnpaid, "the return was rejected")

		return
	}

	book.equal(fullReturn, "refundable_amount", x.reply.Refundable, 0)
	for _, u := range active {
		book.equal(fullReturn, "value left on "+u.code, u.value, 0)
		book.equal(fullReturn, "credits left on "+u.code, u.credits, 0)
	}
}
