package orderstate

import (
	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// appendVolumes appends the quantity and cost of each stored line. Unlike wire.DecodeItems, it skips the
// other fields and does not allocate.
func appendVolumes(dst []promo.Volume, stored []byte) ([]promo.Volume, error) {
	if len(stored) == 0 {
		return dst, nil
	}

	err := jx.DecodeBytes(stored).Arr(func(d *jx.Decoder) error {
		var line wire.OrderItem
		err := d.ObjBytes(func(d *jx.Decoder, key []byte) error { return readLineField(d, key, &line) })

		item := domain.ToItem(&line)
		dst = append(dst, promo.Volume{Units: item.Quantity, Amount: ledger.CostOf(&item)})

		return err
	})

	return dst, err
}

func readLineField(d *jx.Decoder, key []byte, line *wire.OrderItem) error {
	switch string(key) {
	case "quantity":
		return readNumber(d, &line.Quantity)
	case "price":
		return readNumber(d, &line.Price)
	case "amount":
		return readNumber(d, &line.Amount)
	case "product":
		return readPrice(d, &line.Product.Price)
	case "sku":
		return readPrice(d, &line.SKU.Price)
	}

	return d.Skip()
}

// readPrice reads the price of a line's product or SKU.
func readPrice(d *jx.Decoder, price *wire.Opt[int64]) error {
	return d.ObjBytes(func(d *jx.Decoder, key []byte) error {
		if string(key) != "price" {
			return d.Skip()
		}

		return readNumber(d, price)
	})
}

func readNumber(d *jx.Decoder, dst *wire.Opt[int64]) error {
	if d.Next() == jx.Null {
		return d.Null()
	}

	n, err := d.Int64()
	*dst = wire.Some(n)

	return err
}
