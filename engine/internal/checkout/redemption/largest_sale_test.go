package redemption_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/wire"
)

// priceList adds sales in which line i of the largest order costs 95.00 - i cents.
func (s storefront) priceList(lines int, fields ...string) {
	const tiersPerSale = 50

	for line := range lines {
		sale, discount := fmt.Sprint("list-", line/tiersPerSale), salePriceOn(9500-line, fmt.Sprint("p", line))

		if line%tiersPerSale == 0 {
			s.promotion(sale, discount, append(fields, onSale)...)
		} else {
			s.addTier(sale, fmt.Sprint("row-", line), discount)
		}
	}
}

// asReported lists an order's offers in reverse, with one redeemable each, as the libraries send them.
func asReported(order *wire.OrderCalculated, codes []wire.Redeemable) []wire.Redeemable {
	given := map[string]*wire.Given{}
	all := codes

	for line := len(order.Items) - 1; line >= 0; line-- {
		for _, share := range order.Items[line].Adjustments {
			if given[share.Offer] == nil {
				given[share.Offer] = new(wire.Given)
				all = append(all, wire.Redeemable{Object: wire.ObjectPromotionTier, ID: share.Offer, Given: given[share.Offer]})
			}

			tier := given[share.Offer]
			tier.Amount += share.Amount
			tier.Lines = append(tier.Lines, wire.GivenLine{Line: int64(line), Amount: share.Amount})
		}
	}

	return all
}

// largestSale is the largest order with a sale price of its own on every line. Its promotions still
// lower each to 90.00.
type largestSale struct {
	largestOrder
	request []string
}

func TestLargestSale(t *testing.T) {
	t.Parallel()

	o := largestSale{largestOrder: newLargestOrder(t)}
	o.request = []string{selectingForAnn, o.cart(500), withCodes(append(o.codes, "CARD")...), payingSession}

	o.priceList(coupon.OrderItemsMax, campaignLimit("redemptions", 1))

	o.redeemAndUndo()
	o.reportAndUndo()
}

func (o largestSale) redeemAndUndo() {
	o.price(largestCash, o.request...)
	o.restartFromSnapshot()

	sale := o.sell(largestCash, o.request...)
	o.wantStoredAmounts()
	o.wantHistory(1, 500*10000, ordersize.RedemptionsMax)

	// The codes and the card keep their amounts.
	o.ArchiveEarly()
	o.due("-9000 0", "o", o.cart(499))
	o.wantUsed("list-9", 1)

	// The removed line's sale price makes room for another.
	o.promotion("extra", salePriceOn(5000, "extra"), onSale)
	o.due("5000 0", "o", automatically, strings.Replace(o.cart(500), "p499", "extra", 1))

	o.reopen()
	refund, err := o.Orders.Return(o.Context(), o.Call, sale.Parent.ID,
		&wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "p300"}}, Policy: wire.PolicyRecompute})
	o.OK(err)

	if got := refund.Amount + o.Voucher("CARD").Gift.Balance.Value; got != 9000 {
		o.Errorf("refund in cash and credits = %d, want 9000", got)
	}

	o.ArchiveEarly()
	o.rollBack(sale)
	o.wantUsed("list-9", 0)
	o.Ledger("CARD", largestCredits)
}

// report returns the redeemables of an offline sale of the first lines of a quote.
func (o largestSale) report(quote wire.OrderCalculated, lines int) []wire.Redeemable {
	given := &wire.Given{Amount: int64(100 * lines), Items: slices.Repeat([]int64{100}, lines)}

	codes := []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "CARD", Gift: wire.GiftUse{Credits: wire.Some(int64(1000 * lines))}}}
	for _, code := range o.codes {
		codes = append(codes, wire.Redeemable{Object: wire.ObjectVoucher, ID: code, Given: given})
	}

	quote.Items = quote.Items[:lines]

	return asReported(&quote, codes)
}

func (o largestSale) reportAndUndo() {
	cart := func(lines int) string { return strings.Replace(o.cart(lines), `"o"`, `"reported"`, 1) }
	quote := o.price(largestCash, selectingForAnn, cart(500), withCodes(append(o.codes, "CARD")...), payingSession).Order

	named := o.report(*quote, 500)
	sale := o.sells("", selectingForAnn, cart(500), payingSession, `"redeemables":`+jsonOf(o, named))

	for i := coupon.RedeemablesMax; i < ordersize.RedemptionsMax; i++ {
		if tier := sale.Redemptions[i].PromotionTier; tier == nil || tier.ID != named[i].ID {
			o.Fatalf("redemption %d is not of %s", i, named[i].ID)
		}
	}

	o.due("-5100 -1000", "reported", isSold, cart(499), `"redeemables":`+jsonOf(o, o.report(*quote, 499)))
	o.areBeyond(o.beyondLimit(""), "")
	o.takeBack(largestLineCash, sale, "p300", wire.PolicyKeep)
	o.wantUsed("list-9", 1)

	// The sales are used up, so another report is over their limits.
	late, err := o.redeemAll(isSold, strings.Replace(cart(500), "reported", "late", 1), `"redeemables":`+jsonOf(o, named))
	o.OK(err)

	if len(late.BeyondLimit) < coupon.OrderItemsMax {
		o.Errorf("%d offers are over their limit, want every sale price", len(late.BeyondLimit))
	}

	o.rollBack(sale)
	o.wantUsed("list-9", 0)
}

func TestExchangeOfEveryLineGetsSalePrices(t *testing.T) {
	t.Parallel()

	const lines = ordersize.TiersMax/2 + 1
	const atSalePrices = 9500*lines - lines*(lines-1)/2

	cart := func(first int) string {
		items := make([]string, lines)
		for i := range items {
			items[i] = fmt.Sprintf(`{"source_id":"p%d","quantity":1,"price":10000}`, first+i)
		}

		return `"order":{"source_id":"o","items":[` + strings.Join(items, ",") + `]}`
	}

	s := newStorefront(t)
	s.priceList(2 * lines)

	s.sell(atSalePrices, automatically, cart(0))
	s.due(fmt.Sprint(-lines*lines, " 0"), "o", automatically, cart(lines))
	s.due(fmt.Sprint(lines*lines, " 0"), "o", automatically, cart(0))
}
