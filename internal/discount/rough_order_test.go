package discount

import (
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestRanksDoNotDependOnTheRoughOrder(t *testing.T) {
	t.Parallel()

	random := suite.Rand(t)
	id := func() string {
		return []string{"", "a", "sku-", "sku-000000000"}[random.IntN(4)] + []string{"", "1", "2", "\xff"}[random.IntN(4)]
	}

	var s Stack

	for range 2000 {
		order := Order{Items: make([]Item, 1+random.IntN(6))}
		for i := range order.Items {
			order.Items[i] = Item{SourceID: id(), ProductID: id(), SKUID: id(), Quantity: 1, Price: random.Int64N(2), HasPrice: true}
		}

		s.Start(&order)
		runs := s.Runs()

		for a := range runs {
			for b := range runs {
				if got, want := runs[a].Article < runs[b].Article, s.compareArticles(a, b) < 0; got != want {
					t.Fatalf("line %d precedes line %d of %v: %t, want %t", a, b, order.Items, got, want)
				}
			}
		}
	}
}

func TestRoughOrderSkipsASharedPrefix(t *testing.T) {
	t.Parallel()

	var items []Item
	for _, number := range []int{30, 10, 20} {
		items = append(items, Item{SKUID: fmt.Sprint("a-long-shared-prefix-", number)})
	}

	got := appendRoughOrder(nil, append(items, Item{ProductID: ShippingUnit}))
	if want := []int{3, 1, 2, 0}; !slices.Equal(got, want) {
		t.Errorf("order = %v, want %v", got, want)
	}
}
