package orderstate

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

func TestVolumesEqualTheDecodedLines(t *testing.T) {
	t.Parallel()

	random := suite.Rand(t)
	texts := []string{"", "tea", "price", `","price":7,"x":"`, `}\`, "{ü"}

	text := func() string { return texts[random.IntN(len(texts))] }
	number := func() wire.Opt[int64] {
		if random.IntN(3) == 0 {
			return wire.Opt[int64]{}
		}

		return wire.Some(random.Int64N(1 << random.IntN(20)))
	}

	for range 2000 {
		var order discount.Order

		items := make([]wire.OrderItem, random.IntN(4))
		for i := range items {
			items[i] = wire.OrderItem{
				SourceID: text(), Quantity: number(), Price: number(), Amount: number(), InitialAmount: number(),
				Product:  wire.ItemProduct{Name: text(), Price: number()},
				Metadata: wire.Raw(`{"amount":9,"parts":[{"price":1},{"quantity":2}]}`),
			}
			order.Items = append(order.Items, orderlines.ToItem(&items[i]))
		}

		stored := wire.AppendItems(nil, items)
		if got, err := readVolumes(nil, stored); err != nil || !slices.Equal(got, order.Volumes()) {
			t.Fatalf("volumes of %s = %v, %v, want %v", stored, got, err, order.Volumes())
		}
	}
}
