package lists

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/catalog"
)

const (
	indexInterval = time.Second

	// preparedObjectsMin is the size from which a list's indexes are built before their first use.
	// Smaller ones take a few dozen milliseconds.
	preparedObjectsMin = 1000

	// preparedFieldsMax bounds the fields of a project's collection filters that are indexed in advance.
	preparedFieldsMax = 4
)

// RunIndexer keeps the indexes current until ctx ends, so that requests rarely have to update them.
func (svc *Service) RunIndexer(ctx context.Context) {
	ticker := time.NewTicker(indexInterval)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}

		if err := svc.updateIndexes(ctx); err != nil && ctx.Err() == nil {
			svc.core.Log.Error("cannot update a list index", "error", err)
		}
	}
}

func (svc *Service) updateIndexes(ctx context.Context) (err error) {
	current := svc.core.Catalog.View

	for _, p := range current().Projects() {
		svc.CampaignOutlines(current(), p.Ordinal)

		for _, d := range svc.preparedColumns(current(), p.Ordinal) {
			d.Essential = true // or else it could be evicted and rebuilt in every round
			err = errors.Join(err, svc.indexes.Prepare(ctx, current(), p.Ordinal, d))
		}
	}

	return errors.Join(err, svc.indexes.Refresh(ctx, current))
}

// preparedColumns returns the columns that the console uses, starting with those for the point of sale.
func (svc *Service) preparedColumns(v catalog.View, project uint32) (columns []listindex.Definition) {
	offers := v.ListCampaigns(catalog.Query[catalog.Campaign]{Project: project}).Total + v.CountDocuments(project, catalog.DocumentTier)

	if hasManyItems(v, project) {
		columns = append(columns, productIdentifiers(), skuIdentifiers(), productTerms(), skuTerms(), productColumn("name"))

		for _, field := range svc.collectionFields(v, project) {
			columns = append(columns, memberColumn(field))
		}
	}

	if offers >= preparedObjectsMin {
		columns = append(columns, svc.campaignTerms(), svc.tierTerms(), campaignLabels())
	}

	return columns
}

func hasManyItems(v catalog.View, project uint32) bool {
	items := v.CountDocuments(project, catalog.DocumentProduct) + v.CountDocuments(project, catalog.DocumentSKU)

	return items >= preparedObjectsMin
}

// collectionFields returns the fields that a project's oldest collections filter by most often.
func (svc *Service) collectionFields(v catalog.View, project uint32) []string {
	sample := v.ListDocuments(catalog.DocumentCollection, catalog.Query[catalog.Document]{Project: project, Limit: catalog.PageMax})
	uses := map[string]int{}

	for _, d := range sample.Items {
		if set, ok := svc.domain.Sets.Of(v, d); ok && set.Filter != nil {
			for _, field := range set.Filter.Fields() {
				uses[field]++
			}
		}
	}

	fields := slices.SortedFunc(maps.Keys(uses), func(a, b string) int {
		return cmp.Or(cmp.Compare(uses[b], uses[a]), cmp.Compare(a, b))
	})

	return fields[:min(len(fields), preparedFieldsMax)]
}
