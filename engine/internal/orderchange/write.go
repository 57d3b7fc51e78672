package orderchange

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// orderWrite is the new version of the order's own record.
type orderWrite struct {
	request *orderstate.OrderWrite
	sale    *shard.Sale
	slot    uint16

	cancelledCards []int // indexes of the sold gift cards that it removes
	spent          int64 // from those cards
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

	sale.Details = ch.Order.WithImportMark(shard.AppendChanged(sale.Details))
	ch.write = &orderWrite{request: request, sale: sale, slot: ch.orderState.SlotOfOrder(ch.Project, request, ch.Order)}

	return domain.WireError(ch.call, ch.readSpent())
}

// readSpent reads how much was spent from the gift cards that the change removes.
func (ch *change) readSpent() error {
	before, err := ch.orderState.CardsOf(ch.Order)
	if len(before) == 0 || err != nil {
		return err
	}

	write := ch.write

	after, err := (&shard.Record{Kind: shard.KindSale, Details: write.sale.Details}).Cards()
	if err != nil {
		return err
	}

	for k := range before {
		if !before[k].Ended && after[k].Ended {
			write.cancelledCards = append(write.cancelledCards, k)
		}
	}

	write.spent, err = ch.orderState.Cards.SpentOfCards(ch.Order, before, write.cancelledCards)

	return err
}

// cancelCards cancels those cards after the commit. More may have been spent since readSpent.
func (ch *change) cancelCards(ctx context.Context, out *wire.RedeemResponse) error {
	if ch.write == nil || len(ch.write.cancelledCards) == 0 {
		return nil
	}

	spent, err := ch.orderState.CancelCards(ctx, ch.Order, ch.write.cancelledCards)
	if spent > 0 {
		out.SpentOfCards = wire.Some(spent)
	}

	return orderstate.ErrCardsPending(ch.call, err)
}
