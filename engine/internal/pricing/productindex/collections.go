package productindex

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
)

// Definition determines the members of a collection.
type Definition struct {
	Filter  *discount.Filter // nil for a list
	Members []uint64         // ordinals of products and SKUs, ascending
}

// CollectionReader decodes a collection. It returns false if a newer version wrote it.
type CollectionReader func(catalog.View, *catalog.Document) (Definition, bool)

// contains reports whether a stored item is a member. A listed product includes its SKUs; a filter
// tests the item itself.
func (d *Definition) contains(item *Item, zone *time.Location, now int64) bool {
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

	return item.Exists() && d.Filter.Meets(now, zone, item.Field)
}

// collection is one version of a collection.
type collection struct {
	Definition
	document *catalog.Document
	ordinal  uint32
	readable bool

	// Its places in the tables.
	posted invertedindex.Need
	fields []invertedindex.Key
}

// nameKeys returns the keys by which offers refer to the collection.
func (c *collection) nameKeys() []invertedindex.Key {
	return []invertedindex.Key{invertedindex.NameKey(c.document.ID), invertedindex.NameKey(c.document.Key)}
}

// collectionKeysMax bounds the indexed members and filter values of a project's collections, at
// about 24 bytes each. Further collections are tested against every product.
const collectionKeysMax = 750_000

// collections holds a project's collections. Views with the same collections share it.
type collections struct {
	byOrdinal    map[uint32]*collection
	byID, byName map[string]*collection

	matching invertedindex.Table // by member, or by a value that the filter needs
	fields   invertedindex.Table // by the fields that the filter tests

	plainFields []string // the fields other than metadata that any filter has tested
	dated       int      // filters whose result can vary by day

	// identity distinguishes this value from all others, without keeping it alive.
	identity    *byte
	memberships membershipTable
	described   descriptionTable
}

func newCollections() *collections {
	return &collections{
		byOrdinal: map[uint32]*collection{},
		byID:      map[string]*collection{},
		byName:    map[string]*collection{},
		matching:  invertedindex.NewTable(),
		fields:    invertedindex.NewTable(),
		identity:  new(byte),
	}
}

func (cs *collections) fork() *collections {
	return &collections{
		byOrdinal:   maps.Clone(cs.byOrdinal),
		byID:        maps.Clone(cs.byID),
		byName:      maps.Clone(cs.byName),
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
		next.remove(ordinal) // all of them first, because one can take the name of another
	}

	for _, ordinal := range changed {
		if d := v.Document(ordinal); d != nil {
			definition, readable := ix.read(v, d)
			next.add(&collection{Definition: definition, document: d, ordinal: ordinal, readable: readable})
		}
	}

	return next
}

// named returns the collection with an ID or else a name, or nil.
func (cs *collections) named(name string) *collection {
	if c := cs.byID[name]; c != nil || name == "" {
		return c
	}

	return cs.byName[name]
}

// memberKey returns the key of a product or SKU. The complement keeps it apart from invertedindex.Always.
func memberKey(ordinal uint32) invertedindex.Key { return invertedindex.Key(^ordinal) }

func (cs *collections) add(c *collection) {
	c.posted = make(invertedindex.Need, len(c.Members))
	for i, member := range c.Members {
		c.posted[i] = memberKey(uint32(member))
	}

	if c.Filter != nil {
		cs.addFilter(c)
	}

	if cs.matching.Len()+len(c.posted) > collectionKeysMax {
		c.posted = invertedindex.Need{invertedindex.Always}
	}

	cs.byOrdinal[c.ordinal], cs.byID[c.document.ID], cs.byName[c.document.Key] = c, c, c
	cs.matching.Add(c.posted, c.ordinal)
	cs.fields.Add(c.fields, c.ordinal)
}

func (cs *collections) addFilter(c *collection) {
	needs, _ := invertedindex.HashNeeds(c.Filter.LineNeeds())
	c.posted = cs.matching.Rarest(needs)

	for _, field := range c.Filter.Fields() {
		c.fields = append(c.fields, invertedindex.NameKey(field))

		if !strings.HasPrefix(field, MetadataField) && !slices.Contains(cs.plainFields, field) {
			cs.plainFields = append(cs.plainFields, field)
		}
	}

	if c.Filter.Dated() {
		cs.dated++
	}
}

func (cs *collections) remove(ordinal uint32) {
	c := cs.byOrdinal[ordinal]
	if c == nil {
		return
	}

	delete(cs.byOrdinal, ordinal)
	delete(cs.byID, c.document.ID)
	delete(cs.byName, c.document.Key)

	cs.matching.Remove(c.posted, ordinal)
	cs.fields.Remove(c.fields, ordinal)

	if c.Filter != nil && c.Filter.Dated() {
		cs.dated--
	}
}

// candidates returns the collections that may contain a line or its stored item, by ordinal.
func (cs *collections) candidates(line *Line) (found []*collection) {
	keys := line.AppendMetadataKeys([]invertedindex.Key{invertedindex.Always}, &cs.fields)

	for _, field := range cs.plainFields {
		keys = invertedindex.AppendValueKeys(keys, field, line.Field(field))
	}

	for _, d := range [...]*catalog.Document{line.Product, line.Sku} {
		if d != nil {
			keys = append(keys, memberKey(d.Ordinal))
		}
	}

	for _, ordinal := range invertedindex.Distinct(cs.matching.AppendIDs(nil, keys...)) {
		found = append(found, cs.byOrdinal[ordinal])
	}

	return found
}
