package orderchange

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/shard"
)

// payment is what the customer has paid for an order, other than by card.
type payment struct {
	cash       int64
	rolledBack int64 // since payment
	uncaptured int64 // reserved on gift cards but not charged; not part of cash
	reserved   int64 // held by open multi-capture reservations
	isRecorded bool  // see orderstate.Service.RecordsPayments
}

// loadPayment determines what the customer has paid. unrecorded is the shortfall of an imported order.
func (ch *change) loadPayment(order *ledger.Ledger, unrecorded int64) error {
	ch.paid.isRecorded = ch.orderState.RecordsPayments()
	ch.paid.reserved = ch.orderState.Reserved(ch.Project.Ordinal, ch.Order.Name)

	stored, err := ch.orderState.PaymentOf(ch.Project.Ordinal, ch.Order.Name, ch.Requests, nil)
	if err != nil {
		return err
	}

	if ch.paid.rolledBack, err = stored.Follow(order, ch.Requests, unrecorded); err != nil {
		return err
	}

	stored.Reserve(ch.paid.reserved)
	ch.paid.cash, ch.paid.uncaptured = max(stored.Cash()-order.Totals().OverLimit, 0), stored.Uncaptured

	return nil
}

// due compares the priced order with what was paid for it.
func (ch *change) due(priced *redemption.Repricing) orderstate.AmountsDue {
	due := orderstate.AmountsDue{
		Difference: totalOf(priced.Result()) - ch.paid.cash,
		Credits:    creditsOf(priced.Result()) - ch.cardsPaid,
		Back:       ch.paid.rolledBack,
	}

	if ch.write != nil {
		due.Spent = ch.write.spent
	}

	capturable := min(ch.paid.uncaptured, ch.paid.reserved) - max(due.Credits, 0)
	due.Uncaptured = max(min(due.Difference, capturable), 0)
	due.Difference -= due.Uncaptured

	return due
}

// details returns the reason, the payment and the amounts due, as fields of the change's record.
func (ch *change) details(priced *redemption.Repricing, due orderstate.AmountsDue) []byte {
	details := shard.AppendDetail(nil, shard.TagReason, []byte(ch.Request.Reason))

	if ch.paid.reserved > 0 {
		details = shard.AppendDetail(details, shard.TagUncaptured, binary.AppendUvarint(nil, uint64(due.Uncaptured)))
	}

	if ch.paid.isRecorded {
		details = orderstate.PaymentAfterChange(priced.Result().Cart.Stack.Result(), due.Uncaptured).Append(details)
	}

	return orderstate.AppendUnlistedGifts(due.Append(details), ch.unlisted)
}
