package redemption

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/wire"
)

// A shop may redeem the order that the validation returned instead of the one that it sent. That is
// the same cart, although the response has added free items and the catalog's metadata.

// match returns an evaluation of the quoted cart, or nil if the request has another.
func (q *priceQuote) match(in *Input) *Evaluation {
	if ev := q.matchExactly(in); ev != nil {
		return ev
	}

	intended := in.paid.intended
	ordered := q.withoutAddedUnits(in.effectiveOrder())

	for _, order := range []*wire.Order{ordered, in.withoutCatalogMetadata(ordered)} {
		in.paid.intended = order

		if ev := q.matchExactly(in); ev != nil {
			return ev
		}
	}

	in.paid.intended = intended

	return nil
}

func (q *priceQuote) matchExactly(in *Input) *Evaluation {
	ev := prepareEvaluation(in, nil)
	if ev.binding(q.inputs) != q.binding {
		ev.Release()
		return nil
	}

	return ev
}

// withoutAddedUnits is ledger.AsOrdered, except that the quoted lines stay even if they are empty,
// because the quoted steps refer to their positions.
func (q *priceQuote) withoutAddedUnits(echoed *wire.Order) *wire.Order {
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
		product := in.Service.domain.LineProduct(in.View, in.Project.Ordinal, line)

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
