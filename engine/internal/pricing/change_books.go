package pricing

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// redemptionGrant is what one redemption gives an order.
type redemptionGrant struct {
	owed.Grant
	rec *journal.Record
}

// grantsOf returns the discounts of the order, now or before one of its changes.
func (c *Change) grantsOf(held *HeldOrder) (grants []redemptionGrant) {
	shares := held.Ledger.Shares()
	if c.Written != nil { // like a return, it evaluates no multibuy again
		shares = held.Ledger.RefundShares(1)
	}

	for _, request := range c.History {
		for i := range request.Children {
			rec := &request.Children[i]
			if share, isActive := shares[rec.ID]; isActive && rec.Flags&journal.RecordIsGift == 0 {
				grants = append(grants, redemptionGrant{held.grantOf(share), rec})
			}
		}
	}

	return grants
}

func (h *HeldOrder) grantOf(share ledger.Share) owed.Grant {
	grant := owed.Grant{Lines: append(slices.Concat(share.Lines, share.ChargedGifts), share.Unitemized)}

	for _, gift := range share.FreeGifts {
		if line := slices.Index(h.Lines, gift.Line); gift.Placement == ledger.Listed && line >= 0 {
			grant.Lines[line] += gift.FreeCost()

			continue
		}

		item := orderlines.ToItem(gift.Item)
		grant.Gifts = append(grant.Gifts, owed.Gift{
			ProductID: item.ProductID, SKUID: item.SKUID, SourceID: item.SourceID, Count: gift.Free(), Cost: gift.FreeCost(),
		})
	}

	if len(h.Ledger.Items) == 0 {
		grant.Lines = []int64{owed.Sum(grant.Lines)}
	}

	return grant
}

// goodsSince pairs the held units with those of the evaluated order. Another size at the same price is
// the same unit. The last line is the unitemized amount.
func goodsSince(cart *Cart, held *HeldOrder) owed.Goods {
	return goodsFrom(cart, held.items, held.Order())
}

// goodsFrom is goodsSince for the items of any order.
func goodsFrom(cart *Cart, before []discount.Item, heldOrder *wire.Order) owed.Goods {
	after := cart.Order.Items
	goods := owed.Goods{Before: articleLines(before, heldOrder.Items), After: articleLines(after, cart.Completed.Items)}

	samePrice := func(from, to int) bool { return hasUnitPriceOf(&after[to], &before[from]) }
	sameArticle := func(from, to int) bool { return before[from].IsSame(&after[to]) && samePrice(from, to) }
	sameLine := func(from, to int) bool {
		return sameArticle(from, to) && bytes.Equal(heldOrder.Items[from].Metadata, cart.Completed.Items[to].Metadata)
	}

	goods.PairInPlace(sameLine)
	goods.Pair(sameLine)
	goods.Pair(sameArticle)
	goods.Pair(func(from, to int) bool { return isVariantOf(&after[to], &before[from]) && samePrice(from, to) })

	goods.Moves = append(goods.Moves, owed.Move{From: len(before), To: len(after), Count: 1})
	goods.Before = append(goods.Before, unitemizedLine(before, heldOrder.Amount.Value))
	goods.After = append(goods.After, unitemizedLine(after, cart.Order.Amount))

	return goods
}

// articleLines is linesOf with the article of each line. requested are the same items in request form.
func articleLines(items []discount.Item, requested []wire.OrderItem) []owed.Line {
	lines, index := linesOf(items), discount.IndexLines(items)

	isEqual := func(a, b int) bool {
		haveUnits := items[a].Quantity > 0 && items[b].Quantity > 0 && items[a].Measure == 0

		return haveUnits && items[a].IsAtPriceOf(&items[b]) && bytes.Equal(requested[a].Metadata, requested[b].Metadata)
	}

	for i := range lines {
		for other := range index.Same(&items[i]) {
			if other == i || isEqual(other, i) {
				lines[i].Article = other
				break
			}
		}
	}

	return lines
}

// hasUnitPriceOf allows for rounding, if the amount of a held line is no multiple of its quantity. A measured line
// stays the same unit when it is weighed again.
func hasUnitPriceOf(line, held *discount.Item) bool {
	if line.IsAtPriceOf(held) {
		return true
	}

	if line.Measure != 0 || held.Measure != 0 {
		return line.IsRemeasured(held)
	}

	floor, remainder, ok := money.MulDiv(ledger.CostOf(held), line.Quantity, held.Quantity)
	cost := ledger.CostOf(line)

	return ok && remainder != 0 && (cost == floor || cost == floor+1)
}

// unitemizedLine returns the line of the unitemized amount. It is merchandise if no item has a price.
func unitemizedLine(items []discount.Item, amount int64) owed.Line {
	if slices.ContainsFunc(items, func(it discount.Item) bool { return ledger.CostOf(&it) > 0 }) {
		amount = 0
	}

	return owed.Line{Count: 1, Value: amount, Article: len(items)}
}

// compareWithBooks returns the state of the order from which the change is priced, and the change without
// its offers. An order that returns to an earlier state gets that state's price.
func compareWithBooks(cart *Cart) (*HeldOrder, owed.Change) {
	rep := cart.in.Change

	current := changeSince(cart, rep.Held)
	if rep.Held.IsRewritten {
		current.Scope = owed.Mixed
	}

	if rep.Written != nil {
		current.Scope = owed.Unchanged
	}

	if current.Scope == owed.Unchanged || rep.Held.IsRewritten {
		return rep.Held, current
	}

	for _, earlier := range rep.Earlier {
		change := changeSince(cart, earlier)
		if change.Scope != owed.Unchanged {
			continue
		}

		// Removing goods never raises the discount, which the equivalent return could not do. Adding goods
		// never lowers it, since they could be an order of their own.
		growth := rep.discountOf(earlier) - rep.discountOf(rep.Held)
		isContrary := current.Scope == owed.Reduced && growth > 0 || current.Scope == owed.Extended && growth < 0

		if !isContrary {
			return earlier, change
		}
	}

	return rep.Held, current
}

// discountOf returns the discounts on the purchased goods.
func (c *Change) discountOf(held *HeldOrder) (total int64) {
	for _, grant := range c.grantsOf(held) {
		total += owed.Sum(grant.Lines)
	}

	return total
}

func changeSince(cart *Cart, held *HeldOrder) owed.Change {
	change := owed.Change{Goods: goodsSince(cart, held), Coin: cart.Order.Coin, Scope: owed.Mixed}
	increase := cart.Order.Amount - held.Order().Amount.Value

	addsGoods := increase > 0 || owed.Sum(change.Added()) > 0
	removesGoods := increase < 0 || owed.Sum(change.Removed()) > 0
	sameMetadata := cmp.Or(string(held.Head.Metadata), "{}") == cmp.Or(string(cart.Completed.Metadata), "{}")

	switch {
	case addsGoods && removesGoods, !sameMetadata, !hasCodesOf(cart, held):
	case addsGoods:
		change.Scope = owed.Extended
	case removesGoods:
		change.Scope = owed.Reduced
	default:
		change.Scope = owed.Unchanged
	}

	return change
}

// hasCodesOf reports whether the request neither adds nor removes a discount code.
func hasCodesOf(cart *Cart, held *HeldOrder) bool {
	grants := cart.in.Change.grantsOf(held)
	isOf := func(code *Offer, grant redemptionGrant) bool {
		return code.Held != nil && code.Held.Covers(grant.rec)
	}

	isNew := func(code *Offer) bool {
		isDiscountCode := !code.IsAutomatic() && code.PaymentRank() == 0

		return isDiscountCode && !slices.ContainsFunc(grants, func(grant redemptionGrant) bool { return isOf(code, grant) })
	}
	isRemoved := func(grant redemptionGrant) bool {
		return !slices.ContainsFunc(cart.in.Offers, func(code *Offer) bool { return isOf(code, grant) })
	}

	return !slices.ContainsFunc(cart.in.Offers, isNew) && !slices.ContainsFunc(grants, isRemoved)
}
