package test

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

//test:norace
func TestAccountantWithGrocerOffers(t *testing.T) {
	t.Parallel()

	auditShop(t, shopsim.FirstGrocerSeed+1)
}

type resultsKey struct {
	campaign uint32
	currency money.Currency
}

// checkPromotionResults compares the twin's running sums with the ledgers of its orders.
func (s *simulation) checkPromotionResults() {
	process := s.twin.nodes[0].process.Load()
	group := process.core.Shards[0]
	want := map[resultsKey]views.Results{}

	for seq := range group.State.LastSeq() {
		var red journal.Record
		_, err := domain.Record(group, seq+1, &red)
		s.must(err)

		if red.Kind != journal.KindRedeem || !journal.HasField(red.Details, journal.TagTier) {
			continue
		}

		project := process.core.Catalog.View().Project(red.Project)
		order, err := process.orderState.FindOrder(s.t.Context(), new(core.Call), project, string(red.OrderName()))
		s.must(err)
		books, err := order.Ledger()
		s.must(err)

		key := resultsKey{red.Campaign, money.Currency(red.Currency)}
		sums := want[key]
		sums.Add(s.resultsIn(books, &red))
		want[key] = sums
	}

	for key, sums := range want {
		var got views.Results
		s.must(process.domain.Views.EachResult([]uint32{key.campaign}, func(_ int, currency money.Currency, stored views.Results) {
			if currency == key.currency {
				got = stored
			}
		}))

		if got != sums {
			s.t.Errorf("results of campaign %d in %s = %+v, want %+v", key.campaign, key.currency, got, sums)
		}
	}
}

// resultsIn returns what one redemption adds to the results, according to its order's ledger.
func (s *simulation) resultsIn(books *ledger.Ledger, red *journal.Record) views.Results {
	id := red.ID
	request, step := books.RequestOf(id)

	redemption := request.Redemptions[step]
	items := request.Steps[step].Coverage(request.Order.Volumes())

	isRefunded := redemption.Deduction > 0 && redemption.Remaining() == 0
	isIdle := red.GoesOnFrom() != coupon.ID{} && redemption.Deduction == 0 && items.Units == 0

	if !redemption.IsActive() || isRefunded || isIdle {
		return views.Results{}
	}

	for _, last := range books.Returns {
		joinedStep := slices.Index(last.Redemptions, id)

		if isCovered := joinedStep >= 0 && (redemption.Deduction == 0 || last.Steps[joinedStep].Taken() > 0); isCovered {
			kept, fits := last.Priced().Coverage()
			if !fits {
				s.t.Fatalf("the steps of redemption %v do not fit its return", id)
			}

			items = ledger.WithOmittedGifts(kept[joinedStep], &request.Steps[step], &last.Steps[joinedStep])
		}
	}

	if len(request.Items) > 0 && redemption.Remaining() > items.Amount {
		history := s.accountant.History(string(red.OrderName()))
		s.t.Errorf("redemption %v costs %d, more than its items %+v\n\t%s", id, redemption.Remaining(), items, history)
	}

	return views.Results{Uses: 1, Cost: redemption.Remaining(), Items: items}
}
