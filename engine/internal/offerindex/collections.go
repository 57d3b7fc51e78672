package offerindex

import (
	"cmp"
	"slices"
	"strings"

	"github.com/RaduBerinde/btreemap"

	"github.com/scrip-engine/scrip/engine/internal/domain"
)

// collectionKeysMax bounds the indexed members and filter values of a project's collections, at
// about 24 bytes each. Further collections are tested against every cart.
const collectionKeysMax = 750_000

// collections finds the collections that may contain a line.
type collections struct {
	entries  *btreemap.BTreeMap[uint32, collectionEntry] // by ordinal
	matching postings                                    // by member, or by a value that the filter needs
	fields   postings                                    // by the fields of those values

	// plainFields lists the fields other than metadata that any filter has tested.
	plainFields []string
}

type collectionEntry struct {
	posted need
	fields []key
}

func newCollections() collections {
	return collections{
		entries:  btreemap.New[uint32, collectionEntry](treeDegree, cmp.Compare[uint32]),
		matching: newPostings(),
		fields:   newPostings(),
	}
}

func (c *collections) fork() collections {
	return collections{fork(c.entries), c.matching.fork(), c.fields.fork(), slices.Clone(c.plainFields)}
}

// memberKey returns the key of a product or SKU. The complement keeps it apart from everyCart.
func memberKey(ordinal uint32) key { return key(^ordinal) }

// addCollection ignores a deleted or unreadable collection, which contains nothing.
func (ix *Index) addCollection(ordinal uint32) {
	d := ix.view.Document(ordinal)
	if d == nil {
		return
	}

	if set, ok := ix.cache.domain.Sets.Of(ix.view, d); ok {
		ix.collections.add(ordinal, set)
	}
}

func (c *collections) add(ordinal uint32, set *domain.MemberSet) {
	e := collectionEntry{posted: make(need, len(set.Members))}
	for i, member := range set.Members {
		e.posted[i] = memberKey(uint32(member))
	}

	if set.Filter != nil {
		needs, fields := hashNeeds(set.Filter.LineNeeds())
		e = collectionEntry{posted: c.matching.rarest(needs), fields: fields}

		for _, field := range set.Filter.Fields() {
			if !strings.HasPrefix(field, domain.MetadataField) && !slices.Contains(c.plainFields, field) {
				c.plainFields = append(c.plainFields, field)
			}
		}
	}

	if c.matching.pairs.Len()+len(e.posted) > collectionKeysMax {
		e = collectionEntry{posted: need{everyCart}}
	}

	c.entries.ReplaceOrInsert(ordinal, e)
	c.matching.add(e.posted, ordinal)
	c.fields.add(e.fields, ordinal)
}

func (c *collections) remove(ordinal uint32) {
	if _, e, found := c.entries.Delete(ordinal); found {
		c.matching.remove(e.posted, ordinal)
		c.fields.remove(e.fields, ordinal)
	}
}
