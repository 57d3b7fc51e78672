package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Records before format 8 have no stored coverage, and must count alike.
func TestStoredCoverageEqualsTheDerivedOne(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		discount string
		want     discount.Volume
	}{
		"item discount":    {percentOffItems(30, "shoe"), discount.Volume{Units: 2, Amount: 20000}},
		"order discount":   {percentOffOrder(10), discount.Volume{Units: 3, Amount: 22000}},
		"added gift":       {`{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}`, discount.Volume{Units: 1, Amount: 4000}},
		"gift in the cart": {`{"type":"UNIT","unit_off":1,"unit_type":"cap","effect":"ADD_MISSING_ITEMS"}`, discount.Volume{Units: 1, Amount: 2000}},
	} {
		inTermsShop(t, name, func(s termsShop) {
			s.Product(`{"source_id":"mug","price":4000}`)
			s.promotion("offer", tc.discount)
			s.sellPaid("2*shoe@10000 1*cap@2000")

			order, err := s.Orders.ReadOrder(s.Context(), &s.Call, "o")
			s.OK(err)

			_, err = order.Ledger()
			s.OK(err)

			sale, reader := order.Stored(0), s.OrderState.NewItemReader(0)
			redemption := sale.Children[0]

			if stored := reader.Sold(&redemption, nil); stored != tc.want {
				s.Errorf("stored coverage = %v, want %v", stored, tc.want)
			}

			isCoverage := func(tag journal.Tag) bool { return tag == journal.TagCoverage }
			redemption.Details = journal.ChangeDetails(redemption.Details, isCoverage, func(journal.Tag, []byte) []byte { return nil })

			if derived := s.OrderState.NewItemReader(0).Sold(&redemption, sale.Parent.Details); derived != tc.want {
				s.Errorf("derived coverage = %v, want %v", derived, tc.want)
			}
		})
	}
}
