package shopsim

import (
	"cmp"
	"net/url"
	"slices"
	"time"
)

// checkStored compares the stored order and the cards with the responses so far.
func (o *paidOrder) checkStored() {
	var stored struct {
		Paid     int `json:"paid_amount"`
		Refunded int `json:"refunded_amount"`
	}
	o.fetch(get(o.cart.path()), &stored)

	o.evidence.equal(refundsAgree, "paid_amount", stored.Paid, o.paid)
	o.evidence.equal(refundsAgree, "refunded_amount", stored.Refunded, o.refunded)

	for _, code := range o.giftCards() {
		if slices.Contains(o.campaigns, code) {
			spent := o.funds[code] - o.readCard(code).Gift.Balance
			o.evidence.equal(refundsAgree, "amount spent from "+code, spent, o.creditsOf(code))
		}
	}

	// Earnings change the balance in the background, so the points spent stand in for it.
	if card, isMember := o.shop.points[o.cart.customer]; isMember {
		spent := o.readCard(card.id).Redemption.Points
		o.evidence.equal(refundsAgree, "points spent from "+card.id, spent, o.creditsOf(card.id))
	}
}

// giftCards returns the codes of all gift cards, which are also the names of their campaigns.
func (o *paidOrder) giftCards() []string {
	codes := []string{splitCard}
	for _, card := range o.shop.cards {
		codes = append(codes, card.id)
	}

	return codes
}

func (o *paidOrder) readCard(code string) (state cardState) {
	o.fetch(get("/v1/vouchers/"+code), &state)

	return state
}

// creditsOf returns what a card still pays, in money or points.
func (o *paidOrder) creditsOf(code string) (credits int) {
	for _, u := range o.uses {
		if u.code == code {
			credits += u.credits
		}
	}

	return credits
}

// checkRestored requires that the order holds no cash, credits or budget.
func (o *paidOrder) checkRestored() {
	o.checkStored()
	o.evidence.equal(fullReturn, "cash left", o.cash(), 0)

	for _, u := range o.uses {
		o.evidence.equal(fullReturn, "credits left on "+u.code, u.credits, 0)
	}

	for _, name := range slices.Concat(o.discountCampaigns(), o.giftCards()) {
		if slices.Contains(o.campaigns, name) {
			o.checkBudgetsRestored(name)
		}
	}
}

// checkBudgetsRestored reads the limits on money and units. Only a rollback frees a use and its order
// value, and CheckPaidOrders reads those at its end.
func (o *paidOrder) checkBudgetsRestored(campaign string) {
	var summary struct {
		campaignSummary
		Limits []struct {
			campaignLimit
			Used int
		}
	}
	o.fetch(get("/v1/campaigns/"+campaign+"/summary"), &summary)

	o.evidence.equal(fullReturn, "discounts of "+campaign, summary.Redemptions.Discount, 0)
	o.evidence.equal(fullReturn, "payments of "+campaign, summary.Redemptions.Gift, 0)

	for _, limit := range summary.Limits {
		if isBudget := cmp.Or(limit.Discount, limit.Credits, limit.Units) > 0; isBudget {
			o.evidence.equal(fullReturn, "used limit of "+campaign, limit.Used, 0)
		}
	}
}

// eventReader reads the event log as a shop's queue consumer would.
type eventReader struct {
	*Accountant
	position url.Values
}

// followEvents returns a reader at the end of the log.
func (a *Accountant) followEvents() *eventReader {
	r := &eventReader{Accountant: a, position: url.Values{"created_at[after]": {a.server.Now().Format(time.RFC3339)}}}
	r.takeRefunds()

	return r
}

// takeRefunds returns the sum of refund_amount in the events since the last call.
func (r *eventReader) takeRefunds() (sum int) {
	for {
		var page struct {
			Data []struct {
				Cursor string
				Data   struct {
					Refund int `json:"refund_amount"`
				}
			}
			HasMore bool   `json:"has_more"`
			Cursor  string `json:"next_cursor"`
		}
		r.fetch(get("/v1/events?limit=100&"+r.position.Encode()), &page)

		for _, event := range page.Data {
			sum += event.Data.Refund
			r.position = url.Values{"cursor": {event.Cursor}}
		}

		if !page.HasMore {
			return sum
		}

		r.position = url.Values{"cursor": {page.Cursor}}
	}
}
