package campaigns

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// replaceProducts applies an update that lists products.
func (svc *Service) replaceProducts(ctx context.Context, c *core.Call, ref string, req *wire.ProductCollectionUpdate) (*catalog.Document, error) {
	for range core.EditAttemptsMax {
		d, err := svc.tryReplaceProducts(ctx, c, ref, req)
		if !core.IsReevaluate(err) {
			return d, err
		}
	}

	return nil, core.Fail(c, wire.KeyUnavailable, "The "+collectionKind.Name+" was modified concurrently; try again")
}

func (svc *Service) tryReplaceProducts(ctx context.Context, c *core.Call, ref string, req *wire.ProductCollectionUpdate) (*catalog.Document, error) {
	old, err := svc.core.FindDocument(ctx, c, collectionKind, ref, core.RoleUser)
	if err != nil {
		return nil, err
	}

	members, isChanged, err := svc.requestedMembers(c, old, req)
	if err != nil {
		return nil, err
	}

	if !isChanged {
		return svc.editCollection(ctx, c, ref, req)
	}

	name := cmp.Or(req.Name, old.Key)
	if name != old.Key {
		if err := svc.storeFormerName(ctx, c, old); err != nil {
			return nil, err
		}
	}

	return svc.domain.ReplaceMembers(ctx, c, collectionKind, []any{ref, req}, old, name, members)
}

// requestedMembers validates an update, and reports whether its products differ from the stored ones.
func (svc *Service) requestedMembers(c *core.Call, old *catalog.Document, req *wire.ProductCollectionUpdate) (members domain.Members, isChanged bool, err error) {
	v := svc.core.Catalog.View()

	current := svc.render.Collection(v, old)
	if err := checkCollectionType(c, current.Type, req); err != nil {
		return nil, false, err
	}

	// A list that is sent back as it was read needs only its IDs. That of a filter is empty.
	if slices.EqualFunc(req.Products, current.Products, func(a, b wire.CollectionItem) bool { return a.ID == b.ID }) {
		return nil, false, nil
	}

	members, err = svc.resolveProducts(c, req.Products)
	if err != nil {
		return nil, false, err
	}

	added, removed := svc.diffMembers(v, old, members)

	return members, len(added)+len(removed) > 0, nil
}

// diffMembers compares a list with that of a static collection, which is nil if it is new. It
// disregards deleted products.
func (svc *Service) diffMembers(v catalog.View, collection *catalog.Document, after domain.Members) (added, removed []uint32) {
	before := svc.membersOf(v, collection)
	after = after.Sorted()

	return itemsOutside(v, after, before), itemsOutside(v, before, after)
}

func (svc *Service) membersOf(v catalog.View, collection *catalog.Document) domain.Members {
	if collection == nil {
		return nil
	}

	if set, isReadable := svc.domain.Sets.Of(v, collection); isReadable {
		return set.Members
	}

	return nil
}

func itemsOutside(v catalog.View, list, other domain.Members) (items []uint32) {
	for _, member := range list {
		if v.Document(uint32(member)) != nil && !other.Has(member) {
			items = append(items, uint32(member))
		}
	}

	return items
}
