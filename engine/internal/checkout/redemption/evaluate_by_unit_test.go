package redemption_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func TestOverlappingOffersPriceUnits(t *testing.T) {
	const (
		twoOffEach = `{"type":"AMOUNT","amount_off":200,"effect":"APPLY_TO_ITEMS_BY_QUANTITY"}`
		secondFree = `{"type":"UNIT","unit_off":1,"unit_type":"a","effect":"ADD_MISSING_ITEMS","buy":{"quantity":1}}`
	)

	cases := []struct {
		name            string
		discounts       []string
		quantity, price int
		want            int64
	}{
		{"free unit, then a sale price", []string{cheapestFreeOf(2), salePriceOn(6000, "a")}, 2, 10000, 6000},
		{"free unit, then an amount per unit", []string{cheapestFreeOf(3), twoOffEach}, 3, 1250, 2100},
		{"two bundles", []string{bundlePrice(3, 1000, "a"), bundlePrice(2, 700, "a")}, 5, 450, 1700},
		{"a paid unit qualifies once", slices.Repeat([]string{cheapestFreeOf(2)}, 5), 6, 1000, 3000},
		{"a paid unit earns one gift", slices.Repeat([]string{secondFree}, 5), 4, 1000, 2000},
	}

	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := newStorefront(t)

			var codes []string
			for _, discount := range tc.discounts {
				codes = append(codes, s.offer(discount))
			}

			s.sell(tc.want, withCodes(codes...), orderOf("merged", fmt.Sprintf("%d*a@%d", tc.quantity, tc.price)))
			s.sell(tc.want, withCodes(codes...), orderOf("split", strings.Repeat(fmt.Sprintf("1*a@%d ", tc.price), tc.quantity)))
		})
	}
}

func TestLaterRequestFindsTheAllocationOnOtherLines(t *testing.T) {
	s := newStorefront(t)

	s.sell(30000, withCodes(s.offer(cheapestFreeOf(2))), orderOf("o", "2*a@10000 1*b@20000"))
	sale := s.sell(26000, withCodes(s.offer(salePriceOn(6000, "a"))), orderOf("o", "1*b@20000 1*a@10000 1*a@10000"))

	s.takeBack(13333, sale, "b", wire.PolicyKeep) // it earned the free unit, and has two thirds of that discount
}

func TestReturnsReadTheAllocation(t *testing.T) {
	t.Run("withheld units return first", func(t *testing.T) {
		s := newStorefront(t)
		flash := s.offer(salePriceOn(5000, "a"), campaignLimit("units", 2))
		sale := s.sell(18000, withCodes(flash, s.offer(percentOffOrder(10))), orderOf("o", "3*a@10000"))

		s.takeBack(9000, sale, "a", wire.PolicyKeep)
		s.wantUsed(flash, 2)
		s.takeBack(4500, sale, "a", wire.PolicyKeep)
		s.wantUsed(flash, 1)
	})

	t.Run("a required unit returns at the average", func(t *testing.T) {
		s := newStorefront(t)
		flash := s.offer(salePriceOn(5000, "a"), campaignLimit("units", 1))
		sale := s.sell(10000, withCodes(flash, s.offer(cheapestFreeOf(2))), orderOf("o", "2*a@10000"))

		s.takeBack(5000, sale, "a", wire.PolicyKeep)
	})

	t.Run("an uncollected discount keeps its unit", func(t *testing.T) {
		s := newStorefront(t)
		bundle := s.offer(bundlePrice(2, 2000, "a b"), campaignLimit("units", 2))
		sale := s.sell(5000, withCodes(bundle), orderOf("o", "1*a@1000 1*b@5000 1*c@3000"))

		s.takeBack(0, sale, "a", wire.PolicyRecompute)
		s.takeBack(3000, sale, "c", wire.PolicyKeep)
		s.wantUsed(bundle, 1)
		s.takeBack(2000, sale, "b", wire.PolicyKeep)
		s.wantUsed(bundle, 0)
	})

	t.Run("KEEP follows RECOMPUTE", func(t *testing.T) {
		s := newStorefront(t)
		sale := s.sell(8000, withCodes(s.offer(bundlePrice(3, 3000, "a"))), orderOf("o", "3*a@1500 1*b@5000"))

		s.takeBack(0, sale, "a", wire.PolicyRecompute)
		s.takeBack(5000, sale, "b", wire.PolicyKeep)
		s.takeBack(1500, sale, "a", wire.PolicyKeep)
	})
}

func TestItemsFirst(t *testing.T) {
	s := newStorefront(t)
	s.setStacking(catalog.StackingPatch{Sorting: catalog.Set(wire.SortItemsFirst)})
	code, sale := s.offer(amountOffOrder(1000)), s.offer(salePriceOn(5000, "a"))

	s.sell(4000, withCodes(code, sale), orderOf("1", "1*a@10000"))
	s.sell(4000, withCodes(sale, code), orderOf("2", "1*a@10000"))
}

func TestOneItemDiscountPerUnit(t *testing.T) {
	s := newStorefront(t)
	s.setStacking(catalog.StackingPatch{Products: catalog.Set(wire.ProductsOnce)})

	codes := withCodes(s.offer(salePriceOn(8000, "a")), s.offer(salePriceOn(5000, "a b")), s.offer(bundlePrice(2, 100, "a b")), s.offer(percentOffOrder(10)))
	out := s.sell(11700, codes, orderOf("o", "1*a@10000 1*b@10000"))

	if len(out.Skipped) != 1 {
		t.Errorf("skipped codes = %d, want the bundle", len(out.Skipped))
	}
}

func TestBestDealFindsTheBestOfEight(t *testing.T) {
	s := newStorefront(t)
	s.setStacking(catalog.StackingPatch{Applicable: catalog.Set[int64](2)})

	var codes []string
	for price := 5600; price >= 5000; price -= 100 {
		codes = append(codes, s.offer(salePriceOn(price, "a")))
	}

	s.sell(11000, withCodes(append(codes, s.offer(salePriceOn(6000, "b")))...), orderOf("o", "1*a@10000 1*b@10000"))
}
