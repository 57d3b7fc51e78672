package qualification_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

var allKinds = []offerindex.Kind{offerindex.AutomaticTier, offerindex.ManualTier, offerindex.Stack, offerindex.Campaign}

// fullScan evaluates every offer without the index. It returns the sorted IDs of those that apply, and
// the nearest misses.
func (s shop) fullScan(q qualification.Qualifier) (applicable, near []string) {
	var offers, misses []qualification.Offer
	for campaign := range q.View.Campaigns(q.Project.Ordinal) {
		offers = s.Qualification.AppendOffers(offers, q.View, q.Project, campaign)
	}

	missing := map[string]int64{}

	for _, offer := range offers {
		ev, err := q.Try(s.Context(), &offer)
		s.OK(err)

		if ev.Applies() {
			applicable = append(applicable, offer.ID())
		} else if amount := ev.MissingAmount(); amount > 0 {
			missing[offer.ID()] = amount
			misses = append(misses, offer)
		}
	}

	slices.Sort(applicable)
	slices.SortFunc(misses, func(a, b qualification.Offer) int {
		return cmp.Or(cmp.Compare(missing[a.ID()], missing[b.ID()]), cmp.Compare(b.Created, a.Created), cmp.Compare(a.ID(), b.ID()))
	})

	for _, offer := range misses[:min(len(misses), 5)] {
		near = append(near, fmt.Sprint(offer.ID(), ":", missing[offer.ID()]))
	}

	return applicable, near
}

// wantFullScan compares the lists for an order with a full scan.
func (s shop) wantFullScan(order string) *wire.Qualification {
	s.Helper()

	req := s.request(`{"order":` + order + `,"options":{"limit":50}}`)
	out := s.qualify(req)

	promotions, err := s.Qualification.ValidatePromotions(s.Context(), s.Call, &req.Cart)
	s.OK(err)

	var listed, near, tiers []string
	for _, offer := range out.Redeemables.Data {
		listed = append(listed, offer.ID)
	}

	for _, offer := range out.Near {
		near = append(near, fmt.Sprint(offer.ID, ":", offer.MissingAmount))
	}

	for _, tier := range promotions.Promotions {
		tiers = append(tiers, tier.ID)
	}

	slices.Sort(listed)
	slices.Sort(tiers)

	q := s.qualifier(&req.Cart)
	defer q.Release()

	want, wantNear := s.fullScan(q)
	wantTiers := slices.DeleteFunc(slices.Clone(want), func(id string) bool { return !s.Domain.IsTierID(id) })

	switch {
	case !slices.Equal(listed, want) || int(out.Redeemables.Total) != len(want):
		s.Fatalf("%s:\nqualified = %v\nwant        %v", order, listed, want)
	case !slices.Equal(tiers, wantTiers):
		s.Fatalf("%s:\npromotions = %v\nwant         %v", order, tiers, wantTiers)
	case !slices.Equal(near, wantNear):
		s.Fatalf("%s:\nnear misses = %v\nwant          %v", order, near, wantNear)
	}

	return out
}

// candidates returns the IDs of the offers that the index finds in a view.
func (s shop) candidates(v catalog.View, cart *wire.RedeemRequest) (ids []string) {
	q := s.qualifier(cart)
	defer q.Release()

	q.UseView(v)

	for _, offer := range q.Offers(offerindex.Query{Kinds: allKinds, NearMisses: true}) {
		ids = append(ids, offer.ID())
	}

	return ids
}

func TestIndexEqualsFullScan(t *testing.T) {
	for seed := range suite.Size[uint64](8, 40) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := newRandomShop(t, seed)

			for range 20 {
				view, cart := s.Core.Catalog.View(), &s.request(`{"order":`+s.order()+`}`).Cart
				before := s.candidates(view, cart)

				s.edit()

				for range 4 {
					s.wantFullScan(s.order())
				}

				if again := s.candidates(view, cart); !slices.Equal(again, before) {
					t.Fatalf("candidates in an earlier view = %v, want %v", again, before)
				}
			}
		})
	}
}

func tierOn(product, rules string) string {
	return `{"name":"T","validation_rules":[` + rules + `],"action":{"discount":{"type":"PERCENT","percent_off":10,` +
		`"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"` + product + `"}]}}}`
}

func orderOf(product string) string {
	return `{"items":[{"source_id":"` + product + `","quantity":1,"price":1000}]}`
}

func (s shop) promotion() string {
	return s.Campaign(fmt.Sprintf(`{"name":"P%d","campaign_type":"PROMOTION","automatic":true,"in_store":true}`, s.Keys.Add(1))).ID
}

func TestIndexOmitsOffersForOtherProducts(t *testing.T) {
	s := newShop(t)
	s.Product(`{"source_id":"shoe","name":"Shoe","metadata":{"brand":"acme"}}`)
	s.Product(`{"source_id":"hat","name":"Hat","price":700}`)
	s.collection(`{"name":"listed","products":[{"id":"shoe"}]}`)
	s.collection(`{"name":"branded","type":"AUTO_UPDATE","filter":{"metadata.brand":{"conditions":{"$is":["acme"]}}}}`)

	campaign := s.promotion()
	want := []string{s.tier(campaign, tierOn("shoe", ""))}

	for _, rule := range []string{
		`"rules":{"1":{"name":"order.items.any","conditions":{"$is":["listed"]}}}`,
		`"rules":{"1":{"name":"product.metadata","property":"brand","conditions":{"$is":["acme"]}}}`,
		`"applicable_to":{"included":[{"object":"products_collection","id":"branded"}]}`,
	} {
		id := s.rule(`{"name":"R",` + rule + `}`)
		want = append(want, s.tier(campaign, `{"name":"T","validation_rules":["`+id+`"],"action":{"discount":{"type":"AMOUNT","amount_off":5}}}`))
	}

	view := s.Core.Catalog.View()
	if got := s.candidates(view, &s.request(`{"order":`+orderOf("shoe")+`}`).Cart); !slices.Equal(got, want) {
		t.Errorf("candidates for a shoe = %v, want %v", got, want)
	}

	hat := s.request(`{"order":{"items":[{"source_id":"hat","quantity":1}]}}`)
	if got := s.candidates(view, &hat.Cart); len(got) != 0 {
		t.Errorf("candidates for a hat = %v, want none", got)
	}

	if order := s.qualify(hat).Order; order == nil || order.Amount != 700 {
		t.Errorf("order without candidates = %+v, want the catalog price of 700", order)
	}

	if got := s.qualify(s.request(`{"scenario":"` + wire.ScenarioAudience + `"}`)).Redeemables.Total; int(got) != len(want) {
		t.Errorf("offers for any order = %d, want %d", got, len(want))
	}
}

func TestNearMissesIncludeOffersForOtherProducts(t *testing.T) {
	s := newShop(t)
	campaign := s.promotion()

	for i := range 20 {
		rule := s.rule(fmt.Sprintf(`{"name":"R","rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}}}`, 999+i%5))
		s.tier(campaign, tierOn(fmt.Sprint("p", i), strconv.Quote(rule)))
		s.Advance(time.Duration(i/10) * time.Second)
	}

	if near := s.wantFullScan(orderOf("p2")).Near; len(near) != 5 || near[0].MissingAmount != 1 || near[4].MissingAmount != 2 {
		t.Errorf("near misses = %+v, want five that miss 1 or 2", near)
	}
}

func TestCursorSurvivesChangedCart(t *testing.T) {
	s := newShop(t)
	campaign := s.promotion()
	hat := s.tier(campaign, tierOn("hat", ""))

	for range 2 {
		s.Advance(time.Second)
		s.tier(campaign, tierOn("shoe", ""))
	}

	const options = `,"options":{"limit":1,"sorting_rule":"` + wire.SortNewest + `"}}`

	next := s.request(`{"order":` + orderOf("hat") + options)
	next.Options.StartingAfter = s.qualify(s.request(`{"order":` + orderOf("shoe") + options)).Redeemables.MoreStartingAfter

	if page := s.qualify(next).Redeemables.Data; next.Options.StartingAfter == "" || len(page) != 1 || page[0].ID != hat {
		t.Errorf("page after %q = %+v, want the tier for hats", next.Options.StartingAfter, page)
	}
}

func TestIndexKeepsUnchangedEntries(t *testing.T) {
	s := newShop(t)
	campaign := s.promotion()
	s.tier(campaign, tierOn("shoe", ""))

	cache := offerindex.NewCache(s.Domain, s.Redemption.Rules.Of)
	entries := func() []*offerindex.Entry {
		return cache.At(s.Core.Catalog.View(), s.Call.Caller.Project).All(allKinds)
	}
	first := entries()[0]

	s.Product(`{"source_id":"shoe","name":"Shoe"}`)
	s.collection(`{"name":"shoes","products":[{"id":"shoe"}]}`)
	s.tier(campaign, tierOn("hat", ""))

	if got := entries(); len(got) != 2 || got[0] != first {
		t.Errorf("entries = %v, want the existing one (%p) and one more", got, first)
	}
}

func TestNewTierIsListedAtOnce(t *testing.T) {
	s := newShop(t)

	var writers sync.WaitGroup

	for writer := range 4 {
		writers.Go(func() {
			campaign, product := s.promotion(), fmt.Sprint("p", writer)

			for created := 1; created <= 10; created++ {
				s.tier(campaign, tierOn(product, ""))

				if got := s.qualify(s.request(`{"order":` + orderOf(product) + `}`)).Redeemables.Total; int(got) != created {
					t.Errorf("offers for %s = %d, want %d", product, got, created)
				}
			}
		})
	}

	writers.Wait()
}

func TestOrderByAmountUsesRedeemedLines(t *testing.T) {
	s := newShop(t)
	s.tier(s.promotion(), tierOn("shoe", ""))
	s.Create("ONE", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	s.Redeem("ONE", `,"order":{"source_id":"o1","items":[{"source_id":"shoe","quantity":1,"price":1000}]}`)

	for _, order := range []string{`{"source_id":"o1"}`, `{"source_id":"o1","amount":1000}`, `{"source_id":"o1","amount":900}`} {
		listed := int(s.wantFullScan(order).Redeemables.Total)

		var (
			req wire.RedeemRequest
			out wire.ValidationResponse
		)

		s.OK(req.Decode([]byte(`{"options":{"automatic_promotions":true},"order":` + order + `}`)))
		s.OK(s.Redemption.Validate(s.Context(), s.Call, &req, &out))

		if len(out.Redeemables) != listed {
			t.Errorf("%s: selected tiers = %d, want the %d that qualify", order, len(out.Redeemables), listed)
		}
	}
}

func TestEvaluationStopsAtDeadline(t *testing.T) {
	s := newShop(t)
	tier := s.tier(s.promotion(), tierOn("shoe", ""))

	q := s.qualifier(&s.request(`{"order":` + orderOf("shoe") + `}`).Cart)
	defer q.Release()

	expired, cancel := context.WithCancel(t.Context())
	cancel()

	_, err := q.Try(expired, &q.Offers(offerindex.Query{Kinds: allKinds})[0])
	s.Wants(err, wire.KeyUnavailable)

	_, err = q.TryTogether(expired, []wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: tier}})
	s.Wants(err, wire.KeyUnavailable)
}
