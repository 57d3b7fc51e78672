package bulk

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// planCollections returns the referenced collections that must be created, and notes them in the
// report.
func (e *Bulk) planCollections(c *core.Call, found *jobs.Studied) []offers.ProductCategory {
	r := found.Report
	if len(found.Collections) > wire.CollectionsNamedMax {
		r.Refused = append(r.Refused, fmt.Sprintf("the rows reference more than %d collections: check whether the column contains products", wire.CollectionsNamedMax))
		return nil
	}
	missing := slices.DeleteFunc(slices.Clone(found.Collections), func(name string) bool {
		_, there := e.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentCollection, name)
		return there
	})
	if len(missing) == 0 {
		return nil
	}
	plan := e.offers.ProductCategories(c.Caller.Project, missing)
	for _, one := range plan {
		note := fmt.Sprintf("the import creates the collection %s, with the products that have this value in %s: %d so far", one.Name, strings.Join(one.Keys, ", "), one.Products)
		if one.Products == 0 {
			note = fmt.Sprintf("the import creates the collection %s, which has no products yet. Import "+
				"products with this name in a category column, or send it as category in order item metadata", one.Name)
		}
		r.Notes = append(r.Notes, note)
	}
	return plan
}

// planSegments is planCollections for segments.
func (e *Bulk) planSegments(c *core.Call, found *jobs.Studied) (plan []wire.SegmentCreate) {
	for _, name := range found.Segments {
		if _, there := e.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentSegment, name); !there {
			plan = append(plan, offers.SegmentOfGroup(name))
			found.Report.Notes = append(found.Report.Notes,
				fmt.Sprintf("the import creates the segment %s, with the customers that have this name in a group column or as group in their metadata", name))
		}
	}
	return plan
}

// makeSets creates the planned collections and segments, tolerating concurrent creation.
func (e *Bulk) makeSets(ctx context.Context, c *core.Call, i *fileImport) error {
	quiet := *c
	quiet.Key = "" // the idempotency key belongs to the import
	for n := range i.collections {
		if _, err := e.offers.CreateProductCollection(ctx, quiet, &i.collections[n].ProductCollectionCreate); err != nil && !core.IsKey(err, wire.KeyDuplicateFound) {
			return err
		}
	}
	for n := range i.segments {
		if _, err := e.offers.CreateSegment(ctx, quiet, &i.segments[n]); err != nil && !core.IsKey(err, wire.KeyDuplicateFound) {
			return err
		}
	}
	return nil
}
