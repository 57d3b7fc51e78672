package redemption_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const threeTeasForTwo = `{"type":"PERCENT","percent_off":100,"bundle":[` +
	`{"quantity":2,"of":[{"source_id":"tea"}],"full_price":true},{"quantity":1,"of":[{"source_id":"tea"}]}]}`

const threeForTwoOfOne = `{"type":"PERCENT","percent_off":100,"same":"PRODUCT","bundle":[{"quantity":2,"full_price":true},{"quantity":1}]}`

const bagWithShoes = `{"type":"UNIT","unit_off":1,"unit_type":"bag","effect":"ADD_NEW_ITEMS","buy":{"quantity":1,"of":[{"source_id":"shoe"}]}}`

// wantResults compares uses, units, item sales and cost, such as "1 3 1500 500, EUR 1 1 400 40".
func (s storefront) wantResults(campaign, want string) {
	s.Helper()

	results, err := s.Reports.PromotionResults(s.Context(), s.Call, campaign)
	s.OK(err)

	var rows []string
	for _, r := range results.Currencies {
		rows = append(rows, fmt.Sprintf("%s %d %d %d %d", r.Currency, r.Uses, r.Units, r.ItemSalesAmount, r.CostAmount))
	}

	if got := strings.TrimPrefix(strings.Join(rows, ", "), "USD "); got != want {
		s.Errorf("results of %s = %q, want %q", campaign, got, want)
	}
}

func TestPromotionResultsAfterAReturn(t *testing.T) {
	t.Parallel()

	const keep, recompute = wire.PolicyKeep, wire.PolicyRecompute

	for name, test := range map[string]struct {
		discount, cart, returned, policy string
		total, refund                    int64
		sold, kept                       string
	}{
		"items":            {percentOffItems(20, "tea"), "3*tea@500 1*mug@900", "tea", keep, 2100, 400, "1 3 1500 300", "1 2 1000 200"},
		"other item":       {percentOffItems(20, "tea"), "3*tea@500 1*mug@900", "mug", keep, 2100, 900, "1 3 1500 300", "1 3 1500 300"},
		"only item":        {percentOffItems(20, "tea"), "1*tea@500 1*mug@900", "tea", keep, 1300, 400, "1 1 500 100", "0 0 0 0"},
		"whole order":      {percentOffOrder(10), "3*tea@500 1*mug@900", "mug", keep, 2160, 810, "1 4 2400 240", "1 3 1500 150"},
		"spare unit":       {threeTeasForTwo, "4*tea@500", "tea", recompute, 1500, 500, "1 3 1500 500", "1 3 1500 500"},
		"averaged bundles": {threeTeasForTwo, "6*tea@600", "tea", keep, 2400, 400, "1 6 3600 1200", "1 5 3000 1000"},
		"broken bundle":    {threeTeasForTwo, "6*tea@600", "tea", recompute, 2400, 0, "1 6 3600 1200", "1 3 1800 600"},
		"per product":      {threeForTwoOfOne, "3*pot@10000 3*tea@100", "pot", recompute, 20200, 0, "1 6 30300 10100", "1 3 300 100"},
		"kept gift":        {bagWithShoes, "1*shoe@9000 1*mug@900", "shoe", keep, 9900, 9000, "1 2 13000 4000", "1 1 4000 4000"},
		"charged gift":     {bagWithShoes, "1*shoe@9000 1*mug@900", "shoe", recompute, 9900, 5000, "1 2 13000 4000", "0 0 0 0"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.Product(`{"source_id":"bag","price":4000}`)
			s.promotion("offer", test.discount)

			sale := s.sell(test.total, automatically, orderOf("o", test.cart))
			s.wantResults("offer", test.sold)

			s.takeBack(test.refund, sale, test.returned, test.policy)
			s.wantResults("offer", test.kept)

			s.rollBack(sale)
			s.wantResults("offer", "0 0 0 0")
		})
	}
}

func TestPromotionResultsOfOldSales(t *testing.T) {
	t.Parallel()

	s := storefront{newWorld(t, 1)}
	s.Campaign(`{"name":"tea","campaign_type":"PROMOTION"}`)
	named := `"redeemables":[{"object":"promotion_tier","id":"` + s.addTier("tea", "tea", percentOffItems(20, "tea")).ID + `"}]`

	sale := s.sell(2100, named, orderOf("o", "3*tea@500 1*mug@900"))
	s.sell(320, named, `"order":{"currency":"EUR","items":[{"source_id":"tea","amount":400}]}`)

	s.Advance(time.Second)
	_, err := s.Campaigns.UpdateCampaign(s.Context(), s.Call, "tea", &wire.CampaignUpdate{EndNow: true})
	s.OK(err)

	s.ArchiveEarly()
	s.takeBack(400, sale, "tea", wire.PolicyKeep)
	s.wantResults("tea", "1 2 1000 200, EUR 1 1 400 80")

	s.ArchiveEarly()
	restore := s.RebuildViews()
	s.wantResults("tea", "1 2 1000 200, EUR 1 1 400 80")
	restore()
}

func TestPromotionResultsRequests(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	first, second := s.promotion("a", percentOffOrder(10)).CampaignID, s.promotion("b", percentOffOrder(10)).CampaignID
	codes := s.Voucher(s.offer(percentOffOrder(10))).CampaignID

	page, err := s.Reports.ListPromotionResults(s.Context(), s.Call, []string{second, codes, "camp_none", first})
	s.OK(err)

	if len(page.Data) != 2 || page.Data[0].CampaignID != second || page.Data[1].CampaignID != first {
		t.Errorf("results = %+v, want those of %s and %s", page.Data, second, first)
	}

	for _, count := range []int{0, 101} {
		_, err = s.Reports.ListPromotionResults(s.Context(), s.Call, make([]string, count))
		s.Wants(err, wire.KeyInvalidQueryParams)
	}

	_, err = s.Reports.PromotionResults(s.Context(), s.Call, codes)
	s.Wants(err, wire.KeyInvalidCampaignParams)
}

// Each product has its own promotion, whose results must equal what the ledgers keep of that product.
func TestPromotionResultsEqualKeptItems(t *testing.T) {
	t.Parallel()

	random := suite.Rand(t)

	s := newStorefront(t)
	want := map[string]*wire.CurrencyResults{"tea": {}, "mug": {}}
	s.promotion("tea", percentOffItems(15, "tea"))
	s.promotion("mug", salePriceOn(650, "mug"))

	for n := range 25 {
		name := fmt.Sprint("order-", n)
		s.runLifecycle(random, name)

		order, err := s.OrderState.FindOrder(s.Context(), &s.Call, s.Core.Catalog.View().Project(s.Call.Caller.Project), name)
		s.OK(err)
		books, err := order.Ledger()
		s.OK(err)

		for _, share := range books.Shares() {
			for i, item := range books.Kept().Items {
				if sums := want[item.SourceID]; share.Lines[i] > 0 {
					sums.Uses++
					sums.Units += item.Quantity.Value
					sums.ItemSalesAmount += item.Quantity.Value * item.Price.Value
					sums.CostAmount += share.Lines[i]
				}
			}
		}
	}

	for name, sums := range want {
		s.wantResults(name, fmt.Sprint(sums.Uses, sums.Units, sums.ItemSalesAmount, sums.CostAmount))
	}
}

// runLifecycle sells a cart, and then changes, returns or rolls back some of it.
func (s storefront) runLifecycle(random *rand.Rand, name string) {
	held := map[string]int{}
	newCart := func() string {
		held["tea"], held["mug"] = 1+random.IntN(4), 1+random.IntN(2)

		return orderOf(name, fmt.Sprintf("%d*tea@499 %d*mug@900 1*pot@2000", held["tea"], held["mug"]))
	}

	sale, err := s.checkout(automatically, newCart())
	s.OK(err)

	for range random.IntN(5) {
		product := []string{"tea", "mug"}[random.IntN(2)]

		if held[product] == 0 || random.IntN(4) == 0 {
			sale, err = s.changeOrder(name, automatically, newCart())
		} else {
			held[product]--
			policy := []string{wire.PolicyKeep, wire.PolicyRecompute}[random.IntN(2)]
			req := &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: product}}, Policy: policy}
			_, err = s.Orders.Return(s.Context(), s.Keyed(s.newName()), sale.Parent.ID, req)
		}
		s.OK(err)
	}

	if random.IntN(5) == 0 {
		s.rollBack(sale)
	}
}

func TestPromotionResultsCoverAnUncollectedDiscount(t *testing.T) {
	t.Parallel()

	t.Run("on another offer's gift", func(t *testing.T) {
		s := newTermsShop(t)
		s.Product(`{"source_id":"bag","price":4000}`)
		s.promotion("offer", percentOffOrder(90))

		sale := s.sellPaid("1*shoe@9000", withCodes(s.offer(bagWithShoes)))
		s.wantSteps(sale, "RECOMPUTE shoe = 0")
		s.wantResults("offer", "1 1 4000 3100")
	})

	t.Run("on a unit outside the bundle", func(t *testing.T) {
		s := newTermsShop(t)
		s.promotion("offer", bundlePrice(2, 1800, "coat cap parka"), campaignLimit("units", 50))

		sale := s.sellPaid("3*coat@6000 1*cap@900 2*parka@6000")
		s.wantSteps(sale, "RECOMPUTE cap = 0")
		s.wantResults("offer", "1 5 30000 24600")
	})
}

func TestPromotionResultsKeepAGiftAddedAfterAReturn(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	s.Product(`{"source_id":"bag","price":4000}`)

	sale := s.sellPaid("1*coat@6000 1*cap@1000 1*shoe@9000", withCodes(s.offer(percentOffItems(10, "shoe"))))
	s.wantSteps(sale, "KEEP coat = -6000")

	tier := s.promotion("gifts", `{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[
		{"effect":"ADD_MISSING_ITEMS","unit_off":1,"unit_type":"cap"},{"effect":"ADD_NEW_ITEMS","unit_off":1,"unit_type":"bag"}]}`)
	s.sell(8100, `"redeemables":[{"object":"promotion_tier","id":"`+tier.ID+`"}]`, `"order":{"source_id":"o"}`)

	s.wantSteps(sale, "KEEP shoe = -8100")
	s.wantResults("gifts", "1 2 5000 5000")
}
