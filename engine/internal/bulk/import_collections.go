package bulk

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// planCollections returns the referenced collections that must be created, and notes them in the
// report.
func (b *Bulk) planCollections(ctx context.Context, c *core.Call, found *jobs.Studied) ([]campaigns.ProductCategory, error) {
	r := found.Report
	if len(found.Collections) > codefile.CollectionsNamedMax {
		r.Refused = append(r.Refused, fmt.Sprintf("the rows reference more than %d collections: check whether the column contains products", codefile.CollectionsNamedMax))
		return nil, nil
	}
	missing := slices.DeleteFunc(slices.Clone(found.Collections), func(name string) bool {
		_, exists := b.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentCollection, name)
		return exists
	})
	if len(missing) == 0 {
		return nil, nil
	}
	plan, err := b.campaigns.ProductCategories(ctx, c.Caller.Project, missing)
	if err != nil {
		return nil, domain.ViewError(c, err)
	}
	for _, item := range plan {
		note := fmt.Sprintf("the import creates the collection %s, with the products that have this value in %s: %d so far", item.Name, strings.Join(item.Keys, ", "), item.Products)
		if item.Products == 0 {
			note = fmt.Sprintf("the import creates the collection %s, which has no products yet. Import "+
				"products with this name in a category column, or send it as category in order item metadata", item.Name)
		}
		r.Notes = append(r.Notes, note)
	}
	return plan, nil
}

// planSegments is planCollections for segments.
func (b *Bulk) planSegments(c *core.Call, found *jobs.Studied) (plan []wire.SegmentCreate) {
	for _, name := range found.Segments {
		if _, exists := b.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentSegment, name); !exists {
			plan = append(plan, campaigns.SegmentOfGroup(name))
			found.Report.Notes = append(found.Report.Notes,
				fmt.Sprintf("the import creates the segment %s, with the customers that have this name in a group column or as group in their metadata", name))
		}
	}
	return plan
}

// createSets creates the planned collections and segments, tolerating concurrent creation.
func (b *Bulk) createSets(ctx context.Context, c *core.Call, i *fileImport) error {
	unkeyed := *c
	unkeyed.Key = "" // the idempotency key belongs to the import
	for n := range i.collections {
		if _, err := b.campaigns.CreateProductCollection(ctx, unkeyed, &i.collections[n].ProductCollectionCreate); err != nil && !core.IsKey(err, wire.KeyDuplicateFound) {
			return err
		}
	}
	for n := range i.segments {
		if _, err := b.customers.CreateSegment(ctx, unkeyed, &i.segments[n]); err != nil && !core.IsKey(err, wire.KeyDuplicateFound) {
			return err
		}
	}
	return nil
}
