package redemption_test

import (
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// flashShop sells shirts of 20.00 at half price, in the promotion "flash".
type flashShop struct {
	termsShop
	tier *wire.PromotionTier
}

func newFlashShop(s termsShop, limits string) flashShop {
	return flashShop{s, s.promotion("flash", percentOffItems(50, "shirt"), `"limits":[`+limits+`]`)}
}

func shirts(order string, count int) string { return orderOf(order, fmt.Sprint(count, "*shirt@2000")) }

// reportShirts reports an order, and checks what is listed as over the limit.
func (s flashShop) reportShirts(order string, count int, beyond int64, fields ...string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.redeemAll(append(fields, soldWith(tierGiving(s.tier, count*1000)), shirts(order, count))...)
	s.OK(err)

	var got int64
	for _, entry := range out.BeyondLimit {
		got += entry.Amount
	}

	if got != beyond {
		s.Errorf("over the limit = %d, want %d", got, beyond)
	}

	return out
}

// wantBooks checks the cost of the promotion, and the usage of its campaign-wide limits.
func (s flashShop) wantBooks(cost int64, used ...int64) {
	s.Helper()

	view := s.Core.Catalog.View()
	campaign, _ := view.CampaignByRef(s.Call.Caller.Project, "flash")

	var got []int64
	for _, limit := range s.Redemption.LimitsUsed(s.Context(), &s.Call, view.Project(campaign.Project), campaign) {
		got = append(got, limit.Used)
	}

	if !slices.Equal(got, used) {
		s.Errorf("usage of the limits = %d, want %d", got, used)
	}

	costs, err := s.DiscountCosts("", "")
	s.OK(err)

	if costs.Total.Cost != cost || len(costs.Data) > 0 && (costs.Data[0].Campaign != "flash" || costs.Data[0].Cost != cost) {
		s.Errorf("costs = %v, want %d for the promotion", costs.Data, cost)
	}
}

const (
	fiveUnits     = `{"scope":"per_campaign","units":5}`
	largeBudget   = `{"scope":"per_campaign","discount_amount":90000}`
	oncePerPerson = `{"scope":"per_customer_per_campaign","redemptions":1}`
	byAnn         = `"customer":{"source_id":"ann"}`
)

func TestOverLimitReportUsesWhatEachLimitHasLeft(t *testing.T) {
	t.Parallel()

	// Ann has bought two shirts, and then four are reported.
	for name, tc := range map[string]struct {
		limits string
		beyond int64
		used   []int64
	}{
		"units":           {fiveUnits + "," + largeBudget, 1000, []int64{5, 6000}},
		"exactly fits":    {`{"scope":"per_campaign","units":6}`, 0, []int64{6}},
		"budget":          {`{"scope":"per_campaign","discount_amount":4500},{"scope":"per_campaign","units":9}`, 1500, []int64{4500, 6}},
		"daily budget":    {`{"scope":"per_campaign","period":"day","discount_amount":4500}`, 1500, []int64{4500}},
		"order amount":    {`{"scope":"per_campaign","order_amount":10000},{"scope":"per_campaign","units":9}`, 1000, []int64{10000, 6}},
		"tightest of two": {fiveUnits + `,{"scope":"per_campaign","discount_amount":3000}`, 3000, []int64{5, 3000}},
		"per customer":    {oncePerPerson + "," + fiveUnits + `,{"scope":"per_campaign","redemptions":9}`, 4000, []int64{5, 2}},
		"all used":        {`{"scope":"per_campaign","redemptions":1},` + largeBudget, 4000, []int64{1, 6000}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFlashShop(newTermsShop(t), tc.limits)
			first := s.sell(2000, automatically, shirts("first", 2), byAnn)

			s.reportShirts("o", 4, tc.beyond, byAnn)
			sale := s.reportShirts("o", 4, tc.beyond, byAnn)
			s.wantBooks(6000, tc.used...)

			if !sale.Replayed() {
				t.Error("the second report is no replay")
			}

			s.rollBack(sale)
			s.rollBack(first)
			s.wantBooks(0, make([]int64, len(tc.used))...)
		})
	}
}

func TestExcessFollowsItsGoods(t *testing.T) {
	t.Parallel()

	for name, run := range map[string]func(s flashShop, sale *wire.RedeemResponse){
		"returns": func(s flashShop, sale *wire.RedeemResponse) {
			for i, units := range []int64{5, 4, 3, 2} { // the unit that no limit counted goes first
				s.takeBack(1000, sale, "shirt", []string{wire.PolicyKeep, wire.PolicyRecompute}[i%2])

				cost := int64(5000 - 1000*i)
				s.wantBooks(cost, units, cost)
			}
		},
		"return and rollback": func(s flashShop, sale *wire.RedeemResponse) {
			s.takeBack(1000, sale, "shirt", wire.PolicyKeep)
			s.takeBack(1000, sale, "shirt", wire.PolicyKeep)
			s.ArchiveEarly()
			s.rollBack(sale)
			s.wantBooks(2000, 2, 2000)
		},
		"changes": func(s flashShop, sale *wire.RedeemResponse) {
			s.wantDue(6000, orderOf("o", "4*shirt@2000 1*jacket@6000"))
			s.wantBooks(6000, 5, 6000)
			s.wantDue(-2000, orderOf("o", "2*shirt@2000 1*jacket@6000"))
			s.wantBooks(4000, 4, 4000)
			s.takeBack(1000, sale, "shirt", wire.PolicyKeep)
			s.wantBooks(3000, 3, 3000)
			s.wantDue(-1000, orderOf("o", "1*jacket@6000"))
			s.wantBooks(2000, 2, 2000)
			s.wantDue(6000, orderOf("o", "2*jacket@6000"))
		},
		"reported changes": func(s flashShop, sale *wire.RedeemResponse) {
			s.wantDue(-3000, soldWith(tierGiving(s.tier, 1000)), shirts("o", 1))
			s.wantBooks(3000, 3, 3000)
			s.wantDue(5000, soldWith(tierGiving(s.tier, 6000)), shirts("o", 6))
			s.wantBooks(8000, 5, 8000)
			s.rollBack(sale)
			s.wantBooks(2000, 2, 2000)
		},
		"its codes are rolled back first": func(s flashShop, _ *wire.RedeemResponse) {
			s.PutOrder(`{"source_id":"o","status":"PAID"}`)

			sale, err := s.redeemAll(soldWith(tierGiving(s.tier, 2000), `{"object":"voucher","id":"`+s.offer(amountOffOrder(1))+`","given":{"amount":0}}`), shirts("p", 2))
			s.OK(err)
			s.PutOrder(`{"source_id":"p","status":"PAID"}`)
			s.rollBackChild(sale, 0)
			s.wantBooks(8000, 5, 8000)

			s.must(s.Orders.RollBackOrder(s.Context(), s.Call, "p", new(wire.RollbackRequest)))
			s.wantBooks(6000, 5, 6000)
		},
		"cancellation": func(s flashShop, _ *wire.RedeemResponse) {
			for range 2 {
				s.PutOrder(`{"source_id":"o","status":"CANCELED"}`)
				s.wantBooks(2000, 2, 2000)
			}
		},
		"writes": func(s flashShop, sale *wire.RedeemResponse) {
			for _, step := range []struct{ shirts, discount, total, units int64 }{{4, 4000, 4000, 5}, {3, 0, 6000, 2}, {3, 600, 5400, 2}} {
				s.PutOrder(fmt.Sprintf(`{"source_id":"o","status":"PAID","discount_amount":%d,"items":[{"source_id":"shirt","price":2000,"quantity":%d}]}`, step.discount, step.shirts))
				s.PutOrder(`{"source_id":"o","metadata":{"note":1}}`)
				overLimitShop{s.termsShop}.wantCash(step.total)
				s.wantUsed("flash", step.units)
			}

			s.wantDue(-1800, shirts("o", 2))
			s.takeBack(1800, sale, "shirt", wire.PolicyKeep)
		},
		"write after a return in the shop": func(s flashShop, sale *wire.RedeemResponse) {
			s.PutOrder(`{"source_id":"o","status":"PAID","discount_amount":2000,"items":[{"source_id":"shirt","price":2000,"quantity":2}]}`)
			overLimitShop{s.termsShop}.wantCash(2000)
			s.wantBooks(4000, 4, 4000)

			s.rollBack(sale)
			s.wantBooks(2000, 2, 2000)
		},
		"restart": func(s flashShop, sale *wire.RedeemResponse) {
			s.restartFromSnapshot()
			s.ArchiveEarly()

			if again := s.reportShirts("o", 4, 1000); again.Parent.ID != sale.Parent.ID {
				s.Errorf("the retry has ID %s, want %s", again.Parent.ID, sale.Parent.ID)
			}

			s.wantBooks(6000, 5, 6000)
		},
		"reported again after a rollback": func(s flashShop, sale *wire.RedeemResponse) {
			s.rollBack(sale)
			s.takeBack(1000, s.reportShirts("o", 4, 1000), "shirt", wire.PolicyKeep)
			s.wantBooks(5000, 5, 5000)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFlashShop(newTermsShop(t), fiveUnits+","+largeBudget)
			s.sell(2000, automatically, shirts("first", 2))

			run(s, s.reportShirts("o", 4, 1000))
		})
	}
}

func TestExcessLeavesReservedUnits(t *testing.T) {
	t.Parallel()

	s := newFlashShop(newTermsShop(t), fiveUnits)
	s.price(2000, automatically, shirts("reserved", 2), payingSession)

	s.reportShirts("o", 6, 3000)
	s.wantBooks(6000, 3)

	s.sell(2000, automatically, shirts("reserved", 2), payingSession)
	s.wantBooks(8000, 5)
}

func TestConcurrentReportsExceedNoLimit(t *testing.T) {
	t.Parallel()

	s := newFlashShop(newTermsShop(t), fiveUnits)

	var reports sync.WaitGroup

	for i := range 12 {
		reports.Go(func() {
			if _, err := s.redeemAll(soldWith(tierGiving(s.tier, 3000)), shirts(fmt.Sprint("o", i%4), 3)); err != nil {
				t.Error(err)
			}
		})
	}

	reports.Wait()
	s.wantBooks(12000, 5)

	var listed int64
	for _, entry := range s.beyondLimit("") {
		listed += entry.Amount
	}

	if listed != 7000 {
		t.Errorf("listed = %d, want 7000", listed)
	}
}

func TestReportOfAnEndedPromotionIsASale(t *testing.T) {
	t.Parallel()

	s := newFlashShop(newTermsShop(t), fiveUnits)
	s.disable("flash")

	sale := s.reportShirts("o", 2, 2000, automatically)
	s.wantBooks(2000, 2)

	s.takeBack(1000, sale, "shirt", wire.PolicyKeep)
	s.wantDue(6000, orderOf("o", "1*shirt@2000 1*jacket@6000"))
	s.wantBooks(1000, 1)
}

func TestReportWithoutRedeemablesIsASale(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	report := []string{isSold, orderOf("o", "1*jacket@6000 2*shirt@2000"), byAnn}

	sale, err := s.redeemAll(report...)
	s.OK(err)

	again, err := s.redeemAll(report...)
	s.OK(err)

	if !again.Replayed() || again.Parent.ID != sale.Parent.ID {
		t.Errorf("retry = %s, want a replay of %s", jsonOf(t, again), sale.Parent.ID)
	}

	s.wantHistory(1, 10000, 0)
	s.takeBack(2000, sale, "shirt", wire.PolicyKeep)
	s.wantDue(-6000, shirts("o", 1))
	s.wantDue(2000, shirts("o", 2))

	s.PutOrder(`{"source_id":"gone","amount":2000,"status":"CANCELED"}`)
	_, err = s.redeemAll(isSold, shirts("gone", 1))
	s.Wants(err, wire.KeyOrderRulesViolated)

	_, err = s.redeemAll(isSold, `"order":{"source_id":"unpriced","items":[{"source_id":"a"}]}`)
	s.Wants(err, wire.KeyMissingAmount)
}

// The connectors write their edits of an order without redemptions, and report a later card on the new lines.
func TestCardIsReportedOnAnOrderThatHasShrunk(t *testing.T) {
	t.Parallel()

	s := newOverLimitShop(newTermsShop(t))
	s.report(gave("ITEM", 1000, 0))
	s.PutOrder(`{"source_id":"o","status":"PAID","items":[{"source_id":"a","price":6000}]}`)

	_, err := s.redeemAll(isSold, naming("CARD"+paidBy(2000)), orderOf("o", "1*a@6000"))
	s.OK(err)

	s.Ledger("CARD", 1000)
	s.wantCash(3000)
	s.wantDue(0, isSold, naming(gave("ITEM", 1000), "CARD"+paidBy(2000)), orderOf("o", "1*a@6000"))
}

func TestOrderAmountLimitCountsTheQuoteOfAReport(t *testing.T) {
	shop, _ := newShoeShop(t)
	s := newFlashShop(shop, `{"scope":"per_campaign","order_amount":4000},{"scope":"per_campaign","units":2}`)
	s.price(2000, automatically, shirts("o", 2), payingSession)

	sale := s.report("2*shirt@2200", tierGiving(s.tier, 2000))
	s.wantBooks(2000, 4000, 2)

	s.wantDue(-1200, soldWith(tierGiving(s.tier, 1000)), orderOf("o", "1*shirt@2200"))
	s.wantBooks(1000, 2000, 1)

	s.ArchiveEarly()
	s.rollBack(sale)
	s.wantBooks(0, 0, 0)
}
