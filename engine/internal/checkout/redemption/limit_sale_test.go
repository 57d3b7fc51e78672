package redemption_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	shoeAndCap = "1*shoe@10000 1*cap@2000"
	oncePerDay = `"limits":[{"scope":"per_campaign","period":"day","redemptions":1}]`
)

// twoTierSale takes 30% off shoes and 50% off caps, so that shoeAndCap costs 80.00.
type twoTierSale struct {
	termsShop
	shoes, caps *wire.PromotionTier
}

func newTwoTierSale(s termsShop, field string) twoTierSale {
	shoes := s.promotion("sale", percentOffItems(30, "shoe"), onSale, field)

	return twoTierSale{s, shoes, s.addTier("sale", "caps", percentOffItems(50, "cap"))}
}

// wantNext checks the price of the customer's next order.
func (s twoTierSale) wantNext(total int64) {
	s.Helper()
	s.price(total, selectingForAnn, orderOf("next", shoeAndCap))
}

func (s twoTierSale) bothTiers() string {
	return fmt.Sprintf(`"redeemables":[{"object":"promotion_tier","id":%q},{"object":"promotion_tier","id":%q}]`, s.shoes.ID, s.caps.ID)
}

func (s twoTierSale) reportBoth(order string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.checkout(selectingForAnn, orderOf(order, shoeAndCap), soldWith(tierGiving(s.shoes, 3000, 0), tierGiving(s.caps, 0, 1000)))
	s.OK(err)
	s.areBeyond(out.BeyondLimit, "")

	return out
}

func (s termsShop) rollBackChild(sale *wire.RedeemResponse, child int) {
	s.Helper()
	s.must(s.Orders.Rollback(s.Context(), s.Call, sale.Redemptions[child].ID, new(wire.RollbackRequest)))
}

// eachSingleUse runs a test with each way to allow one redemption of a sale.
func eachSingleUse(t *testing.T, test func(s twoTierSale)) {
	for name, limit := range map[string]string{
		"campaign": campaignLimit("redemptions", 1),
		"day":      oncePerDay,
		"customer": `"limits":[{"scope":"per_customer_per_campaign","redemptions":1}]`,
		"rule":     "",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			s := newTermsShop(t)
			if limit == "" {
				limit = s.rule(`{"name":"campaign.redemptions.customers_count","conditions":{"$less_than_or_equal":[1]}}`)
			}

			test(newTwoTierSale(s, limit))
		})
	}
}

func TestSaleIsOneUseUntilItsLastRollback(t *testing.T) {
	t.Parallel()

	eachSingleUse(t, func(s twoTierSale) {
		request := []string{selectingForAnn, orderOf("o", shoeAndCap), payingSession}

		s.price(8000, request...)
		s.restartFromSnapshot()
		s.wantNext(12000)
		s.price(8000, request...)

		sale := s.sell(8000, request...)
		s.takeBack(1000, sale, "cap", wire.PolicyRecompute)
		s.rollBackChild(sale, 0)
		s.wantNext(12000)
		s.rollBackChild(sale, 1)
		s.wantNext(8000)

		report := s.reportBoth("reported")
		s.restartFromSnapshot()
		s.ArchiveEarly()
		s.rollBackChild(report, 1)
		s.wantNext(12000)
		s.rollBackChild(report, 0)

		named := []string{`"customer":{"source_id":"ann"}`, orderOf("named", shoeAndCap), s.bothTiers()}
		s.sell(8000, named...)
		s.price(8000, named...)
		s.wantNext(12000)
	})
}

func TestChangedOrderKeepsOneUseOfSale(t *testing.T) {
	t.Parallel()

	eachSingleUse(t, func(s twoTierSale) {
		s.sell(7000, selectingForAnn, orderOf("o", "1*shoe@10000"))
		s.wantDue(1000, automatically, orderOf("o", shoeAndCap))

		changed := s.wantDue(1000, orderOf("o", "1*shoe@10000 2*cap@2000"))
		s.rollBackChild(changed, 0)
		s.wantNext(12000)
		s.rollBackChild(changed, 1)
		s.wantNext(8000)
	})
}

func TestSaleCountsOrders(t *testing.T) {
	t.Parallel()

	for _, limit := range []string{campaignLimit("redemptions", 3), `"limits":[{"scope":"per_campaign","period":"day","redemptions":3}]`} {
		s := newTwoTierSale(newTermsShop(t), limit)

		s.price(8000, automatically, orderOf("reserved", shoeAndCap), payingSession)
		other := s.sell(8000, automatically, orderOf("other", shoeAndCap))
		s.reportBoth("o")
		s.wantNext(12000)

		s.wantDue(-7000, orderOf("o", "1*cap@2000"), soldWith(tierGiving(s.caps, 1000)))
		s.wantDue(7000, orderOf("o", shoeAndCap), soldWith(tierGiving(s.shoes, 3000, 0), tierGiving(s.caps, 0, 1000)))
		s.wantUsed("sale", 2)

		s.rollBack(other)
		s.wantUsed("sale", 1)
	}
}

func TestAddedTierJoinsUseOfEarlierPeriod(t *testing.T) {
	t.Parallel()

	s := newTwoTierSale(newTermsShop(t), oncePerDay)
	s.sell(7000, automatically, orderOf("o", "1*shoe@10000"))

	s.Advance(24 * time.Hour)
	s.sell(8000, automatically, orderOf("today", shoeAndCap))

	changed := s.wantDue(1000, automatically, orderOf("o", shoeAndCap))
	s.wantUsed("sale", 1)
	s.rollBack(changed)
	s.wantUsed("sale", 1)
}

func TestSaleCountsInItsReservedPeriod(t *testing.T) {
	t.Parallel()

	s := newTwoTierSale(newTermsShop(t), oncePerDay)
	request := []string{automatically, orderOf("o", shoeAndCap), payingSession}

	s.Advance(16*time.Hour - time.Minute) // to 23:59
	s.price(8000, request...)

	s.Advance(2 * time.Minute)
	s.sell(8000, automatically, orderOf("today", shoeAndCap))
	s.sell(8000, request...)
	s.wantUsed("sale", 1)
}

func TestExclusiveSaleKeepsItsTiers(t *testing.T) {
	t.Parallel()

	for _, field := range []string{`"exclusive":true`, `"category":"solo"`} {
		s := newTwoTierSale(newTermsShop(t), field)
		s.setStacking(catalog.StackingPatch{ExclusiveCategories: catalog.Set([]string{"solo"})})

		s.sell(7000, automatically, orderOf("o", "1*shoe@10000"))
		s.wantDue(1000, automatically, orderOf("o", shoeAndCap))

		// Each rival beats either tier, but not both.
		s.promotion("rival", percentOffItems(35, "shoe"), onSale, field)
		s.promotion("ordinary", percentOffItems(35, "shoe"))

		s.takeBack(7000, s.sell(8000, automatically, orderOf("selected", shoeAndCap)), "shoe", wire.PolicyRecompute)
		s.sell(8000, orderOf("named", shoeAndCap), s.bothTiers())
		s.reportBoth("reported")
	}
}
