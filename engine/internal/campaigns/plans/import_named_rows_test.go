package plans

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestNamedRowsFollowTheNewestList(t *testing.T) {
	s := newTeaShop(t)
	s.apply("SKU,Percent off\nMUG|TEA,25\n")
	s.apply("SKU,Sale price\nMUG,8.00\n")

	for products, want := range map[string]struct {
		rows  int
		total int64
	}{"MUG": {1, 800}, "TEA": {1, 375}, "MUG TEA": {2, 1175}} {
		s.wantTotal(products, want.total)

		cart := s.cart("browsing", products)
		cart.Options.AutomaticPromotions = false

		query := bootstraptest.Decode[wire.QualificationRequest](t, `{"scenario":"ALL"}`)
		query.Cart.Order = cart.Order

		qualified, err := s.Qualification.Qualify(t.Context(), s.Call, query)
		s.OK(err)

		for _, row := range qualified.Redeemables.Data {
			cart.Redeemables = append(cart.Redeemables, wire.Redeemable{Object: row.Object, ID: row.ID})
		}

		var out wire.ValidationResponse
		s.OK(s.Redemption.Validate(t.Context(), s.Call, cart, &out))

		if got := out.Order.TotalAmount; got != want.total || len(cart.Redeemables) != want.rows {
			t.Errorf("%s: %d rows leave %d, want %d and %d", products, len(cart.Redeemables), got, want.rows, want.total)
		}
	}
}

func TestUnitsOutsideASetGetTheOlderPrice(t *testing.T) {
	s := newTeaShop(t)
	s.apply("SKU,Sale price\nMUG,7.00\n")
	s.apply("SKU,type,value,quantity\nMUG,bundle_price,18.00,3\n")

	s.wantTotal("MUG MUG", 1400)
	s.wantTotal("MUG MUG MUG", 1800)
	s.wantTotal("MUG MUG MUG MUG", 2500)
	s.wantTotal("MUG MUG MUG MUG MUG", 3200)
}
