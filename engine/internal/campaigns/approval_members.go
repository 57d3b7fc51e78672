package campaigns

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A call lists all products of a collection, which need not fit in an approval request. The request
// keeps a core.MemberEdit instead, from which the call's body is rebuilt once it is approved.

const (
	createCollectionRoute = "POST /v1/product-collections"
	updateCollectionRoute = "PUT /v1/product-collections/{productCollectionId}"
)

// shownNamesBytesMax bounds the names of added products in a request's changes, and those of removed ones.
const shownNamesBytesMax = 4 << 10

func writesCollection(call *core.Repeat) bool {
	return call.Route == createCollectionRoute || call.Route == updateCollectionRoute
}

// memberEditOf returns nil unless the edit writes the products of a collection.
func (svc *Service) memberEditOf(v catalog.View, edit documentEdit) *core.MemberEdit {
	if !edit.writesList || edit.document().Kind != catalog.DocumentCollection {
		return nil
	}

	members := &core.MemberEdit{Name: edit.after.Key}
	members.Added, members.Removed = svc.diffMembers(v, edit.before, edit.members)

	if edit.before != nil {
		members.Collection = edit.before.Ordinal
	}

	return members
}

// MemberEditOfCall returns the edit that a stored call would make now. It is nil if the call lists no
// products, or is no longer valid.
func (svc *Service) MemberEditOfCall(v catalog.View, project uint32, call *core.Repeat) *core.MemberEdit {
	var req wire.ProductCollectionUpdate // has the fields of a creation too
	if !writesCollection(call) || wire.Decode([]byte(call.Body), &req) != nil {
		return nil
	}

	c := core.SystemCall(project)

	members, err := svc.resolveProducts(&c, req.Products)
	if err != nil {
		return nil
	}

	edit := documentEdit{after: &catalog.Document{Kind: catalog.DocumentCollection, Key: req.Name}, members: members, writesList: req.Products != nil}
	if call.Route == updateCollectionRoute {
		edit.before, _ = v.DocumentByRef(project, catalog.DocumentCollection, call.Params["productCollectionId"])
	}

	return svc.memberEditOf(v, edit)
}

// BodyOfMemberEdit returns the body of the call that applies an edit. It reports false if the collection
// or an added product has been deleted.
func (svc *Service) BodyOfMemberEdit(v catalog.View, edit *core.MemberEdit) (string, bool) {
	collection := v.Document(edit.Collection)
	isDeleted := func(ordinal uint32) bool { return v.Document(ordinal) == nil }

	if edit.Collection != 0 && collection == nil || slices.ContainsFunc(edit.Added, isDeleted) {
		return "", false
	}

	ordinals := slices.Clone(edit.Added)

	for _, member := range svc.membersOf(v, collection) {
		if _, isRemoved := slices.BinarySearch(edit.Removed, uint32(member)); !isRemoved && !isDeleted(uint32(member)) {
			ordinals = append(ordinals, uint32(member))
		}
	}

	// The body stays the same once the edit is applied, so that a repeated attempt is a retry.
	slices.Sort(ordinals)

	body := wire.ProductCollectionUpdate{Name: edit.Name, Products: []wire.CollectionItem{}}

	for _, ordinal := range slices.Compact(ordinals) {
		item := v.Document(ordinal)
		body.Products = append(body.Products, wire.CollectionItem{ID: item.ID, Object: item.Kind.String()})
	}

	return domain.MustJSON(&body), true
}

// RenderMemberEdit lists all products of an edit that still exist.
func RenderMemberEdit(v catalog.View, edit *core.MemberEdit) *wire.RequestProducts {
	return &wire.RequestProducts{Added: renderItems(v, edit.Added), Removed: renderItems(v, edit.Removed)}
}

func renderItems(v catalog.View, ordinals []uint32) []wire.RequestProduct {
	items := make([]wire.RequestProduct, 0, len(ordinals))

	for _, ordinal := range ordinals {
		if d := v.Document(ordinal); d != nil {
			items = append(items, wire.RequestProduct{ID: d.ID, Object: d.Kind.String(), SourceID: d.Key, Name: fullItemName(v, d)})
		}
	}

	return items
}

// fullItemName is itemName, but names a SKU together with its product.
func fullItemName(v catalog.View, d *catalog.Document) string {
	product := v.Document(d.Parent)
	if product == nil {
		return itemName(v, d)
	}

	return itemName(v, product) + ", " + cmp.Or(string(render.SKU(v, d).SKU), d.Key, d.ID)
}

func itemName(v catalog.View, d *catalog.Document) string {
	if product := render.CollectionProduct(v, d).Product; product != nil && product.Name != "" {
		return string(product.Name)
	}

	return cmp.Or(d.Key, d.ID)
}

// memberChanges summarizes the edit of an existing collection.
func memberChanges(v catalog.View, edit *core.MemberEdit) []wire.RequestChange {
	if edit == nil || edit.Collection == 0 {
		return nil
	}

	return slices.Concat(shownItems(v, "added_products", edit.Added), shownItems(v, "removed_products", edit.Removed))
}

// shownItems names the first items and counts the rest.
func shownItems(v catalog.View, field string, items []uint32) (changes []wire.RequestChange) {
	var names []string
	for _, item := range items[:min(len(items), namesShownMax)] {
		names = append(names, itemName(v, v.Document(item)))
	}

	for len(domain.MustJSON(names)) > shownNamesBytesMax {
		names = names[:len(names)-1]
	}

	if len(names) > 0 {
		changes = append(changes, vouchers.ChangeTo(field, names))
	}

	if more := len(items) - len(names); more > 0 {
		changes = append(changes, vouchers.ChangeTo("more_"+field, more))
	}

	return changes
}
