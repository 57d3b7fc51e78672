package redemption_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

func describePromotions(list *wire.List[wire.ProductPromotion]) string {
	var rows []string

	for _, p := range list.Data {
		row := p.CampaignName + " " + p.State + " " + p.Role
		for _, collection := range p.Collections {
			row += " in " + collection.Name
		}

		if p.SKUIDs != nil {
			row += fmt.Sprintf(" on %d", len(p.SKUIDs))
		}

		rows = append(rows, row)
	}

	return strings.Join(rows, ", ")
}

func TestProductPromotions(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	s.Product(`{"source_id":"shoe","price":9000,"metadata":{"brand":"acme"}}`)
	s.Product(`{"source_id":"bag","price":4000}`)
	s.SKU("shoe", `{"source_id":"shoe-40"}`)
	s.SKU("shoe", `{"source_id":"shoe-41"}`)

	_, err := s.Collection(`{"name":"Acme","type":"AUTO_UPDATE","filter":{"metadata.brand":{"conditions":{"$is":["acme"]}}}}`)
	s.OK(err)

	exceptShoes := `{"name":"no shoes","applicable_to":{"excluded":[{"object":"product","source_id":"shoe"}]}}`
	rule, err := s.Campaigns.CreateValidationRule(s.Context(), s.Call, bootstraptest.Decode[wire.ValidationRuleCreate](s, exceptShoes))
	s.OK(err)

	const tenPercentOn = `{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[%s]}`
	inHours := func(field string, hours time.Duration) string {
		return fmt.Sprintf("%q:%q", field, s.Core.Clock.Now().Add(hours*time.Hour).Format(time.RFC3339))
	}

	s.promotion("later", percentOffItems(10, "shoe"), inHours("start_date", 5))
	s.promotion("brand", fmt.Sprintf(tenPercentOn, `{"object":"products_collection","id":"Acme"}`))
	s.promotion("size", fmt.Sprintf(tenPercentOn, `{"object":"sku","source_id":"shoe-41"}`))
	s.promotion("gift", bagWithShoes)
	s.promotion("set", `{"type":"PERCENT","percent_off":50,"bundle":[`+
		`{"quantity":1,"of":[{"source_id":"bag"}],"full_price":true},{"quantity":1,"of":[{"source_id":"shoe"}]}]}`)
	s.promotion("rest", `{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS"}`, `"validation_rules":["`+rule.ID+`"]`)
	s.promotion("order", percentOffOrder(5))
	s.promotion("paused", percentOffItems(10, "shoe"))
	s.disable("paused")
	s.promotion("ended", percentOffItems(10, "shoe"), inHours("expiration_date", 1))
	s.Advance(time.Hour)

	for _, test := range []struct {
		product string
		page    queries.Page
		hasMore bool
		want    string
	}{
		{"shoe", queries.Page{Limit: 3}, true, "brand running discounted in Acme, size running discounted on 1, gift running required"},
		{"shoe", queries.Page{Limit: 3, Number: 2}, false, "set running discounted, later scheduled discounted"},
		{"shoe", queries.Page{Limit: 3, Number: 3}, false, ""},
		{"bag", queries.Page{}, false, "gift running gift, set running required, rest running discounted"},
	} {
		list, err := s.Reports.ProductPromotions(s.Context(), s.Call, test.product, test.page)
		s.OK(err)

		if got := describePromotions(list); got != test.want || list.HasMore != test.hasMore {
			t.Errorf("%s, page %d = %q, %t, want %q, %t", test.product, test.page.Number, got, list.HasMore, test.want, test.hasMore)
		}
	}

	list, err := s.Reports.SKUPromotions(s.Context(), s.Call, "shoe-40", queries.Page{Limit: 2})
	s.OK(err)

	if got, want := describePromotions(list), "brand running discounted in Acme, gift running required"; got != want {
		t.Errorf("promotions of a SKU = %q, want %q", got, want)
	}

	_, err = s.Reports.ProductPromotions(s.Context(), s.Call, "none", queries.Page{})
	s.Wants(err, wire.KeyNotFound)
}
