package qualification_test

import (
	"encoding/binary"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// In these benchmarks, tier N has its own rule and discounts collection cN, which lists product pN.

const (
	matchingTiers = 10
	campaignTiers = 200 // the most that a campaign can have
)

func numberedRule(n int) string {
	return fmt.Sprintf(`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}}}`, 1+200*n)
}

func numberedDiscount(n int) string {
	return fmt.Sprintf(`{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"products_collection","id":"c%d"}]}`, n)
}

// loadTiers writes straight to the catalog, which takes a fraction of the API's commands. Each
// matching tier has its own campaign.
func (s shop) loadTiers(count int) {
	for first := 0; first < count; {
		size := min(50, count-first)
		if first < matchingTiers {
			size = 1
		}

		s.loadCampaign(first, size)
		first += size
	}
}

func (s shop) loadCampaign(first, size int) {
	id := s.promotion()
	project := domain.ProjectOf(&s.Call, s.Core.Catalog.View())
	campaign, _ := s.Core.Catalog.View().CampaignByRef(project.Ordinal, id)
	encode := func(v any) []byte { return []byte(domain.MustJSON(v)) }

	var products, others []catalog.DocumentEntry
	for n := first; n < first+size; n++ {
		products = append(products, catalog.DocumentEntry{Kind: catalog.DocumentProduct, Key: fmt.Sprint("p", n), Body: []byte(`{"name":"P"}`)})
	}

	product := uint64(s.change(&catalog.PutDocuments{Project: project.Ordinal, Documents: products}).Ordinal)

	for n := first; n < first+size; n++ {
		discount, err := s.Domain.CompileDiscount(&s.Call, bootstraptest.Decode[wire.Discount](s, numberedDiscount(n)), "", wire.KeyInvalidPayload)
		s.OK(err)

		rule := s.change(&catalog.CreateRule{Project: project.Ordinal, Definition: []byte(numberedRule(n))})
		tier := s.change(&catalog.PutDocument{Project: project.Ordinal, Kind: catalog.DocumentTier, Campaign: campaign.Ordinal,
			Body: encode(offerterms.TierBody{Name: "T", Discount: discount, Hierarchy: 1})})

		members := map[string][]byte{"list": binary.LittleEndian.AppendUint64(nil, product+uint64(n-first))}
		terms := offerterms.CodeTerms{Code: tier.ID, Rule: rule.ID}

		others = append(others,
			catalog.DocumentEntry{Kind: catalog.DocumentCollection, Key: fmt.Sprint("c", n), Body: []byte(`{"type":"STATIC"}`)},
			catalog.DocumentEntry{Kind: catalog.DocumentMembers, Within: len(others) + 1, Body: encode(members)},
			catalog.DocumentEntry{Kind: catalog.DocumentTerms, Key: s.Domain.TermsKey(project, []byte(tier.ID)), Body: encode(terms)},
		)
	}

	s.change(&catalog.PutDocuments{Project: project.Ordinal, Documents: others})
}

func liveHeapMiB() float64 {
	var stats runtime.MemStats

	runtime.GC()
	runtime.ReadMemStats(&stats)

	return float64(stats.HeapAlloc) / (1 << 20)
}

// BenchmarkLiveTiers prices a cart of 10 lines that matches 10 tiers.
func BenchmarkLiveTiers(b *testing.B) {
	for _, tiers := range []int{100, 10_000} {
		b.Run(fmt.Sprint("tiers=", tiers), func(b *testing.B) {
			s := newShop(b)
			s.loadTiers(tiers)
			benchmarkCart(b, s)
		})
	}
}

func benchmarkCart(b *testing.B, s shop) {
	var lines []string
	for n := range matchingTiers {
		lines = append(lines, fmt.Sprintf(`{"source_id":"p%d","quantity":1,"price":1000}`, n))
	}

	order := `{"order":{"items":[` + strings.Join(lines, ",") + `]}`
	listing := s.request(order + "}")

	var automatic wire.RedeemRequest
	s.OK(automatic.Decode([]byte(order + `,"options":{"automatic_promotions":true}}`)))

	heap, start := liveHeapMiB(), time.Now()
	s.qualify(listing) // builds the index and fills the caches
	build := time.Since(start)
	heap = liveHeapMiB() - heap

	b.Run("validation", func(b *testing.B) {
		for b.Loop() {
			var out wire.ValidationResponse
			if err := s.Redemption.Validate(b.Context(), s.Call, &automatic, &out); err != nil || out.Order.TotalAmount != 9000 {
				b.Fatalf("order = %+v (%v), want a total of 9000", out.Order, err)
			}
		}

		b.ReportMetric(heap, "index+caches-MiB")
		b.ReportMetric(build.Seconds(), "first-request-s")
	})

	b.Run("qualification", func(b *testing.B) {
		for b.Loop() {
			if out := s.qualify(listing); out.Redeemables.Total != matchingTiers || len(out.Near) != 5 {
				b.Fatalf("%d offers and %d near misses, want %d and 5", out.Redeemables.Total, len(out.Near), matchingTiers)
			}
		}
	})
}

// BenchmarkFillProject creates the most tiers that a project can have, as a client would. It reports
// the time for the first and the last thousand.
func BenchmarkFillProject(b *testing.B) {
	for b.Loop() {
		s := newShop(b)

		var took [10]time.Duration
		for thousand := range took {
			start := time.Now()
			s.createTiers(1000*thousand, 1000)
			took[thousand] = time.Since(start)
		}

		extra := bootstraptest.Decode[wire.PromotionTierCreate](b, tierOn("p0", ""))
		_, err := s.Campaigns.CreatePromotionTier(b.Context(), s.Call, s.promotion(), extra)
		s.Wants(err, wire.KeyInvalidPayload)

		b.ReportMetric(took[0].Seconds(), "first-1000-s")
		b.ReportMetric(took[len(took)-1].Seconds(), "last-1000-s")
	}
}

func (s shop) createTiers(first, count int) {
	var campaign string

	for n := first; n < first+count; n++ {
		if n%campaignTiers == 0 {
			campaign = s.promotion()
		}

		s.Product(fmt.Sprintf(`{"source_id":"p%d","name":"P"}`, n))
		s.collection(fmt.Sprintf(`{"name":"c%d","products":[{"id":"p%[1]d"}]}`, n))
		s.tier(campaign, fmt.Sprintf(`{"name":"T","validation_rules":[%q],"action":{"discount":%s}}`, s.rule(numberedRule(n)), numberedDiscount(n)))
	}
}
