package plans

import (
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// A price list only creates promotions. It keeps an earlier row instead if a copy would
// change nothing, so that a daily feed stores only its changes.

// uploadedRank is above that of every stored list.
const uploadedRank = ^offerterms.ListRank(0)

// addPriceList adds the rows of a list that takes precedence over earlier ones.
func (r *rowReader) addPriceList(edits []*edit, blank []planfile.Row) []wire.PlanProblem {
	regular, problems := r.regularPrices(edits, blank)

	edits = slices.Concat(edits, regular)
	r.addCovers(edits)

	earlier, own := r.indexEarlierRows(), newExtentIndex()

	for _, e := range edits {
		row := r.extentOf(&e.after, uploadedRank)
		row.edit = e
		own.add(row)
	}

	r.placeExceptions(own)

	// A blank row that overlaps nothing has no effect.
	rows := without(own.all, func(row *extent) bool { return row.isRegular && !earlier.hasOverlap(row) && !own.hasOverlap(row) })
	repeated := r.repeatedRows(rows, own, earlier)

	var created []*edit

	for _, row := range rows {
		if m := repeated[row]; m != nil {
			r.keep(m)
			continue
		}

		r.noteFallbacks(row, own, earlier)

		if e := row.edit; e.after.hasEndedBy(r.view.Time()) {
			r.preview.Counts.Unchanged++
			r.notes.add(e, r.view.Time())
		} else {
			created = append(created, e)
			r.takenIDs[e.campaign.SourceID] = true
		}
	}

	return append(problems, r.addEdits(created)...)
}

// indexEarlierRows includes those of waiting lists.
func (r *rowReader) indexEarlierRows() *extentIndex {
	index := newExtentIndex()

	for _, p := range r.liveRows() {
		if p.tier != nil {
			row := r.extentOf(&p.terms, offerterms.RankOf(p.campaign, p.tier))
			row.campaign = p.campaign
			index.add(row)
		}
	}

	for _, row := range r.waiting {
		index.add(row)
	}

	return index
}

// repeatedRows returns the earlier promotion that each row can keep. A row is listed anew if a later list overlaps it,
// which includes this one.
func (r *rowReader) repeatedRows(rows []*extent, own, earlier *extentIndex) map[*extent]*catalog.Campaign {
	repeated := map[*extent]*catalog.Campaign{}

	var listedAnew []*extent

	for _, row := range rows {
		if same := r.sameRow(row.edit); same != nil && !earlier.hasFrom(offerterms.NumberedRank(same.Listing.List+1), row) {
			repeated[row] = same
		} else {
			listedAnew = append(listedAnew, row)
		}
	}

	for i := 0; i < len(listedAnew) && len(repeated) > 0; i++ {
		for other := range own.overlapping(listedAnew[i]) {
			if repeated[other] != nil {
				delete(repeated, other)
				listedAnew = append(listedAnew, other)
			}
		}
	}

	return repeated
}

// sameRow returns the live row with the ID and terms of an edit, or nil.
func (r *rowReader) sameRow(e *edit) *catalog.Campaign {
	m, exists := r.findCampaign(e.campaign.SourceID)
	if !exists || !m.Listing.SharesIDs() || m.Listing.Own != nil || !r.view.IsLive(m) {
		return nil
	}

	p, listing := r.promotionOf(m), e.after.Listing
	hasSameCover := m.Listing.Newest && *m.Listing.Cover == *listing.Cover

	if !hasSameCover || !maps.Equal(r.cellsOf(p, &p.terms), r.cellsOf(e.promotion, &e.after)) {
		return nil
	}

	return m
}

func (r *rowReader) keep(m *catalog.Campaign) {
	r.preview.Counts.Unchanged++
	r.unchanged = append(r.unchanged, m.Ordinal)
	r.kept = append(r.kept, m.Ordinal)
}

// noteFallbacks names the earlier prices that apply after a row, or when its conditions do not hold. A row in the past
// ends none.
func (r *rowReader) noteFallbacks(row *extent, own, earlier *extentIndex) {
	if m, exists := r.findCampaign(row.edit.campaign.SourceID); exists && row.IsEmpty() && r.view.IsLive(m) {
		r.notes.outlasting = append(r.notes.outlasting, idOf(m))
	}

	isConditional := row.edit.after.Listing.Cover.Replaces != catalog.ReplacesAll

	for other := range earlier.overlapping(row) {
		switch {
		case other.campaign == nil || other.isRegular:
		case isConditional:
			r.notes.fallbacks = append(r.notes.fallbacks, idOf(other.campaign))
		case other.End > row.End && !own.continues(row):
			r.notes.outlasting = append(r.notes.outlasting, idOf(other.campaign))
		}
	}
}
