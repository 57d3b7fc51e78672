package orderchange

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/orders/settlement"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// loadPayment determines what the customer has paid. unrecorded is the shortfall of an imported order.
func (ch *change) loadPayment(order *ledger.Ledger, unrecorded int64) (err error) {
	ch.cash, err = ch.orderState.CashOf(ch.Project.Ordinal, ch.Order.Name, order, ch.Requests, unrecorded)

	return err
}

// due compares the priced order with what was paid for it.
func (ch *change) due(priced *redemption.Repricing) orderstate.AmountsDue {
	order, kept := ch.beforeAndAfter(priced.Result())
	if ch.write != nil {
		kept.Spent = ch.write.spent
	}

	moved := settlement.Settle(order, kept)

	due := orderstate.AmountsDue{Difference: -moved.Cash, Credits: -moved.To(settlement.GiftCard, order), Back: ch.cash.RolledBack, Spent: moved.Spent}

	capturable := min(ch.cash.Uncaptured, ch.cash.Reserved) - max(due.Credits, 0)
	due.Uncaptured = max(min(due.Difference, capturable), 0)
	due.Difference -= due.Uncaptured

	if ch.cash.IsPaid {
		due.Refund = wire.Some(max(-due.Difference, 0))
	}

	return due
}

// beforeAndAfter returns the order as it was paid, and its new price. A change ends every redemption and
// redeems anew, so the new price has uses of its own.
func (ch *change) beforeAndAfter(priced *pricing.Result) (settlement.Order, settlement.Kept) {
	order := settlement.Order{Cash: ch.cash.Amount}
	kept := settlement.Kept{Cash: totalOf(priced), Uses: make([]int64, len(ch.Offers)), MayCharge: true}

	for i := range ch.Offers {
		held := &ch.Offers[i]
		order.Uses = append(order.Uses, settlement.Use{Payer: orderstate.PayerOf(&held.Record), Held: held.Remaining})
	}

	for _, applied := range priced.Applied {
		payer, amount := settlement.Budget, applied.Use.Applied

		if applied.PaysWithPoints() {
			payer = settlement.Points
		} else if applied.Use.Gift > 0 {
			payer, amount = settlement.GiftCard, applied.Use.Gift
		}

		order.Uses, kept.Uses = append(order.Uses, settlement.Use{Payer: payer}), append(kept.Uses, amount)
	}

	return order, kept
}

// details returns the reason, the payment and the amounts due, as fields of the change's record.
func (ch *change) details(priced *redemption.Repricing, due orderstate.AmountsDue) []byte {
	details := journal.AppendDetail(nil, journal.TagReason, []byte(ch.Request.Reason))

	if ch.cash.Reserved > 0 {
		details = journal.AppendDetail(details, journal.TagUncaptured, binary.AppendUvarint(nil, uint64(due.Uncaptured)))
	}

	details = orderstate.PaymentAfterChange(priced.Result().Cart.Stack.Result(), due.Uncaptured).Append(details)

	if refund, isStated := due.Refund.Get(); isStated {
		details = journal.AppendRefund(details, ch.Order.Name, refund)
	}

	return orderstate.AppendUnlistedGifts(due.Append(details), ch.unlisted)
}
