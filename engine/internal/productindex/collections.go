package productindex

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/RaduBerinde/btreemap"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/postings"
	"github.com/scrip-engine/scrip/promo"
)

// Definition determines the members of a collection.
type Definition struct {
	Filter  *promo.Filter // nil for a list
	Members []uint64      // ordinals of products and SKUs, ascending
}

// CollectionReader decodes a collection. It returns false if a newer version wrote it.
type CollectionReader func(catalog.View, *catalog.Document) (Definition, bool)

// Contains reports whether a stored item is a member. A listed product includes its SKUs; a filter
// tests the item itself.
func (d *Definition) Contains(item *Item, calendar Calendar, now int64) bool {
	isListed := func(member *catalog.Document) bool {
		if member == nil {
			return false
		}

		_, found := slices.BinarySearch(d.Members, uint64(member.Ordinal))

		return found
	}

	if d.Filter == nil {
		return isListed(item.Sku) || isListed(item.Product)
	}

	return item.Exists() && calendar.meets(d.Filter, now, item.Field)
}

// collection is one version of a collection.
type collection struct {
	Definition
	document *catalog.Document
	readable bool

	// Its places in the tables.
	posted postings.Need
	fields []postings.Key
}

// nameKeys returns the keys by which offers refer to the collection.
func (c *collection) nameKeys() []postings.Key {
	return []postings.Key{postings.NameKey(c.document.ID), postings.NameKey(c.document.Key)}
}

// collectionKeysMax bounds the indexed members and filter values of a project's collections, at
// about 24 bytes each. Further collections are tested against every product.
const collectionKeysMax = 750_000

// collections holds a project's collections. Views with the same collections share it.
type collections struct {
	byOrdinal *btreemap.BTreeMap[uint32, *collection]
	matching  postings.Table // by member, or by a value that the filter needs
	fields    postings.Table // by the fields that the filter tests

	plainFields []string // the fields other than metadata that any filter has tested
	dated       int      // filters whose result can vary by day

	// identity distinguishes this value from all others, without keeping it alive.
	identity    *byte
	byName      sync.Map // caches Index.collection
	memberships membershipTable
}

func newCollections() *collections {
	return &collections{
		byOrdinal: postings.NewTree[uint32, *collection](cmp.Compare[uint32]),
		matching:  postings.NewTable(),
		fields:    postings.NewTable(),
		identity:  new(byte),
	}
}

func (cs *collections) fork() *collections {
	return &collections{
		byOrdinal:   postings.ForkTree(cs.byOrdinal),
		matching:    cs.matching.Fork(),
		fields:      cs.fields.Fork(),
		plainFields: slices.Clone(cs.plainFields),
		dated:       cs.dated,
		identity:    new(byte),
	}
}

// collectionsIn returns the collections of another view.
func (ix *Index) collectionsIn(v catalog.View) *collections {
	changed := ix.changed(v, catalog.DocumentCollection)
	if len(changed) == 0 {
		return ix.collections
	}

	next := ix.collections.fork()

	for _, ordinal := range changed {
		next.remove(ordinal)

		if d := v.Document(ordinal); d != nil {
			definition, readable := ix.read(v, d)
			next.add(&collection{Definition: definition, document: d, readable: readable})
		}
	}

	return next
}

// collection returns the collection with an ID or name, or nil.
func (ix *Index) collection(name string) *collection {
	if known, ok := ix.collections.byName.Load(name); ok {
		return known.(*collection)
	}

	d, ok := ix.view.DocumentByRef(ix.project, catalog.DocumentCollection, name)
	if !ok {
		return nil
	}

	_, found, _ := ix.collections.byOrdinal.Get(d.Ordinal)
	ix.collections.byName.Store(strings.Clone(name), found) // name may point into a request

	return found
}

// memberKey returns the key of a product or SKU. The complement keeps it apart from postings.Always.
func memberKey(ordinal uint32) postings.Key { return postings.Key(^ordinal) }

func (cs *collections) add(c *collection) {
	c.posted = make(postings.Need, len(c.Members))
	for i, member := range c.Members {
		c.posted[i] = memberKey(uint32(member))
	}

	if c.Filter != nil {
		cs.addFilter(c)
	}

	if cs.matching.Len()+len(c.posted) > collectionKeysMax {
		c.posted = postings.Need{postings.Always}
	}

	cs.byOrdinal.ReplaceOrInsert(c.document.Ordinal, c)
	cs.matching.Add(c.posted, c.document.Ordinal)
	cs.fields.Add(c.fields, c.document.Ordinal)
}

func (cs *collections) addFilter(c *collection) {
	needs, _ := postings.HashNeeds(c.Filter.LineNeeds())
	c.posted = cs.matching.Rarest(needs)

	for _, field := range c.Filter.Fields() {
		c.fields = append(c.fields, postings.NameKey(field))

		if !strings.HasPrefix(field, MetadataField) && !slices.Contains(cs.plainFields, field) {
			cs.plainFields = append(cs.plainFields, field)
		}
	}

	if c.Filter.Dated() {
		cs.dated++
	}
}

func (cs *collections) remove(ordinal uint32) {
	_, c, found := cs.byOrdinal.Delete(ordinal)
	if !found {
		return
	}

	cs.matching.Remove(c.posted, ordinal)
	cs.fields.Remove(c.fields, ordinal)

	if c.Filter != nil && c.Filter.Dated() {
		cs.dated--
	}
}

// candidates returns the collections that may contain a line or its stored item, by ordinal.
func (cs *collections) candidates(line *Line) (found []*collection) {
	keys := line.AppendMetadataKeys([]postings.Key{postings.Always}, &cs.fields)

	for _, field := range cs.plainFields {
		keys = postings.AppendValueKeys(keys, field, line.Field(field))
	}

	for _, d := range [...]*catalog.Document{line.Product, line.Sku} {
		if d != nil {
			keys = append(keys, memberKey(d.Ordinal))
		}
	}

	for _, ordinal := range postings.Distinct(cs.matching.AppendIDs(nil, keys...)) {
		_, c, _ := cs.byOrdinal.Get(ordinal)
		found = append(found, c)
	}

	return found
}
