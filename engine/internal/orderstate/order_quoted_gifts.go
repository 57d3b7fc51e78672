package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A late payment stores its gifts as ordered units with a discount, but the shop writes its own cart. Without
// the gifts, that write would lower the order's amount, and so its cash, by their price.

// WithQuotedGifts adds the gifts of a late payment to a write that omits them.
func (o *ShopOrder) WithQuotedGifts(req *wire.OrderPut) (*wire.OrderPut, error) {
	isQuoted := func(on RedeemedOn) bool { return shard.HasField(on.Rec.Details, shard.TagQuoted) }

	if statesGoods := len(req.Items) > 0 || req.Amount.Set; !statesGoods || !slices.ContainsFunc(o.Redemptions, isQuoted) {
		return req, nil
	}

	l, err := o.Ledger()
	if err != nil {
		return nil, err
	}

	// A change restates the gifts.
	for i := len(l.Requests) - 1; i >= l.PlacedBy() && !l.Requests[i].Redemptions.AreReplaced() && !l.Requests[i].IsChange; i-- {
		cart, err := o.quotedCart(l, i)
		if err != nil {
			return nil, err
		}

		if cart != nil {
			completed := *req
			completed.Order = *cart.Complete(ledger.AsOrdered(&req.Order), l)

			return &completed, nil
		}
	}

	return req, nil
}

// quotedCart returns the cart of a request that is a late payment with gifts, and otherwise nil.
func (o *ShopOrder) quotedCart(l *ledger.Ledger, request int) (*ledger.QuotedCart, error) {
	mark, err := ReadQuoteMark(&o.Redemptions[request].Rec)
	if len(mark.ordered) == 0 {
		return nil, err
	}

	return ledger.NewQuotedCart(&l.Requests[request].Sale, mark.ordered), nil
}
