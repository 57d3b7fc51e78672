package shopsim

import (
	"slices"
	"strings"
	"time"
)

// reservationTTL is the default lifetime of a reservation.
const reservationTTL = 15 * time.Minute

// quoteBreakers are the declines that a quote does not prevent: disabling, expiry and the customer's
// order history.
var quoteBreakers = []string{"voucher_disabled", "promotion_inactive", "voucher_expired", "customer_rules_violated"}

// quote is a paying reservation that awaits its redemption.
type quote struct {
	*exchange
	until          time.Time
	hasEditedLimit bool // of an offer that it names, which may now be below what is reserved
}

// noteEditedLimit marks the open quotes that name a campaign's code or tier.
func (a *Accountant) noteEditedLimit(campaign string) {
	isOfCampaign := func(named struct{ ID string }) bool {
		return named.ID == campaign || named.ID == a.ids[placeholder(campaign+".tier")]
	}

	for _, book := range a.orders {
		if q := book.quote; q != nil && slices.ContainsFunc(q.sent.Redeemables, isOfCampaign) {
			q.hasEditedLimit = true
		}
	}
}

// checkQuote compares a redemption with the quote that directly preceded it on the order. Once
// an order is amended, its checkout's requests are out of date and may be rejected.
func (b *orderBook) checkQuote(x *exchange, now time.Time) {
	quoted := b.quote
	b.quote = nil

	if x.Kind == kindReserve {
		if x.sent.Session.Paying && x.succeeded() && !b.amended {
			b.quote = &quote{exchange: x, until: now.Add(reservationTTL)}
		}

		return
	}

	isReplay := b.find(x.firstID()) != nil
	if quoted == nil || isReplay || !quoted.binds(x, now) {
		return
	}

	b.requireQuote(quoted, x)
}

func (b *orderBook) requireQuote(quoted *quote, x *exchange) {
	holds := x.succeeded() && x.reply.Order.Total == quoted.reply.Order.Total
	if !holds && b.lostPoints(quoted) {
		return
	}

	b.require(quotesHold, x.succeeded(), "the redemption was declined: %s", x)
	b.equal(quotesHold, "total_amount", x.reply.Order.Total, quoted.reply.Order.Total)
}

func (q *quote) binds(x *exchange, now time.Time) bool {
	sameRequest := x.sent.Session == q.sent.Session && slices.Equal(x.sent.Redeemables, q.sent.Redeemables)
	exceedsNewLimit := q.hasEditedLimit && slices.Contains([]string{"budget_exceeded", "quantity_exceeded"}, x.reply.Key)

	return sameRequest && now.Before(q.until) && !exceedsNewLimit && !slices.Contains(quoteBreakers, x.reply.Key)
}

// reservedCard returns the loyalty card that pays in the quote, or "".
func (q *quote) reservedCard() string {
	omitted := slices.Concat(q.reply.Inapplicable, q.reply.Skipped)

	for _, named := range q.sent.Redeemables {
		isOmitted := slices.ContainsFunc(omitted, func(o omission) bool { return o.ID == named.ID })
		if strings.HasPrefix(named.ID, memberCardPrefix) && !isOmitted {
			return named.ID
		}
	}

	return ""
}

// lostPoints reports whether the ledger shows that points were revoked from the quote's card since the
// quote. A reservation does not protect points whose order was refunded.
func (a *Accountant) lostPoints(q *quote) bool {
	card := q.reservedCard()
	if card == "" {
		return false
	}

	type entry struct {
		Type    string
		Created time.Time `json:"created_at"`
	}

	revoked := false

	// The entry follows the release of the reservation. Await fails the run if it never appears.
	a.server.Await(func() bool {
		var ledger struct{ Data []entry }
		a.fetch(get("/v1/vouchers/"+card+"/transactions?limit=100"), &ledger)

		revoked = slices.ContainsFunc(ledger.Data, func(e entry) bool {
			return e.Type == "POINTS_REMOVAL" && !e.Created.Before(q.until.Add(-reservationTTL))
		})

		return revoked
	})

	return revoked
}
