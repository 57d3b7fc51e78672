package plans

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const oneWeek = 7 * 24 * time.Hour

func (s *teaShop) wantLiveRows(want int) {
	s.Helper()

	v := s.Core.Catalog.View().At(s.Core.Clock.UnixMilli())
	if got := len(slices.Collect(v.LiveCampaigns(s.Call.Caller.Project))); got != want {
		s.Errorf("live rows = %d, want %d", got, want)
	}
}

func (s *teaShop) wantNote(file, prefix string) {
	s.Helper()

	if notes := s.preview(file).Notes; !slices.ContainsFunc(notes, func(note string) bool { return strings.HasPrefix(note, prefix) }) {
		s.Errorf("notes = %q, want %q", notes, prefix)
	}
}

func TestWeeklyListRetiresItsPredecessor(t *testing.T) {
	s := newTeaShop(t)

	var job string

	for week := range 5 {
		start := time.UnixMilli(s.Core.Clock.UnixMilli()).UTC().AddDate(0, 0, 1).Format(time.DateOnly)
		job = s.apply(fmt.Sprintf("SKU,Sale price,From\nMUG,8.%02d,%s\nTEA,4.00,%[2]s\n", week, start))

		s.Advance(oneWeek)
		s.wantTotal("MUG", 800+int64(week))
		s.wantLiveRows(2)
	}

	undone := s.undo(job)
	s.Advance(time.Minute)
	s.wantTotal("MUG", 803)
	s.wantLiveRows(2)

	s.undo(undone.AsyncActionID)
	s.Advance(time.Minute)
	s.wantTotal("MUG", 804)

	_, err := s.Core.CatLog.Snapshot(t.Context())
	s.OK(err)

	s.Close()
	s.Open()
	s.plans = New(s.Base)

	s.undo(s.apply("SKU,Sale price\nMUG,1.00\n"))
	s.Advance(time.Minute)
	s.wantTotal("MUG", 804)
	s.wantLiveRows(2)
}

// addProducts returns a price list for them. count must be a multiple of 500.
func (s *teaShop) addProducts(count int) string {
	file := []byte("SKU,Sale price\n")

	for first := 0; first < count; first += 500 {
		put := &catalog.PutDocuments{Project: s.Call.Caller.Project}

		for i := first; i < first+500; i++ {
			put.Documents = append(put.Documents, catalog.DocumentEntry{Kind: catalog.DocumentProduct, Key: fmt.Sprint("P", i), Body: []byte(`{"price":1000}`)})
			file = fmt.Appendf(file, "P%d,6.%02d\n", i, i%100)
		}

		_, err := s.Core.ChangeCatalog(s.Context(), &s.Call, core.OpUpdate, nil, put)
		s.OK(err)
	}

	return string(file)
}

// The undo is one command, which the race detector slows beyond a request's timeout.
//
//test:norace
func TestLargestListLoadsAndIsUndoneAtOnce(t *testing.T) {
	s := newTeaShop(t)
	size := suite.Size(catalog.PlanChangesMax+500, catalog.PlanPricesMax)

	job := s.apply(s.addProducts(size))
	s.wantTotal("P0 P5499", 600+699)

	s.apply(teaWeek)

	for _, quota := range s.Core.Catalog.View().Quotas(s.Call.Caller.Project) {
		if quota.Quota == catalog.QuotaLiveTiers && quota.Used != 3 {
			t.Errorf("promotion tiers = %d, want the 3 that are in no price list", quota.Used)
		}
	}

	s.wantCounts(s.undo(job), wire.PlanCounts{Ended: int64(size)})
	s.Advance(time.Minute)
	s.wantTotal("P0 P5499", 2000)
}

func TestRepeatedRowBelongsToBothLists(t *testing.T) {
	const second = "SKU,Sale price\nMUG,6.00\nTEA,4.00\n"

	s := newTeaShop(t)
	first := s.apply("SKU,Sale price\nMUG,6.00\nTEA,1.00\n")

	s.wantCounts(s.preview(second), wire.PlanCounts{New: 1, Unchanged: 1})
	s.wantNote(second, "Earlier prices that this list ends or shortens: 1 (price:TEA)")

	job := s.apply(second)

	s.undo(first)
	s.Advance(time.Minute)
	s.wantTotal("MUG TEA", 1000)

	s.undo(job)
	s.Advance(time.Minute)
	s.wantTotal("MUG TEA", 1400)
}

func TestPriceIDNamesTheNewestRow(t *testing.T) {
	const inside = "SKU,Sale price,To\nMUG,8.00,2027-01-21\nTEA,,\n"

	s := newTeaShop(t)
	s.apply("SKU,Sale price\nMUG,6.00\nTEA,4.00\n")
	s.wantNote(inside, "Earlier prices that apply again when rows of this list have ended: 2")

	job := s.apply(inside)
	s.sell("first", "MUG TEA")
	s.wantCounts(s.preview(s.export()), wire.PlanCounts{Unchanged: 4})

	if marked := strings.Count(s.export(), ",price_list,"); marked != 3 {
		t.Errorf("rows that no file can create = %d, want the two earlier ones and the blank one", marked)
	}

	results, err := s.plans.PromotionPlanResults(t.Context(), s.Call, job)
	if s.OK(err); len(results.Data) != 2 || results.Data[0].Currencies[0].CostAmount != 100 {
		t.Errorf("results = %v, want two rows, of which the first costs 100", results.Data)
	}

	s.apply("id,value\nprice:MUG,7.00\n")
	s.wantTotal("MUG TEA", 700+500)

	_, err = s.plans.ChangePromotions(t.Context(), s.Call, &wire.PromotionsChange{Action: wire.PromotionsEnd, IDs: []string{"price:MUG"}})
	s.OK(err)
	s.Advance(oneWeek)
	s.wantTotal("MUG TEA", 900+400)
}

func TestStoppingARowBringsBackNoReplacedPrice(t *testing.T) {
	s := newTeaShop(t)
	s.apply("SKU,Sale price\nMUG,1.00\nTEA,1.00\n")
	s.apply("SKU,Sale price,To\nMUG,8.00,\nTEA,4.00,2027-01-31\n")

	s.apply("id,active\nprice:MUG,no\nprice:TEA,no\n")
	s.Advance(time.Minute)
	s.wantTotal("MUG TEA", 900+500)
}

func TestSpecificRowIsAnExceptionWithinItsList(t *testing.T) {
	const header = "SKU,Collection,Sale price,Discount %,From,To\n"

	for name, test := range map[string]struct {
		rows string
		want [2]int64 // tea, this week and the next
	}{
		"blank beside all":        {"TEA,,,,,\n*,,,20,,", [2]int64{500, 500}},
		"product in a collection": {"TEA,,4.50,,,2027-01-21\n,Drinks,,50,,", [2]int64{450, 250}},
		"collection beside all":   {",Drinks,,10,,\n*,,,20,,", [2]int64{450, 450}},
		"later start":             {"TEA,,,30,2027-01-22,\nTEA,,3.00,,2027-01-01,", [2]int64{300, 350}},
		"equally specific":        {"TEA|MUG,,,10,,\nTEA|MINT,,,20,,", [2]int64{400, 400}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTeaShop(t)
			s.apply(header + test.rows)
			s.wantCounts(s.preview(header+test.rows), wire.PlanCounts{Unchanged: 2})

			for _, want := range test.want {
				s.wantTotal("TEA", want)
				s.Advance(oneWeek)
			}
		})
	}
}

func TestRowCoversOnlyWhileItsConditionsHold(t *testing.T) {
	s := newTeaShop(t)
	s.apply("SKU,Sale price\nMUG,6.00\nTEA,3.00\nMINT,3.00\n")

	const conditional = "SKU,type,value,quantity,budget,exclude_sale_items\nMUG,percent_off,20,,3.00,\nTEA,free_units,1,3,,\nMINT,percent_off,10,,,yes\n"

	s.wantNote(conditional, "Earlier prices that apply once a budget of this list is spent, or if its conditions are not met: 3")
	s.apply(conditional)

	s.wantTotal("MUG", 720)
	s.sell("first", "MUG")
	s.wantTotal("MUG", 600) // 1.20 are left, which would be 20% of that

	s.wantTotal("TEA TEA", 600)
	s.wantTotal("TEA TEA TEA", 900) // three for two would cost more than the page shows
	s.wantTotal("MINT", 300)
}

// BenchmarkListedCart prices 20 lines that are in a list of 2,000, which is the only one or has overruled another.
func BenchmarkListedCart(b *testing.B) {
	for _, variant := range []string{"newest", "overruled"} {
		b.Run(variant, func(b *testing.B) {
			w := bootstraptest.New(b, 1)
			s := &teaShop{w, New(w.Base)}

			if variant == "overruled" {
				s.apply("SKU,Discount %\n*,5\n")
			}

			s.apply(s.addProducts(2000))

			var products []string
			for i := range 20 {
				products = append(products, fmt.Sprint("P", 97*i))
			}

			cart := s.cart("browsing", strings.Join(products, " "))

			for b.Loop() {
				s.OK(s.Redemption.Validate(s.Context(), s.Call, cart, new(wire.ValidationResponse)))
			}
		})
	}
}

// One list takes 50% off MUG. A later one has MUG at 8.00 and TEA at 1.00.
func TestListsOfAnOlderFormatRankByUpload(t *testing.T) {
	w, _ := bootstraptest.Recorded(t, "format7-price-lists")
	s := &teaShop{w, New(w.Base)}

	s.apply("SKU,Sale price\nMINT,3.00\n")
	s.wantTotal("MUG MINT", 800+300)

	job := s.apply("SKU,Sale price\nTEA,4.00\n")
	s.Advance(time.Minute)
	s.wantTotal("TEA", 400)
	s.wantLiveRows(4)

	s.undo(job)
	s.Advance(time.Minute)
	s.wantTotal("TEA", 100)
}

func TestParentStandsForItsSizes(t *testing.T) {
	const file = "SKU,Sale price\nCAP,10.00\nApron,20.00\nAP-L,25.00\nSOCK-S,1.00\n"

	s := newTeaShop(t)
	s.Product(`{"source_id":"40","name":"Cap","metadata":{"Type":"variable","SKU":"CAP"}}`)
	s.Product(`{"source_id":"41","price":1500,"metadata":{"Type":"variation","Parent":"id:40"}}`)
	s.Product(`{"source_id":"42","price":1500,"metadata":{"Type":"variation","Parent":"CAP"}}`)

	for _, size := range []string{"S", "L"} {
		s.Product(`{"source_id":"AP-` + size + `","price":3000,"metadata":{"Handle":"apron","Option1 Value":"` + size + `"}}`)
		s.Product(`{"source_id":"SOCK-` + size + `","price":300,"metadata":{"item_group_id":"SOCK-S"}}`)
	}

	if row := s.preview(file).Changes[0]; row.ID != "price:40" || row.Name != "Cap" {
		t.Errorf("first row = %s, %s; want price:40, Cap", row.ID, row.Name)
	}

	s.apply(file)

	for product, want := range map[string]int64{"41": 1000, "42": 1000, "AP-S": 2000, "AP-L": 2500, "SOCK-S": 100, "SOCK-L": 300} {
		s.wantTotal(product, want)
	}

	s.apply("SKU,Sale price\nTEA,4.00\napron,\n")
	s.wantTotal("AP-S AP-L", 6000)
}

func TestFirstPriceListWaitsForTheUpgrade(t *testing.T) {
	s := newTeaShop(t, bootstraptest.Older(catalog.Format8))

	update := &catalog.UpdateProject{Project: s.Call.Caller.Project, NewestPriceList: catalog.Set(false)}
	_, err := s.Core.ChangeCatalog(s.Context(), &s.Call, core.OpUpdate, nil, update)
	s.OK(err)

	_, err = s.plans.PreviewFile(s.Context(), &s.Call, upload("SKU,Sale price\nTEA,4.00\n"))
	s.Wants(err, wire.KeyUnavailable)
}
