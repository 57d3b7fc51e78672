package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A request on an order whose promotions are selected must describe the goods that they were selected
// for. Validations and redemptions follow the same rule, so that a valid cart can be redeemed.

// findRepeated sets the receipt if the request repeats an earlier one on the order. A capture is never
// taken for a repetition, since two parcels can cost the same.
func (ld *loader) findRepeated(order *orderstate.ShopOrder) error {
	if ld.quote || ld.isCapture() {
		return nil
	}

	for i := len(order.Redemptions) - 1; i >= 0; i-- {
		rec := &order.Redemptions[i].Rec
		if rec.Kind != journal.KindOrder || rec.Fingerprint != ld.id.Fingerprint && !ld.echoes(rec) {
			continue
		}

		current, err := orderstate.CurrentSale(ld.Group, rec.ID)
		if err != nil {
			return domain.HistoryError(ld.Call, err)
		}

		active, err := allActive(ld.Group, current)
		if err != nil {
			return domain.HistoryError(ld.Call, err)
		}

		goods, err := ld.compareWith(rec)
		if err != nil {
			return err
		}

		if active && goods == sameGoods {
			return ld.repeat(rec)
		}
	}

	return nil
}

// continueSale handles a request that is no exact repetition. It sets the receipt if the request names
// nothing new. With a new code, the order may also have grown.
func (ld *loader) continueSale(order *orderstate.ShopOrder, selection *journal.Record, onOrder *redeemedOffers) error {
	ld.paid.intended = ledger.AsOrdered(ld.effectiveOrder())

	goods, err := ld.compareWithSale(order, selection)
	if err != nil {
		return err
	}

	addsCodes := len(ld.named()) > 0
	if goods == otherGoods || goods == moreGoods && !addsCodes {
		return ld.errKeyConflict(selection, "")
	}

	if err := ld.checkPayments(onOrder); err != nil || addsCodes || ld.quote {
		return err
	}

	// The response that added the last of the named codes has the total that the shop expects.
	repeated := selection

	for i := range order.Redemptions {
		if rec := &order.Redemptions[i].Rec; rec.ID == onOrder.latest && rec.Seq > selection.Seq {
			repeated = rec
		}
	}

	return ld.repeat(repeated)
}

// repeat makes rec the request's receipt, unless it is for another customer.
func (ld *loader) repeat(rec *journal.Record) error {
	if !ld.sameCustomer(rec) {
		return ld.errKeyConflict(rec, "")
	}

	ld.receipt, ld.automatic.replays = rec, true

	return nil
}

// cartMatch relates the request's cart to a redeemed one. A greater value is a greater difference.
type cartMatch int

const (
	sameGoods  cartMatch = iota
	moreGoods            // the cart has all of the redeemed goods, and others
	otherGoods           // it lacks some
)

// compareWithSale compares the request's goods and amount with the order, as selected or as it is now.
func (ld *loader) compareWithSale(order *orderstate.ShopOrder, selection *journal.Record) (cartMatch, error) {
	if !ld.isInOrderCurrency(selection) {
		return otherGoods, nil
	}

	cart := ld.unpriced() // completes the prices from the catalog
	defer cart.Release()

	amount := ledger.OrderAmount(cart.Cart.Completed)

	goods, err := ld.compareWith(selection)
	if err != nil || goods == sameGoods && amount == selection.Order {
		return goods, err
	}

	bought, err := order.Purchase()
	if err != nil {
		return otherGoods, domain.HistoryError(ld.Call, err)
	}

	goods = compareGoods(ld.req.Order.Items, bought.Order.Items)

	switch current := bought.Order.Amount.Value; {
	case amount < current:
		return otherGoods, nil
	case amount > current:
		return max(goods, moreGoods), nil
	}

	return goods, nil
}

// compareWith compares the request's goods with those of a parent redemption.
func (ld *loader) compareWith(parent *journal.Record) (cartMatch, error) {
	redeemed, err := render.StoredItems(parent)
	if err != nil {
		return otherGoods, domain.HistoryError(ld.Call, err)
	}

	mark, err := orderstate.ReadQuoteMark(parent)
	if err != nil {
		return otherGoods, domain.HistoryError(ld.Call, err)
	}

	return compareGoods(ld.req.Order.Items, ledger.WithoutAdded(mark.MarkGifts(redeemed))), nil
}

// checkSameGoods rejects the reuse of a key for other goods, which its fingerprint does not cover.
func (ld *loader) checkSameGoods(receipt *journal.Record) error {
	goods, err := ld.compareWith(receipt)
	if err != nil || goods == sameGoods {
		return err
	}

	return ld.errKeyConflict(receipt, "")
}

// compareGoods compares the purchased units of each product, however they are split into lines. It
// ignores the catalog, so a retry matches its own record at any time. Without lines that name their
// products, there is no known difference.
func compareGoods(requested, redeemed []wire.OrderItem) cartMatch {
	var cart, sale, mayBeFree []discount.Item

	for _, line := range ledger.WithoutAdded(requested) {
		cart = append(cart, orderlines.ToItem(&line))

		if pricing.OnlyPriced(&line) && pricing.HasQuantities(requested) {
			mayBeFree = append(mayBeFree, orderlines.ToItem(&line))
		}
	}

	for i := range redeemed {
		sale = append(sale, orderlines.ToItem(&redeemed[i]))
	}

	products := slices.Concat(cart, sale)
	isUnnamed := func(it discount.Item) bool { return cmp.Or(it.SourceID, it.ProductID, it.SKUID) == "" }

	if len(cart) == 0 || len(sale) == 0 || slices.ContainsFunc(products, isUnnamed) {
		return sameGoods
	}

	match := sameGoods

	for i := range products {
		switch added := pricing.UnitsOf(&products[i], cart) - pricing.UnitsOf(&products[i], sale); {
		case added < 0:
			return otherGoods
		case added > pricing.UnitsOf(&products[i], mayBeFree):
			match = moreGoods
		}
	}

	return match
}
