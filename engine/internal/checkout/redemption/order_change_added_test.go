package redemption_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func (s termsShop) setDiscount(tier *wire.PromotionTier, discount string) {
	s.Helper()
	s.Advance(time.Second)

	edit := bootstraptest.Decode[wire.PromotionTierUpdate](s, `{"action":{"discount":`+discount+`}}`)
	s.must(s.Campaigns.UpdatePromotionTier(s.Context(), s.Call, tier.ID, edit))
}

func (s termsShop) sellPaid(cart string, fields ...string) *wire.RedeemResponse {
	s.Helper()

	sale, err := s.checkout(append(fields, automatically, sized(cart))...)
	s.OK(err)
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)

	return sale
}

// wantSteps compares the amount due after steps such as "select 1*boot@20000 = 7000".
func (s termsShop) wantSteps(sale *wire.RedeemResponse, steps ...string) {
	s.Helper()

	for _, step := range steps {
		action, want, _ := strings.Cut(step, " = ")
		if got := s.perform(sale, action); got != want {
			s.Errorf("%s: due = %s, want %s", action, got, want)
		}
	}
}

func inTermsShop(t *testing.T, name string, test func(termsShop)) {
	t.Run(name, func(t *testing.T) { test(newTermsShop(t)) })
}

func TestExchangeAfterTheSaleHasEnded(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		percent       int
		exchange, due string
	}{
		"dearer model":                  {30, "1*boot@20000", "7000"},
		"other size and two more":       {30, "1*shoe-41@10000 2*boot@10000", "14000"},
		"the ended sale gives more":     {10, "1*boot@20000", "10000"},
		"it funds one unit of three":    {10, "3*boot@10000", "18000"},
		"its rest beats the new sale":   {10, "2*boot@6000", "2000"},
		"it funds the unit without one": {20, "1*boot@10000 1*clog@10000", "8000"},
	} {
		inTermsShop(t, name, func(s termsShop) {
			s.promotion("old", percentOffItems(30, "shoe boot clog"), onSale)
			sale := s.sellPaid("1*shoe-40@10000")

			s.perform(sale, "end old")
			s.promotion("new", percentOffItems(tc.percent, "shoe boot"), onSale)

			s.wantSteps(sale, "select "+tc.exchange+" = "+tc.due, "select "+tc.exchange+" = 0", "change "+tc.exchange+" = 0")
		})
	}
}

func TestAddedUnitsGetAnEditedSale(t *testing.T) {
	t.Parallel()

	for name, steps := range map[string][]string{
		"exchange":       {"select 1*boot@10000 = -2000", "change 1*boot@10000 = 0", "KEEP boot = -5000"},
		"other model":    {"select 1*shoe@10000 1*boot@10000 = 5000", "RECOMPUTE shoe = -7000", "RECOMPUTE boot = -5000"},
		"same model":     {"select 2*shoe@10000 = 5000", "select 2*shoe@10000 = 0", "select 3*shoe@10000 = 5000"},
		"after the end":  {"select 2*shoe@10000 = 5000", "end shoes", "change 2*shoe@10000 = 0", "select 3*shoe@10000 = 10000"},
		"without option": {"change 2*shoe@10000 1*boot@10000 = 17000"},
		"beyond budget":  {"select 5*shoe@10000 = 28000"},
	} {
		inTermsShop(t, name, func(s termsShop) {
			tier := s.promotion("shoes", percentOffItems(30, "shoe"), onSale, campaignLimit("discount_amount", 20000))
			sale := s.sellPaid("1*shoe@10000")

			s.setDiscount(tier, percentOffItems(50, "shoe boot"))
			s.wantSteps(sale, steps...)
		})
	}
}

func TestEditedSaleWinsOnlyTheAddedUnitsOfALine(t *testing.T) {
	t.Parallel()

	for name, before := range map[string]string{"product joins": percentOffItems(50, "boot"), "rate rises": percentOffItems(10, "shoe boot")} {
		inTermsShop(t, name, func(s termsShop) {
			tier := s.promotion("edited", before, onSale)
			s.promotion("shoes", percentOffItems(20, "shoe"), onSale)
			sale := s.sellPaid("2*shoe@10000 1*boot@10000")

			s.setDiscount(tier, percentOffItems(50, "shoe boot"))
			s.wantSteps(sale, "select 3*shoe@10000 1*boot@10000 = 5000", "select 3*shoe@10000 1*boot@10000 = 0")
		})
	}
}

func TestRemovedLineRefundsItsSalePrice(t *testing.T) {
	t.Parallel()

	inTermsShop(t, "beside a later sale", func(s termsShop) {
		s.promotion("old", percentOffItems(60, "shoe boot"), onSale)
		sale := s.sellPaid("2*shoe@10000 1*boot@15000")

		s.promotion("new", percentOffItems(50, "shoe"), onSale)
		s.wantSteps(sale, "end old", "select 4*shoe@10000 1*boot@15000 = 10000", "select 4*shoe@10000 = -6000")
	})
}

func TestEndedSaleKeepsItsAmountInAnExchange(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	s.promotion("old", percentOffItems(40, "shoe boot"), onSale, campaignLimit("units", 500))
	sale := s.sellPaid("1*boot@20000")

	s.promotion("new", percentOffItems(30, "shoe"), onSale)
	s.wantSteps(sale, "end old", "select 2*shoe@10000 = 0")
}

func TestEndedPromotionKeepsItsUnitsBesideAGift(t *testing.T) {
	t.Parallel()

	inTermsShop(t, "gift code", func(s termsShop) {
		s.promotion("old", percentOffItems(30, "shoe cap"))
		code := s.offer(`{"type":"UNIT","effect":"ADD_MISSING_ITEMS","unit_off":1,"unit_type":"cap"}`)

		s.wantSteps(s.sellPaid("1*shoe@10000 3*cap@1000", withCodes(code)), "end old", "change 3*cap@1000 = -7000")
	})
}

func TestUnitLimitKeepsARevision(t *testing.T) {
	t.Parallel()

	inTermsShop(t, "ended", func(s termsShop) {
		tier := s.promotion("shoes", percentOffItems(10, "shoe boot"), onSale, campaignLimit("units", 500))
		sale := s.sellPaid("1*shoe@10000")

		s.setDiscount(tier, percentOffItems(50, "shoe boot"))
		s.wantSteps(sale, "select 2*shoe@10000 = 5000", "end shoes",
			"select 2*shoe@10000 1*boot@10000 = 10000", "select 3*shoe@10000 1*boot@10000 = 10000")
	})
}

func TestLatePromotionStaysOffEarlierGoods(t *testing.T) {
	t.Parallel()

	for name, fields := range map[string][]string{"limited sale": {onSale, campaignLimit("units", 500)}, "promotion": nil} {
		inTermsShop(t, name, func(s termsShop) {
			sale := s.sellPaid("1*shoe@10000")

			s.promotion("late", percentOffItems(50, "shoe boot"), fields...)
			s.wantSteps(sale, "select 1*shoe@10000 1*boot@10000 = 5000", "RECOMPUTE boot = -5000")
		})
	}
}

func TestEndedExclusiveSaleStillExcludesItsSuccessor(t *testing.T) {
	t.Parallel()

	for _, successor := range []string{`"exclusive":false`, `"exclusive":true`} {
		s := newTermsShop(t)
		s.promotion("old", percentOffItems(30, "shoe"), onSale, `"exclusive":true`)
		sale := s.sellPaid("1*shoe@10000")

		s.promotion("new", percentOffItems(20, "boot"), onSale, successor)
		s.wantSteps(sale, "select 1*shoe@10000 1*boot@10000 = 10000", "end old",
			"select 1*shoe@10000 2*boot@10000 = 10000", "select 1*shoe@10000 2*boot@10000 = 0")
	}
}

func TestEndedSaleClaimsNoShareOfAddedUnits(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	s.promotion("caps", percentOffItems(50, "cap"), onSale)

	sale := s.sellPaid("1*shoe@10000 1*cap@8000")
	s.wantSteps(sale, "end shoes", "end caps", "select 2*shoe@10000 1*cap@8000 = 10000", "select 3*shoe@10000 = 6000")
}

func TestLapsedExclusiveCodeYieldsToTheSale(t *testing.T) {
	t.Parallel()

	for _, step := range []string{"RECOMPUTE shoe = -5000", "change 1*shoe@10000 = -5000"} {
		s, _ := newShoeShop(t)
		code := s.offer(amountOffOrder(8000), s.minimum(20000), `"exclusive":true`)

		s.wantSteps(s.sellPaid("2*shoe@10000", withCodes(code)), step)
	}
}

// exchangeShop has one order, and sales that change at random.
type exchangeShop struct {
	termsShop
	*rand.Rand

	fields  []string // of each sale
	running []*wire.PromotionTier
	earlier [][4]int64
	units   [4]int64 // of the products p0 to p3
}

func (s *exchangeShop) editSales() {
	discount := percentOffItems(10+10*s.IntN(6), fmt.Sprintf("p%d p%d", s.IntN(2), 2+s.IntN(2)))

	switch action := s.IntN(3); {
	case action == 0 || len(s.running) == 0:
		s.Log("start", discount)
		s.running = append(s.running, s.promotion(s.newName(), discount, s.fields...))
	case action == 1:
		s.Log("edit", s.running[0].Name, discount)
		s.setDiscount(s.running[0], discount)
	default:
		s.Log("end", s.running[0].Name)
		s.perform(nil, "end "+s.running[0].CampaignID)
		s.running = s.running[1:]
	}
}

func linesOfUnits(units [4]int64) (lines string) {
	for product, count := range units {
		if count > 0 {
			lines += fmt.Sprintf("%d*p%d@%d ", count, product, 5000*(product+1))
		}
	}

	return lines
}

func (s *exchangeShop) dueFor(units [4]int64, fields ...string) int64 {
	out, err := s.changeOrder("o", append(fields, automatically, orderOf("o", linesOfUnits(units)), `"reason":"`+s.newName()+`"`)...)
	s.OK(err)

	var offers []string
	for _, offer := range out.Order.Offers {
		offers = append(offers, fmt.Sprint(offer.Name, ":", offer.Amount))
	}

	s.Log(linesOfUnits(units), fields, out.DifferenceDue.Value, offers)

	return out.DifferenceDue.Value
}

// exchange adds units of one product, and may remove all of another.
func (s *exchangeShop) exchange() {
	products := s.Perm(len(s.units))
	s.earlier = append(s.earlier, s.units)

	var added [4]int64
	added[products[0]] = 1 + s.Int64N(2)

	page, err := s.Qualification.Prices(s.Context(), s.Call, bootstraptest.Decode[wire.PricesRequest](s, jsonObject(orderOf("", linesOfUnits(added)))))
	s.OK(err)

	most := added[products[0]] * page.Data[0].SalePrice

	kept := s.units
	kept[products[1]] = 0

	if kept != [4]int64{} {
		s.units = kept
		most += s.dueFor(kept, `"dry":true`)
	}

	s.units[products[0]] += added[products[0]]

	// Returning to earlier goods restores their price instead.
	for slices.Contains(s.earlier, s.units) {
		s.units[products[0]]++
		most += page.Data[0].SalePrice
	}

	if due := s.dueFor(s.units); due > most {
		s.Fatalf("due = %d, want at most %d", due, most)
	}

	if due := s.dueFor(s.units, `"dry":true`); due > 0 {
		s.Fatalf("due for the same lines = %d, want no charge", due)
	}
}

func TestAddedUnitCostsAtMostItsPagePrice(t *testing.T) {
	t.Parallel()

	for seed := range suite.Size[uint64](10, 300) {
		inTermsShop(t, fmt.Sprint("seed ", seed), func(shop termsShop) {
			s := &exchangeShop{termsShop: shop, Rand: rand.New(rand.NewPCG(seed, 0)), units: [4]int64{1, 2, 1, 0}}

			s.fields = []string{onSale}
			if seed%2 == 1 {
				s.fields = append(s.fields, campaignLimit("units", 500))
			}

			s.editSales()
			s.editSales()
			s.sellPaid(linesOfUnits(s.units))

			for range 4 {
				s.editSales()
				s.editSales()
				s.exchange()
			}
		})
	}
}

func TestSupportSelectsPromotionsForAddedGoods(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	s.sellPaid("1*cap@2000")

	s.Call.Caller.Staff = staff.Support

	_, err := s.changeOrder("o", automatically, orderOf("o", "1*shoe@10000"))
	s.OK(err)
}

func TestEndedOfferStaysOffUnitsAddedAtFullPrice(t *testing.T) {
	t.Parallel()

	for kind, fields := range map[string][]string{
		"sale":         {onSale},
		"limited sale": {onSale, campaignLimit("units", 500)},
		"promotion":    nil,
	} {
		for name, steps := range map[string][]string{
			"change":   {"change 1*boot@10000 = -5000", "select 1*boot@10000 = 0", "KEEP boot = -10000"},
			"return":   {"RECOMPUTE shoe = -5000", "RECOMPUTE boot = -10000"},
			"exchange": {"select 1*boot@10000 1*clog@10000 = 0", "KEEP boot = -10000"},
		} {
			inTermsShop(t, kind+", "+name, func(s termsShop) {
				s.promotion("old", percentOffItems(50, "shoe boot clog"), fields...)
				sale := s.sellPaid("1*shoe@10000")

				s.wantSteps(sale, "end old", "select 1*shoe@10000 1*boot@10000 = 10000")
				s.wantSteps(sale, steps...)
			})
		}
	}
}

func TestEndedOfferMayCoverMoreOfTheOldUnits(t *testing.T) {
	t.Parallel()

	inTermsShop(t, "unit limit", func(s termsShop) {
		s.Product(`{"source_id":"coat"}`)
		code := s.offer(`{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_MOST_EXPENSIVE","aggregated_quantity_limit":null}`, campaignLimit("units", 5))
		sale := s.sellPaid("1*coat@10000 2*cap@1000", withCodes(code))

		s.disable(code)
		s.wantSteps(sale, "change 2*cap@1000 = -9200")
		s.wantUsed(code, 2)
	})
}

func TestAddedUnitGetsAnAlternativeThatHasBecomeASale(t *testing.T) {
	t.Parallel()

	for name, steps := range map[string][]string{
		"added unit": {
			"select 1*shoe@10000 1*boot@1000 = 700", "select 1*shoe@10000 1*boot@1000 = 0", "RECOMPUTE boot = -700",
		},
		"undone":      {"select 1*shoe@10000 1*boot@1000 = 700", "select 1*shoe@10000 = -700"},
		"other goods": {"select 1*shoe@10000 1*cap@1000 = 1000"},
	} {
		inTermsShop(t, name, func(s termsShop) {
			s.setStacking(catalog.StackingPatch{Applicable: catalog.Set[int64](1)})
			s.promotion("shoes", percentOffItems(50, "shoe"))
			s.promotion("footwear", percentOffItems(30, "shoe boot"))
			sale := s.sellPaid("1*shoe@10000")

			s.editPromotion("footwear", onSale)
			s.wantSteps(sale, steps...)
		})
	}
}
