package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// readSpent reads how much was spent from the gift cards that a change removes.
func (rep *replacement) readSpent(e *Service, c *core.Call) error {
	was, err := e.orderState.CardsOf(rep.order)
	if len(was) == 0 || err != nil {
		return domain.WireError(c, err)
	}
	now, err := (&shard.Record{Kind: shard.KindSale, Details: rep.sale.Details}).Cards()
	if err != nil {
		return core.AsWire(c, err)
	}
	for k := range was {
		if !was[k].Ended && now[k].Ended {
			rep.cancelledCards = append(rep.cancelledCards, k)
		}
	}
	rep.spent, err = e.orderState.Cards.SpentOfCards(rep.order, was, rep.cancelledCards)
	return domain.WireError(c, err)
}

// cancelCards cancels those cards after the commit. More may have been spent since readSpent.
func (rep *replacement) cancelCards(ctx context.Context, e *Service, c *core.Call, out *wire.RedeemResponse) error {
	if len(rep.cancelledCards) == 0 {
		return nil
	}
	spent, err := e.orderState.CancelCards(ctx, rep.order, rep.cancelledCards)
	if spent > 0 {
		out.SpentOfCards = wire.Some(spent)
	}
	return orderstate.ErrCardsPending(c, err)
}

func (ev *Evaluation) sellsCards() bool {
	return slices.ContainsFunc(ev.lines, func(k resolvedLine) bool { return k.IsCard() })
}

func (ev *Evaluation) forbidsCardPayment() bool {
	return ev.reconciled() == nil && (ev.sellsCards() || ev.priorOrder.sellsCards)
}

// excludingGiftCards restricts a discount to merchandise if the order sells gift cards, so that they are
// never sold below face value.
func (ev *Evaluation) excludingGiftCards(d *promo.Discount) *promo.Discount {
	if d.OfGoods || !ev.sellsCards() {
		return d
	}
	ofGoods := *d
	ofGoods.OfGoods = true
	return &ofGoods
}
