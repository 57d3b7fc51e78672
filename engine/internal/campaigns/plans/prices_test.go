package plans

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const priceColumns = "id,type,value,quantity,products,collections,sale,start_date,expiration_date\n"

func pricesOf(plan *wire.PromotionPlan) string {
	var rows []string

	for _, price := range plan.Prices {
		row := price.ID

		if p := price.Product; p != nil {
			row += fmt.Sprintf(" %s %d>%d", p.Name, p.RegularAmount, p.FinalAmount)
			for _, other := range p.StackedWith {
				row += " +" + other.ID
			}
		}

		rows = append(rows, row)
	}

	return strings.Join(rows, "; ")
}

func TestPrices(t *testing.T) {
	s := newTeaShop(t)
	s.Product(`{"source_id":"UNPRICED"}`)
	s.Product(`{"source_id":"POT","name":"Pot","price":2000}`)
	s.SKU("POT", `{"source_id":"POT-L","sku":"large","price":3000,"metadata":{"size":"L"}}`)
	small := s.SKU("POT", `{"source_id":"POT-S","sku":"small","price":1000}`)
	urn := s.Product(`{"source_id":"URN","price":9000}`)

	_, err := s.Collection(`{"name":"Large","type":"AUTO_UPDATE","filter":{"metadata.size":{"conditions":{"$is":["L"]}}}}`)
	s.OK(err)

	_, err = s.Collection(fmt.Sprintf(`{"name":"Mixed","type":"STATIC","products":[{"object":"product","id":%q},{"object":"sku","id":%q}]}`, urn.ID, small.ID))
	s.OK(err)

	for name, test := range map[string]struct{ rows, prices, note string }{
		"deepest first":   {"A,percent_off,10,,MUG,,,,\nB,amount_off,1,,TEA|MINT,,,,", "B MINT 400>300; A MUG 900>810", ""},
		"free":            {"A,amount_off,10,,MUG,,,,", "A MUG 900>0", "free: 1 (A)"},
		"free by terms":   {"A,percent_off,100,,MUG,,,,\nB,percent_off,100,,UNPRICED,,,,", "A MUG 900>0; B", "free: 2 (A, B)"},
		"stacked":         {"A,percent_off,50,,TEA,,yes,,\nB,amount_off,2.50,,TEA,,,,", "A TEA 500>0 +B; B TEA 500>0 +A", "free: 2 (A, B)"},
		"on other days":   {"A,percent_off,50,,TEA,,yes,2027-01-14,2027-01-31\nB,amount_off,2.50,,TEA,,,2027-02-01,2027-02-28", "A TEA 500>250; B TEA 500>250", ""},
		"steep":           {"A,unit_price,0.90,,MUG,,,,", "A MUG 900>90", "or more: 1 (A)"},
		"nearly steep":    {"A,unit_price,0.91,,MUG,,,,", "A MUG 900>91", ""},
		"multibuy":        {"A,free_units,1,3,TEA,,,,", "A TEA 1500>1000", ""},
		"collection":      {"A,amount_off,1,,,Drinks,,,", "A MINT 400>300", ""},
		"all products":    {"A,unit_price,18,,*,,,,", "A URN 9000>1800", ""},
		"cheapest SKU":    {"A,amount_off,10,,POT,,,,", "A Pot, small 1000>0", "free: 1 (A)"},
		"dearest SKU":     {"A,unit_price,15,,POT,,,,", "A Pot, large 3000>1500", ""},
		"filtered SKU":    {"A,percent_off,10,,,Large,,,", "A Pot, large 3000>2700", ""},
		"listed SKU":      {"A,amount_off,5,,,Mixed,,,", "A Pot, small 1000>500", ""},
		"without a price": {"A,amount_off,500,,UNPRICED,,,,", "A", ""},
		"never selected":  {"A,percent_off,10,,MUG,,,,\nB,percent_off,20,,MUG,,,,", "B MUG 900>720; A", ""},
		"ended":           {"A,amount_off,10,,MUG,,,,2027-01-01", "", "paused: 1 (A)"},
	} {
		plan := s.preview(priceColumns + test.rows + "\n")
		if got := pricesOf(plan); got != test.prices {
			t.Errorf("%s: prices = %q, want %q; errors %v", name, got, test.prices, plan.Errors)
		}

		notes := strings.Join(plan.Notes, "\n")
		if !strings.HasSuffix(notes, test.note) || test.note == "" && notes != "" {
			t.Errorf("%s: notes = %q, want %q", name, notes, test.note)
		}
	}
}

func TestPricesAgreeWithCheckout(t *testing.T) {
	rng := suite.Rand(t)
	s := newTeaShop(t)

	for round := range 20 {
		file := fmt.Sprintf("id,name,type,value,products,sale\nA,%[1]d,percent_off,%[2]d,MUG,yes\nB,%[1]d,amount_off,%[3]d,MUG,\nC,%[1]d,unit_price,%[4]d,MUG,\n",
			round, 1+rng.IntN(90), 1+rng.IntN(5), 1+rng.IntN(9))

		s.wantTotal("MUG", s.stored(s.apply(file)).Prices[0].Product.FinalAmount)
	}
}

func TestRivalsShareAChannel(t *testing.T) {
	running := []*qualification.Contender{
		{Campaign: &catalog.Campaign{Name: "all", InStore: true}},
		{Campaign: &catalog.Campaign{Name: "web"}},
		{Campaign: &catalog.Campaign{Name: "club"}, HasRules: true},
		{Campaign: &catalog.Campaign{Name: "north", InStore: true, Branches: []string{"N"}}},
		{Campaign: &catalog.Campaign{Name: "south", InStore: true, Branches: []string{"S"}}},
	}

	for i, want := range [][]string{
		{"all web", "all web club", "all", "all north", "all south"},
		{"all web", "all web club"},
		{"all web club"},
		{"all north"},
	} {
		var got []string

		for rivals := range rivalsOf(running[i], running) {
			var names []string
			for _, c := range rivals {
				names = append(names, c.Campaign.Name)
			}

			got = append(got, strings.Join(names, " "))
		}

		if !slices.Equal(got, want) {
			t.Errorf("rivals of %s = %q, want %q", running[i].Campaign.Name, got, want)
		}
	}
}

func TestNotesNameRestartedRows(t *testing.T) {
	const file = "id,type,value,products,start_date,expiration_date,active\nA,percent_off,20,TEA,2027-01-05,2027-01-31,yes\n"

	for action, want := range map[string]string{wire.PromotionsEnd: "ended promotion: 1 (A)", wire.PromotionsDisable: "paused promotion: 1 (A)"} {
		s := newTeaShop(t)
		s.apply(file)
		s.stopAll(action)

		if notes := s.preview(file).Notes; len(notes) != 1 || !strings.HasSuffix(notes[0], want) {
			t.Errorf("notes after %s = %q, want %q", action, notes, want)
		}
	}
}

func TestBudgetForSeveralTiers(t *testing.T) {
	s := newTeaShop(t)
	s.promote("Ladder", `,"source_id":"L"`, `{"type":"PERCENT","percent_off":5}`, `{"type":"PERCENT","percent_off":9}`)

	s.wantCounts(s.preview("id,budget\nL,100.00\n"), wire.PlanCounts{Changed: 1})
}

func TestStoredPrices(t *testing.T) {
	const want = "A TEA 500>400"

	s := newTeaShop(t)
	plan := s.stored(s.apply("id,type,value,products\nA,percent_off,20,TEA\n"))

	if got := pricesOf(plan); got != want || plan.Changes[0].CampaignID == "" {
		t.Errorf("prices = %q, want %q; campaign %q", got, want, plan.Changes[0].CampaignID)
	}
}
