package discount

import "github.com/scrip-engine/scrip/internal/sys/idfilter"

// targetFilter rules out most of the lines that some lists of targets do not match.
type targetFilter struct {
	names          idfilter.Filter
	hasCollections bool
	matchesOthers  bool // a line can match without having one of the names
}

func (f *targetFilter) add(targets []Target) {
	f.matchesOthers = f.matchesOthers || len(targets) == 0

	for i := range targets {
		t := &targets[i]

		f.names.Add(t.ID)
		f.names.Add(t.SourceID)
		f.hasCollections = f.hasCollections || t.Collection
		f.matchesOthers = f.matchesOthers || t.SourceID == unnamedLines || t.isPositional()
	}
}

// lineFilter returns a filter for the lines that the discount can discount or require.
func (d *Discount) lineFilter() (f targetFilter) {
	f.matchesOthers = d.Kind == Unit

	if len(d.bundle) == 0 {
		f.add(d.ApplicableTo)
	}

	for i := range d.bundle {
		f.add(d.bundle[i].targets)
	}

	if d.Buy.exists() {
		f.add(d.Buy.Of)
	}

	return f
}

// lineNames holds the names by which targets can match each line of an order. The zero value is empty.
type lineNames struct {
	lines          []idfilter.Filter
	hasCollections bool // only then are the lines' collections determined
}

// namedByCatalog is implemented by a Known that can list the arguments for which Is is true and, with
// collections, those for which In is Yes.
type namedByCatalog interface {
	AddNames(to *idfilter.Filter, collections bool)
}

func (n *lineNames) reset() { n.lines, n.hasCollections = n.lines[:0], false }

// typicalLinesMax is the number of lines that can be listed without an allocation.
const typicalLinesMax = 64

// appendCandidates appends the indexes of the items that may match. Until reset, all calls must have
// the same items.
func (n *lineNames) appendCandidates(dst []int, items []Item, f *targetFilter) []int {
	if f.matchesOthers {
		for i := range items {
			dst = append(dst, i)
		}

		return dst
	}

	n.complete(items, f.hasCollections)

	for i := range n.lines {
		if f.names.MayIntersect(&n.lines[i]) {
			dst = append(dst, i)
		}
	}

	return dst
}

// appendNamed is appendCandidates for one list of targets.
func (n *lineNames) appendNamed(dst []int, items []Item, targets ...Target) []int {
	var filter targetFilter
	filter.add(targets)

	return n.appendCandidates(dst, items, &filter)
}

// complete determines the names, unless it has already.
func (n *lineNames) complete(items []Item, collections bool) {
	if len(n.lines) == len(items) && (n.hasCollections || !collections) {
		return
	}

	n.lines, n.hasCollections = append(n.lines[:0], make([]idfilter.Filter, len(items))...), collections

	for i := range items {
		it, names := &items[i], &n.lines[i]

		names.Add(it.ProductID)
		names.Add(it.SKUID)
		names.Add(it.SourceID)

		known, listsNames := it.Known.(namedByCatalog)
		if listsNames {
			known.AddNames(names, collections)
		}

		if it.Role == RoleShipping || it.Known != nil && !listsNames {
			*names = idfilter.Full()
		}
	}
}
