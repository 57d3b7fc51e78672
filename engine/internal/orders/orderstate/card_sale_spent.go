package orderstate

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/orders/settlement"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A refund excludes what has been spent from the sold gift cards that it takes back (docs/adr/0099). That
// amount is read before the refund is committed, and the cards are cancelled afterwards. The response also
// excludes what was spent in between.

// Refund is the cash that goes back to a customer.
type Refund struct {
	Cash  wire.Opt[int64] // unset if Scrip knows of no payment
	Spent int64           // from sold gift cards, and therefore not part of Cash
}

// Append adds the refund, if it is set, to the details of a record of the named order.
func (r Refund) Append(details, order []byte) []byte {
	if !r.Cash.Set {
		return details
	}

	return journal.AppendSpent(journal.AppendRefund(details, order, r.Cash.Value), r.Spent)
}

// Excluding returns the refund for cards from which a total amount has been spent. It never grows.
func (r Refund) Excluding(spent int64) Refund {
	moved := settlement.Settle(settlement.Order{Cash: r.Cash.Value}, settlement.Kept{Spent: max(spent-r.Spent, 0)})
	r.Cash.Value, r.Spent = moved.Cash, r.Spent+moved.Spent

	return r
}

// SpentAmount returns spent_card_amount, which is absent if zero.
func SpentAmount(spent int64) wire.Opt[int64] { return wire.Opt[int64]{Value: spent, Set: spent > 0} }

// RequireSpent must precede a record that states a spent amount.
func (svc *Service) RequireSpent(ctx context.Context, c *core.Call, spent int64) error {
	if spent == 0 {
		return nil
	}

	return svc.RequireUndoneSales(ctx, c)
}

// RequireUndoneSales must precede a record with journal.TagSpent, journal.TagUndone or journal.TagKeepsCodes.
func (svc *Service) RequireUndoneSales(ctx context.Context, c *core.Call) error {
	if core.CallerState(&c.Caller).DryRun {
		return svc.core.CheckCommand(c, feature.UndoneSales.Format())
	}

	if err := svc.core.Require(ctx, feature.UndoneSales); err != nil {
		return core.Replication(c, err)
	}

	return nil
}

// refundOfAll returns the refund for a whole order, for which the shop holds some cash.
func (svc *Service) refundOfAll(o *ShopOrder, cash int64) (Refund, error) {
	refund := Refund{Cash: wire.Some(cash)}

	n, err := svc.AfterReturns(o)
	if n == nil {
		return refund, err
	}

	spent, err := svc.Cards.SpentOfCards(o, n.Cards, n.Held())

	return refund.Excluding(spent), err
}

// CancelRefundedCards cancels the gift cards of an order that a record has refunded as a whole. It returns
// that record's final refund.
func (svc *Service) CancelRefundedCards(ctx context.Context, c *core.Call, o *ShopOrder, rec *journal.Record) (Refund, error) {
	refund := Refund{Cash: RefundOf(rec), Spent: rec.Spent()}

	n, err := svc.AfterReturns(o)
	if n == nil {
		return refund, ErrCardsPending(c, err)
	}

	cards, err := svc.CardsOf(o)
	if err != nil {
		return refund, ErrCardsPending(c, err)
	}

	// A retry may find the order paid again.
	ended := slices.DeleteFunc(n.Held(), func(k int) bool { return !cards[k].Ended })
	spent, err := svc.CancelCards(ctx, o, ended)

	return refund.Excluding(spent), ErrCardsPending(c, err)
}
