package plans

import (
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/timespan"
)

// extent is when, where and for which products a row of a price list applies.
type extent struct {
	timespan.Span
	channels *catalog.Campaign   // only its InStore and Branches
	items    []*catalog.Document // nil if it may have any product

	rank      offerterms.ListRank
	isRegular bool

	campaign *catalog.Campaign // of a stored row
	edit     *edit             // of a row in the file
}

func (s *shop) extentOf(t *terms, rank offerterms.ListRank) *extent {
	row := &extent{
		Span:      timespan.From(s.view.Time(), t.Start, t.End),
		channels:  &catalog.Campaign{InStore: t.InStore, Branches: t.Stores},
		rank:      rank,
		isRegular: isRegularPrice(t),
	}

	if items, isComplete := s.namedItems(s.targetsOf(t)); isComplete {
		row.items = items
	}

	return row
}

// extentIndex finds the rows that may apply to the same sale as another.
type extentIndex struct {
	all, broad []*extent

	byItem    map[uint32][]*extent
	byProduct map[uint32][]*extent // the rows of its SKUs
}

func newExtentIndex() *extentIndex {
	return &extentIndex{byItem: map[uint32][]*extent{}, byProduct: map[uint32][]*extent{}}
}

func (ix *extentIndex) add(row *extent) {
	ix.all = append(ix.all, row)

	if row.items == nil {
		ix.broad = append(ix.broad, row)
	}

	for _, item := range row.items {
		ix.byItem[item.Ordinal] = append(ix.byItem[item.Ordinal], row)

		if item.Kind == catalog.DocumentSKU {
			ix.byProduct[item.Parent] = append(ix.byProduct[item.Parent], row)
		}
	}
}

// overlapping may yield a row several times.
func (ix *extentIndex) overlapping(row *extent) iter.Seq[*extent] {
	groups := [][]*extent{ix.all}

	if row.items != nil {
		groups[0] = ix.broad

		for _, item := range row.items {
			groups = append(groups, ix.byItem[item.Ordinal], ix.byItem[item.Parent], ix.byProduct[item.Ordinal])
		}
	}

	return func(yield func(*extent) bool) {
		for _, group := range groups {
			for _, other := range group {
				if other.Overlaps(row.Span) && shareChannel(other.channels, row.channels) && !yield(other) {
					return
				}
			}
		}
	}
}

// continues reports whether another row for the same products and channels follows a row without a gap.
func (ix *extentIndex) continues(row *extent) bool {
	after := *row
	after.Span = timespan.Span{Start: row.End, End: row.End + 1}

	for other := range ix.overlapping(&after) {
		hasChannels := other.channels.InStore == row.channels.InStore && slices.Equal(other.channels.Branches, row.channels.Branches)
		if hasChannels && slices.Equal(other.items, row.items) {
			return true
		}
	}

	return false
}

// hasFrom reports whether another row with at least some rank overlaps a row.
func (ix *extentIndex) hasFrom(rank offerterms.ListRank, row *extent) bool {
	for other := range ix.overlapping(row) {
		if other != row && other.rank >= rank {
			return true
		}
	}

	return false
}

func (ix *extentIndex) hasOverlap(row *extent) bool { return ix.hasFrom(0, row) }
