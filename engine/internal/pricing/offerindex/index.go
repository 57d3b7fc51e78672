package offerindex

import (
	"cmp"
	"slices"

	"github.com/RaduBerinde/btreemap"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// Index holds the running and scheduled offers of a project in one catalog view. It is safe for concurrent use.
type Index struct {
	*sharedTables
	domain  *domain.Service
	compile ruleCompiler
	project uint32
	view    catalog.View
}

// sharedTables is the part of an index that views with the same offers share.
type sharedTables struct {
	entries  *btreemap.BTreeMap[uint32, *Entry]
	matching [kinds]invertedindex.Table // entries by one of their needs
	links    invertedindex.Table        // entries by their ID, and the rules, terms and line fields that they depend on
	needKeys int                        // in the needs of all entries
	sales    int                        // entries of sales

	near    invertedindex.Table // possible near misses that are on no ladder
	rungs   *btreemap.BTreeMap[rung, *Entry]
	ladders []Ladder
}

const treeDegree = 32

// fork returns a copy-on-write copy of a tree that is no longer modified. Clone writes to its
// receiver, so it gets a private one.
func fork[K, V any](tree *btreemap.BTreeMap[K, V]) *btreemap.BTreeMap[K, V] {
	private := *tree

	return private.Clone()
}

func newTables() *sharedTables {
	t := &sharedTables{
		entries: btreemap.New[uint32, *Entry](treeDegree, cmp.Compare[uint32]),
		links:   invertedindex.NewTable(),
		near:    invertedindex.NewTable(),
		rungs:   btreemap.New[rung, *Entry](treeDegree, compareRungs),
	}

	for kind := range t.matching {
		t.matching[kind] = invertedindex.NewTable()
	}

	return t
}

func (t *sharedTables) fork() *sharedTables {
	next := &sharedTables{
		entries:  fork(t.entries),
		links:    t.links.Fork(),
		needKeys: t.needKeys,
		sales:    t.sales,
		near:     t.near.Fork(),
		rungs:    fork(t.rungs),
		ladders:  slices.Clone(t.ladders),
	}

	for kind := range t.matching {
		next.matching[kind] = t.matching[kind].Fork()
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
	campaigns, rules, tiers, stacks, terms []uint32
}

func (ix *Index) changesTo(v catalog.View) changes {
	return changes{
		campaigns: v.ChangedLiveCampaigns(ix.view, ix.project),
		rules:     v.ChangedRules(ix.view, ix.project),
		tiers:     v.ChangedLiveTiers(ix.view, ix.project),
		stacks:    v.ChangedDocuments(ix.view, ix.project, catalog.DocumentStack),
		terms:     v.ChangedDocuments(ix.view, ix.project, catalog.DocumentTerms),
	}
}

func (c changes) isEmpty() bool {
	return len(c.campaigns)+len(c.rules)+len(c.tiers)+len(c.stacks)+len(c.terms) == 0
}

// View satisfies viewcache.Index.
func (ix *Index) View() catalog.View { return ix.view }

// IsCurrentIn satisfies viewcache.Index.
func (ix *Index) IsCurrentIn(v catalog.View) bool { return ix.changesTo(v).isEmpty() }

// UpdatedTo satisfies viewcache.Index.
func (ix *Index) UpdatedTo(v catalog.View) *Index {
	next, changed := ix.withView(v), ix.changesTo(v)
	if changed.isEmpty() {
		return next
	}

	next.sharedTables = ix.fork()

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
		return invertedindex.Distinct(ids) // a new index has no view to look into
	}

	for _, ordinal := range changed.rules {
		rule := cmp.Or(v.ValidationRule(ordinal), ix.view.ValidationRule(ordinal))
		ids = ix.links.AppendIDs(ids, invertedindex.NameKey(rule.ID))
	}

	for _, ordinal := range changed.terms {
		terms := cmp.Or(v.Document(ordinal), ix.view.Document(ordinal))
		ids = ix.links.AppendIDs(ids, invertedindex.NameKey(terms.Key))
	}

	return invertedindex.Distinct(ids)
}

// add indexes an offer if it is enabled and has not ended.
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

	e.posted = ix.matching[e.kind].Rarest(slices.Concat(e.discountNeeds, e.ruleNeeds))

	ix.entries.ReplaceOrInsert(id, e)
	ix.matching[e.kind].Add(e.posted, id)
	ix.links.Add(e.links, id)

	if e.Campaign.Sale {
		ix.sales++
	}
}

func (ix *Index) remove(id uint32) {
	_, e, found := ix.entries.Delete(id)
	if !found {
		return
	}

	ix.matching[e.kind].Remove(e.posted, id)
	ix.links.Remove(e.links, id)
	ix.removeNearMiss(e)

	if e.Campaign.Sale {
		ix.sales--
	}

	for _, n := range slices.Concat(e.discountNeeds, e.ruleNeeds) {
		ix.needKeys -= len(n)
	}
}
