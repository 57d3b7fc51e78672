package offerindex

import (
	"cmp"
	"slices"

	"github.com/RaduBerinde/btreemap"

	"github.com/scrip-engine/scrip/catalog"
)

// Index holds the enabled offers of a project in one catalog view. It is safe for concurrent use.
type Index struct {
	*tables
	cache   *Cache
	project uint32
	view    catalog.View
}

// tables is the part of an index that views with the same offers share.
type tables struct {
	entries  *btreemap.BTreeMap[uint32, *Entry]
	matching [kinds]postings // entries by one of their needs
	links    postings        // entries by the rules, terms and line fields that they depend on
	needKeys int             // in the needs of all entries

	near    postings // possible near misses that are on no ladder
	rungs   *btreemap.BTreeMap[rung, *Entry]
	ladders []Ladder

	collections collections
}

func newTables() *tables {
	t := &tables{
		entries:     btreemap.New[uint32, *Entry](treeDegree, cmp.Compare[uint32]),
		links:       newPostings(),
		near:        newPostings(),
		rungs:       btreemap.New[rung, *Entry](treeDegree, compareRungs),
		collections: newCollections(),
	}

	for kind := range t.matching {
		t.matching[kind] = newPostings()
	}

	return t
}

func (t *tables) fork() *tables {
	next := &tables{
		entries:     fork(t.entries),
		links:       t.links.fork(),
		needKeys:    t.needKeys,
		near:        t.near.fork(),
		rungs:       fork(t.rungs),
		ladders:     slices.Clone(t.ladders),
		collections: t.collections.fork(),
	}

	for kind := range t.matching {
		next.matching[kind] = t.matching[kind].fork()
	}

	return next
}

func (ix *Index) withView(v catalog.View) *Index {
	moved := *ix
	moved.view = v

	return &moved
}

// changes holds the ordinals of the objects that differ between two views.
type changes struct {
	campaigns, rules, tiers, stacks, terms, collections []uint32
}

func (ix *Index) changesTo(v catalog.View) changes {
	return changes{
		campaigns:   v.ChangedCampaigns(ix.view, ix.project),
		rules:       v.ChangedRules(ix.view, ix.project),
		tiers:       v.ChangedDocuments(ix.view, ix.project, catalog.DocumentTier),
		stacks:      v.ChangedDocuments(ix.view, ix.project, catalog.DocumentStack),
		terms:       v.ChangedDocuments(ix.view, ix.project, catalog.DocumentTerms),
		collections: v.ChangedDocuments(ix.view, ix.project, catalog.DocumentCollection),
	}
}

func (c changes) isEmpty() bool {
	return len(c.campaigns)+len(c.rules)+len(c.tiers)+len(c.stacks)+len(c.terms)+len(c.collections) == 0
}

// updatedTo returns the index for another view, which may be older.
func (ix *Index) updatedTo(v catalog.View) *Index {
	next, changed := ix.withView(v), ix.changesTo(v)
	if changed.isEmpty() {
		return next
	}

	next.tables = ix.fork()

	for _, ordinal := range changed.collections {
		next.collections.remove(ordinal)
		next.addCollection(ordinal)
	}

	for _, id := range ix.affectedEntries(v, changed) {
		next.remove(id)
		next.add(id)
	}

	return next
}

// affectedEntries returns the IDs of the entries that may appear, change or disappear in v.
func (ix *Index) affectedEntries(v catalog.View, changed changes) []uint32 {
	ids := slices.Concat(changed.tiers, changed.stacks)

	for _, ordinal := range changed.campaigns {
		ids = append(ids, ordinal|campaignBit)

		for _, d := range v.DocumentsOfCampaign(ordinal) {
			if d.Kind == catalog.DocumentTier || d.Kind == catalog.DocumentStack {
				ids = append(ids, d.Ordinal)
			}
		}
	}

	if ix.entries.Len() == 0 {
		return distinct(ids) // a new index has no view to look into
	}

	for _, ordinal := range changed.rules {
		rule := cmp.Or(v.ValidationRule(ordinal), ix.view.ValidationRule(ordinal))
		ids = slices.AppendSeq(ids, ix.links.of(nameKey(rule.ID)))
	}

	for _, ordinal := range changed.terms {
		terms := cmp.Or(v.Document(ordinal), ix.view.Document(ordinal))
		ids = slices.AppendSeq(ids, ix.links.of(nameKey(terms.Key)))
	}

	return distinct(ids)
}

// add indexes an offer if it exists and is enabled.
func (ix *Index) add(id uint32) {
	e, discount := ix.newEntry(id)
	if e == nil {
		return
	}

	if discount != nil {
		rules := ix.linkRules(e)
		ix.setNeeds(e, discount, rules)
		ix.addNearMiss(e, discount, rules)
	}

	e.posted = ix.matching[e.kind].rarest(slices.Concat(e.discountNeeds, e.ruleNeeds))

	ix.entries.ReplaceOrInsert(id, e)
	ix.matching[e.kind].add(e.posted, id)
	ix.links.add(e.links, id)
}

func (ix *Index) remove(id uint32) {
	_, e, found := ix.entries.Delete(id)
	if !found {
		return
	}

	ix.matching[e.kind].remove(e.posted, id)
	ix.links.remove(e.links, id)
	ix.removeNearMiss(e)

	for _, n := range slices.Concat(e.discountNeeds, e.ruleNeeds) {
		ix.needKeys -= len(n)
	}
}
