package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Each line of the largest order costs 100.00. One of 128 promotions lowers it to 90.00, and each of
// 29 codes takes another 1.00. A card pays 10.00, which leaves 51.00.
const (
	largestCodes    = coupon.RedeemablesMax - 1
	largestLineCash = 5100
	largestCash     = largestLineCash * coupon.OrderItemsMax
	largestCredits  = 1000 * coupon.OrderItemsMax
)

type largestOrder struct {
	storefront
	tiers, codes []string
}

func newLargestOrder(t *testing.T) largestOrder {
	o := largestOrder{storefront: newStorefront(t)}

	for i := range coupon.PromotionsMax {
		var products string
		for line := i; line < coupon.OrderItemsMax; line += coupon.PromotionsMax {
			products += fmt.Sprint(" p", line)
		}

		campaign := o.Campaign(fmt.Sprintf(`{"name":"sale-%d","campaign_type":"PROMOTION","automatic":true,%s,
			"promotion":{"tiers":[{"name":"tier","action":{"discount":%s}}]}}`, i, campaignLimit("discount_amount", 4000), salePriceOn(9000, products)))

		tiers, err := o.Campaigns.CampaignTiers(o.Context(), o.Call, campaign.ID)
		o.OK(err)
		o.tiers = append(o.tiers, tiers.Data[0].ID)
	}

	for range largestCodes {
		o.codes = append(o.codes, o.offer(amountOffOrder(100*coupon.OrderItemsMax)))
	}
	o.Create("CARD", fmt.Sprintf(`{"gift":{"amount":%d}}`, largestCredits))

	return o
}

// cart returns the order with its first n lines.
func (largestOrder) cart(n int) string {
	var lines strings.Builder
	for line := range n {
		fmt.Fprintf(&lines, "1*p%d@10000 ", line)
	}

	return orderOf("o", lines.String())
}

// reported returns the redeemables of an offline sale of the first n lines.
func (o largestOrder) reported(n int) string {
	var all []wire.Redeemable

	for i, tier := range o.tiers {
		given := new(wire.Given)
		for line := i; line < n; line += coupon.PromotionsMax {
			given.Amount += 1000
			given.Lines = append(given.Lines, wire.GivenLine{Line: int64(line), Amount: 1000})
		}
		all = append(all, wire.Redeemable{Object: wire.ObjectPromotionTier, ID: tier, Given: given})
	}

	for _, code := range o.codes {
		all = append(all, wire.Redeemable{Object: wire.ObjectVoucher, ID: code, Given: &wire.Given{Amount: int64(100 * n)}})
	}
	all = append(all, wire.Redeemable{Object: wire.ObjectVoucher, ID: "CARD", Gift: wire.GiftUse{Credits: wire.Some(int64(1000 * n))}})

	return `"redeemables":` + jsonOf(o, all)
}

func (o largestOrder) wantCompact(name string, response any) {
	o.Helper()

	if size := len(jsonOf(o, response)); size > 1<<20 {
		o.Errorf("%s has %d bytes, want at most 1 MiB", name, size)
	}
}

func (o largestOrder) wantStoredAmounts() {
	o.Helper()

	if got := o.order("o"); got.TotalAmount != largestCash || got.Items[0].AppliedPaymentAmount.Value != 1000 {
		o.Errorf("total = %d, card's share of a line = %d, want %d, 1000", got.TotalAmount, got.Items[0].AppliedPaymentAmount.Value, largestCash)
	}
}

func TestLargestOrderLifecycle(t *testing.T) {
	o := newLargestOrder(t)
	request := []string{selectingForAnn, o.cart(500), withCodes(append(o.codes, "CARD")...), `"session":{"type":"LOCK","key":"s","paying":true}`}

	o.price(largestCash, request...)
	o.restartFromSnapshot()
	o.wantReserved(largestCredits, largestCredits)

	sale := o.sell(largestCash, request...)
	o.wantCompact("redemption", sale)
	o.wantStoredAmounts()
	o.wantHistory(1, 500*10000, coupon.OrderRedemptionsMax)

	page, err := o.Reports.Redemptions(o.Context(), o.Call, queries.RedemptionQuery{Page: queries.Page{Limit: coupon.ListLimitMax}})
	o.OK(err)
	o.wantCompact("list", page)

	if got := page.Data[0].Redemption.Order; got.TotalAmount != largestCash || got.AppliedPaymentAmount.Value != largestCredits {
		t.Errorf("listed card paid %d and left %d, want %d, %d", got.AppliedPaymentAmount.Value, got.TotalAmount, largestCredits, largestCash)
	}

	// With 400 lines, the codes take 36.25 from each and the card pays 12.50, which leaves 41.25.
	o.ArchiveEarly()
	o.due("-900000 0", "o", o.cart(400))
	o.wantHistory(1, 400*10000, coupon.OrderRedemptionsMax)
	o.PutOrder(`{"source_id":"o","status":"PAID"}`)

	o.ArchiveEarly()
	o.takeBack(4125, sale, "p127", wire.PolicyKeep)
	o.wantUsed("sale-127", 2000)
	o.Ledger("CARD", 1250)

	rollback, err := o.Orders.Rollbacks(o.Context(), o.Call, sale.Parent.ID, new(wire.RollbackRequest))
	o.OK(err)
	o.wantCompact("rollback", rollback)
	o.wantUsed("sale-127", 0)
	o.Ledger("CARD", largestCredits)
}

func TestLargestOrderInSeveralRequests(t *testing.T) {
	o := newLargestOrder(t)
	cart := o.cart(500)

	o.sell(500*9000, selectingForAnn, cart)
	o.sell(largestCash+largestCredits, cart, withCodes(o.codes...))
	card := o.sell(largestCash, cart, withCodes("CARD"))
	o.wantStoredAmounts()

	// The codes keep their amounts, so the line's whole sale price is refunded.
	refund, err := o.Orders.Return(o.Context(), o.Call, card.Redemptions[0].ID,
		&wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "p127"}}, Policy: wire.PolicyRecompute})
	o.OK(err)

	if got := refund.Amount + o.Voucher("CARD").Gift.Balance.Value; got != 9000 {
		t.Errorf("refund in cash and credits = %d, want 9000", got)
	}
	o.wantUsed("sale-127", 2000)
}

func TestLargestOfflineSale(t *testing.T) {
	o := newLargestOrder(t)

	sale := o.sells("", o.cart(500), o.reported(500))
	o.wantCompact("sale", sale)
	o.wantStoredAmounts()

	for _, lines := range []int{499, 498} {
		o.due("-5100 -1000", "o", isSold, o.cart(lines), o.reported(lines))
	}
	o.areBeyond(o.beyondLimit(""), "")
	o.takeBack(largestLineCash, sale, "p0", wire.PolicyKeep)

	changes, err := o.Orders.OrderChanges(o.Context(), o.Call, "o")
	o.OK(err)
	if len(changes.Data) != 3 {
		t.Errorf("changes and returns = %d, want 3", len(changes.Data))
	}
}
