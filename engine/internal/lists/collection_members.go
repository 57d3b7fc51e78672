package lists

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// CollectionMembers returns the products and SKUs that a collection lists or that its filter matches,
// oldest first.
func (svc *Service) CollectionMembers(ctx context.Context, v catalog.View, p *catalog.Project, set *domain.MemberSet) ([]*catalog.Document, error) {
	var found listindex.Set

	if set.Filter == nil {
		for _, ordinal := range set.Members {
			found.Add(uint32(ordinal))
		}

		return objectsOf(found, v.Document), nil
	}

	var columns []listindex.Column

	for _, field := range set.Filter.Fields() {
		column, err := svc.indexes.At(ctx, v, p.Ordinal, memberColumn(field))
		if err != nil {
			return nil, err
		}

		columns = append(columns, column)
	}

	return objectsOf(filterRows(columns, set.Filter, svc.core.Clock.UnixMilli(), svc.domain.ZoneOfProject(p)), v.Document), nil
}

// filterRows applies a filter to the columns of its fields, which have the same rows.
func filterRows(columns []listindex.Column, filter *discount.Filter, now int64, zone *time.Location) (found listindex.Set) {
	if len(columns) == 1 { // there are far fewer values than rows
		test := newFilterTest[[]byte](filter, now, zone)
		test.readers = append(test.readers, func(value []byte) []byte { return value })
		columns[0].Select(&found, test.passes)

		return found
	}

	test := newFilterTest[uint32](filter, now, zone)
	for _, column := range columns {
		test.readers = append(test.readers, column.Reader())
	}

	for ordinal := range columns[0].Rows() {
		if test.passes(ordinal) {
			found.Add(ordinal)
		}
	}

	return found
}

// memberColumn holds a field as a collection's filter sees it, where a SKU inherits from its product.
func memberColumn(field string) listindex.Definition {
	var items productindex.Decoder // the reads of one column are never concurrent

	return itemSource().define("member "+field, func(v catalog.View, d *catalog.Document, row listindex.Row) error {
		if item := items.Decode(v, d); item.Exists() {
			row.Add(0, item.Field(field))
		}

		return nil
	})
}

// ItemsOf returns the products and SKUs that are among goods, oldest first. Products and SKUs must be
// named by their catalog IDs.
func (svc *Service) ItemsOf(ctx context.Context, v catalog.View, p *catalog.Project, goods []wire.NamedGoods) ([]*catalog.Document, error) {
	var found listindex.Set

	for _, named := range goods {
		members, includesSKUs, err := svc.membersOf(ctx, v, p, named)
		if err != nil {
			return nil, err
		}

		for _, d := range members {
			found.Add(d.Ordinal)

			if !includesSKUs {
				for _, sku := range v.DocumentsOfParent(d.Ordinal) {
					found.Add(sku.Ordinal)
				}
			}
		}
	}

	return objectsOf(found, v.Document), nil
}

// membersOf resolves a reference. A filter tests each SKU, whereas a listed product implies all of its SKUs.
func (svc *Service) membersOf(ctx context.Context, v catalog.View, p *catalog.Project, named wire.NamedGoods) (members []*catalog.Document, includesSKUs bool, err error) {
	if named.Object != objectCollection {
		for _, kind := range [...]catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
			if d, ok := v.DocumentByRef(p.Ordinal, kind, named.ID); ok && d.ID == named.ID {
				members = append(members, d)
			}
		}

		return members, false, nil
	}

	d, exists := v.DocumentByRef(p.Ordinal, catalog.DocumentCollection, named.ID)
	if !exists {
		return nil, false, nil
	}

	set, isReadable := svc.domain.Sets.Of(v, d)
	if !isReadable {
		return nil, false, nil
	}

	members, err = svc.CollectionMembers(ctx, v, p, set)

	return members, set.Filter != nil, err
}

const objectCollection = "products_collection"
