package test

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func TestReplacingProductsIsIdempotent(t *testing.T) {
	w := bootstraptest.New(t, 1)
	w.Product(`{"source_id":"tea"}`)
	mint := w.Product(`{"source_id":"mint"}`)

	teas, err := w.Collection(`{"name":"Teas","products":[{"id":"tea"}]}`)
	w.OK(err)

	_, err = w.Campaigns.UpdateProductCollection(t.Context(), w.Call, teas.ID, &wire.ProductCollectionUpdate{Name: "Drinks", Products: teas.Products})
	w.OK(err)

	edit := &wire.ProductCollectionUpdate{Name: "Herbs", Products: []wire.CollectionItem{{ID: mint.ID, Object: wire.ObjectProduct}}}

	for range 2 { // the second is a retry
		got, err := w.Campaigns.UpdateProductCollection(t.Context(), w.Keyed("edit"), teas.ID, edit)
		w.OK(err)

		if got.Name != edit.Name || !slices.Equal(got.Products, edit.Products) {
			t.Errorf("collection = %s %v, want %s %v", got.Name, got.Products, edit.Name, edit.Products)
		}
	}
}

func TestMemberListsGrowAndShrinkAcrossPages(t *testing.T) {
	w := bootstraptest.New(t, 1)
	kind := core.DocumentKind{Kind: catalog.DocumentCollection, Op: core.OpCollection}

	stored, err := w.Domain.CreateSet(t.Context(), &w.Call, kind, nil, "All", &domain.SetContent{Type: wire.CollectionStatic}, nil)
	w.OK(err)

	for _, count := range []uint64{1_500, 1_501, 20_000, 1, 3_001} {
		var list domain.Members
		for i := range count {
			list = append(list, count+i)
		}

		stored, err = w.Domain.ReplaceMembers(t.Context(), &w.Call, kind, count, stored, stored.Key, list)
		w.OK(err)

		if set, _ := w.Domain.Sets.Of(w.Core.Catalog.View(), stored); !slices.Equal(set.Members, list) {
			t.Errorf("the list of %d members was read back differently, with %d", count, len(set.Members))
		}
	}
}
