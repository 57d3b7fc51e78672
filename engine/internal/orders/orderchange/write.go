package orderchange

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// orderWrite is the new version of the order's own record.
type orderWrite struct {
	request *orderstate.OrderWrite
	sale    *shard.Sale
	slot    uint16

	endsCards    bool  // it leaves a sold gift card cancelled
	removedCards []int // indexes of the cards whose lines it removes
	spent        int64 // from those cards
}

// composeWrite builds the updated order record. If no redemptions remain, it is the order's only record.
func (ch *change) composeWrite() error {
	order := wire.Order{Status: ch.writtenStatus, Items: ch.target.Items, Amount: ch.target.Amount, Metadata: ch.target.Metadata}
	request := &orderstate.OrderWrite{Ref: string(ch.Order.Name), Req: &wire.OrderPut{Order: order}, ID: ch.id, RedeemsAgain: true}
	request.ListsItems = ch.Request.Order != nil && len(ch.Request.Order.Items) > 0

	sale, err := ch.orderState.ComposeSale(ch.call, ch.Project, request, ch.Order)
	if err != nil {
		return err
	}

	sale.Details = ch.Order.WithImportMark(journal.AppendChanged(sale.Details))
	ch.write = &orderWrite{request: request, sale: sale, slot: ch.orderState.SlotOfOrder(ch.Project, request, ch.Order)}

	return domain.WireError(ch.call, ch.readSpent())
}

// readSpent reads how much was spent from the gift cards that the change removes.
func (ch *change) readSpent() error {
	before, err := ch.orderState.AfterReturns(ch.Order)
	if before == nil {
		return err
	}

	write := ch.write

	after, err := (&journal.Record{Kind: journal.KindSale, Details: write.sale.Details}).Cards()
	if err != nil {
		return err
	}

	write.endsCards = slices.ContainsFunc(after, func(card journal.SoldCard) bool { return card.Ended })
	write.removedCards = slices.DeleteFunc(before.Held(), func(k int) bool { return after[k].Line != journal.NoLine })
	write.spent, err = ch.orderState.Cards.SpentOfCards(ch.Order, before.Cards, write.removedCards)

	return err
}

// cancelCards cancels those cards after the commit of rec. More may have been spent since readSpent.
func (ch *change) cancelCards(ctx context.Context, rec *journal.Record, out *wire.RedeemResponse) error {
	if ch.write == nil || !ch.write.endsCards {
		return nil
	}

	spent, err := ch.orderState.CancelCards(ctx, ch.Order, ch.write.removedCards)
	if err != nil {
		return orderstate.ErrCardsPending(ch.call, err)
	}

	due, _ := orderstate.DuesOf(rec)
	due.Including(spent).Fill(out)

	return nil
}
