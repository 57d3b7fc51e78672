package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/promo"
)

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
