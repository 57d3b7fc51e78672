package pricing

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/wire"
)

// A shop may redeem the order that the validation returned instead of the one that it sent. That is
// the same cart, although the response has added free items and the catalog's metadata.

// match returns an evaluation of the quoted cart, or nil if the request has another.
func (q *Quote) match(in *Input, ws *Workspace) *Result {
	if r := q.matchExactly(in, ws); r != nil {
		return r
	}

	ordered := q.withoutAddedUnits(in.Order)

	for _, order := range []*wire.Order{ordered, in.withoutCatalogMetadata(ordered)} {
		echoed := *in
		echoed.Order = order

		if r := q.matchExactly(&echoed, ws); r != nil {
			return r
		}
	}

	return nil
}

func (q *Quote) matchExactly(in *Input, ws *Workspace) *Result {
	r := prepare(in, ws)
	if bindingOf(r, q.inputs) != q.binding {
		r.Release()
		return nil
	}

	return r
}

// withoutAddedUnits is ledger.AsOrdered, except that the quoted lines stay even if they are empty,
// because the quoted steps refer to their positions.
func (q *Quote) withoutAddedUnits(echoed *wire.Order) *wire.Order {
	order := ledger.AsOrdered(echoed)
	order.Items = nil

	for i, line := range echoed.Items {
		ordered := ledger.WithoutAdded(echoed.Items[i : i+1])
		if len(ordered) == 0 && i < q.lines {
			line.Quantity, line.Amount = wire.Some[int64](0), wire.Opt[int64]{}
			ordered = append(ordered, line)
		}

		order.Items = append(order.Items, ordered...)
	}

	return order
}

// withoutCatalogMetadata returns a copy of an order without the metadata that equals the catalog's.
func (in *Input) withoutCatalogMetadata(echoed *wire.Order) *wire.Order {
	order := *echoed
	order.Items = slices.Clone(order.Items)

	for i := range order.Items {
		line := &order.Items[i]
		product := in.Decoded.ProductsAt(in.View, in.Project.Ordinal).FindLine(line)

		var filled wire.OrderItem
		product.Fill(&filled)

		if bytes.Equal(line.Product.Metadata, filled.Product.Metadata) {
			line.Product.Metadata = nil
		}

		if bytes.Equal(line.SKU.Metadata, filled.SKU.Metadata) {
			line.SKU.Metadata = nil
		}
	}

	return &order
}
