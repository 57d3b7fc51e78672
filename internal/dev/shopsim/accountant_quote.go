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
	until time.Time
}

// checkQuote compares a redemption with the quote that directly preceded it on the order. Once
// an order is amended, its checkout's requests are out of date and may be rejected.
func (b *orderBook) checkQuote(x *exchange, now time.Time) {
	quoted := b.quote
	b.quote = nil

	if x.Kind == kindReserve {
		if x.sent.Session.Paying && x.succeeded() && !b.amended {
			b.quote = &quote{x, now.Add(reservationTTL)}
		}

		return
	}

	isReplay := b.find(x.firstID()) != nil
	if quoted == nil || isReplay || !quoted.binds(x, now) {
		return
	}

	b.require(quotesHold, x.succeeded(), "the redemption was declined")
	b.equal(quotesHold, "total_amount", x.reply.Order.Total, quoted.reply.Order.Total)
}

func (q *quote) binds(x *exchange, now time.Time) bool {
	sameRequest := x.sent.Session == q.sent.Session && slices.Equal(x.sent.Redeemables, q.sent.Redeemables)
	if !sameRequest || !now.Before(q.until) || q.reservesPoints() {
		return false
	}

	// Free shipping is valid before the cart has shipping, but is not used up without it. The request
	// then fails with the first code's reason.
	wasQuoted := slices.ContainsFunc(q.reply.Inapplicable, func(o omission) bool { return o.key() == x.reply.Key })
	savesNothing := q.deducted() == 0 && (x.reply.Key == "no_effect" || wasQuoted)

	return !savesNothing && !slices.Contains(quoteBreakers, x.reply.Key)
}

// reservesPoints reports whether the quote can end unseen. Revoking another order's points releases
// the card's reservations in the background.
func (q *quote) reservesPoints() bool {
	omitted := slices.Concat(q.reply.Inapplicable, q.reply.Skipped)

	for _, named := range q.sent.Redeemables {
		isOmitted := slices.ContainsFunc(omitted, func(o omission) bool { return o.ID == named.ID })
		if strings.HasPrefix(named.ID, memberCardPrefix) && !isOmitted {
			return true
		}
	}

	return false
}
