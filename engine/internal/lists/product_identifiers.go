package lists

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// IndexIdentifiers builds the columns that a sale reads, for the projects in which a request would
// notice the wait. A node calls it before it becomes ready.
func (svc *Service) IndexIdentifiers(ctx context.Context) error {
	v := svc.core.Catalog.View()

	for _, p := range v.Projects() {
		if !hasManyItems(v, p.Ordinal) {
			continue
		}

		for _, d := range []listindex.Definition{productIdentifiers(), skuIdentifiers()} {
			if _, err := svc.indexes.At(ctx, v, p.Ordinal, d); err != nil {
				return err
			}
		}
	}

	return nil
}

// CardProducts returns the products that sell a campaign's gift cards, oldest first.
func (svc *Service) CardProducts(ctx context.Context, v catalog.View, campaign *catalog.Campaign) ([]*catalog.Document, error) {
	match := scope{svc, v, campaign.Project}.matcher(productIdentifiers())

	found, err := match(ctx, equalTo(termGeneratedID, campaign.ID))

	return objectsOf(found, v.Document), err
}

// identifyProducts returns the products that have one of the identifiers, directly or by a SKU.
func (s scope) identifyProducts(ctx context.Context, identifiers ...string) (listindex.Set, error) {
	match := s.matcher(productIdentifiers(), skuIdentifiers())

	return match(ctx, identifiedBy(identifiers...))
}

func productIdentifiers() listindex.Definition { return identifierColumn(productSource()) }

func skuIdentifiers() listindex.Definition { return identifierColumn(skuSource()) }

// identifierColumn holds the few terms that a sale looks up. It reads them without rendering the
// items, so it is built several times faster than the column of all terms.
func identifierColumn(items source[catalog.Document]) listindex.Definition {
	column := items.define("identifiers", func(_ catalog.View, d *catalog.Document, row listindex.Row) error {
		var body wire.Members
		body.Read(d.Body)

		addIdentifiers(row, d, body.At("metadata"))

		if d.Kind == catalog.DocumentSKU {
			row.SetOwner(d.Parent)
		}

		if campaign := body.At("gift_card.campaign"); campaign != nil {
			addTerm(row, termGeneratedID, scalarText(campaign))
		}

		return nil
	})
	column.Essential = true

	return column
}
