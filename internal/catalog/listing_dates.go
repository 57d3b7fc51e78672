package catalog

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog/timespan"
)

// The dates of a row are a function of its own dates and the covers of newer lists. They are the same in whatever
// order lists are approved and undone.

// subjectChange holds the rows of one subject whose listings a plan has changed.
type subjectChange struct {
	subject string
	rows    []uint32 // campaign ordinals
	inStore bool     // one of them applies in stores, or covers them
}

// changedSubjects groups rows by subject, in order of appearance.
func (x *txn) changedSubjects(rows []uint32) (changes []subjectChange) {
	positions := map[string]int{}

	for _, ordinal := range rows {
		m := View{&x.next}.Campaign(ordinal)
		if m.Listing == nil {
			continue
		}

		at, isKnown := positions[m.Listing.Subject]
		if !isKnown {
			at = len(changes)
			positions[m.Listing.Subject] = at
			changes = append(changes, subjectChange{subject: m.Listing.Subject})
		}

		change := &changes[at]
		change.rows = append(change.rows, ordinal)
		change.inStore = change.inStore || m.InStore || m.Listing.SharesIDs() && m.Listing.Cover.InStore
	}

	return changes
}

// deriveDates updates the rows of a subject, and returns those whose dates have changed.
func (x *txn) deriveDates(project uint32, change *subjectChange) (redated []uint32) {
	rows := x.affectedRows(project, change)

	var covering []*Campaign

	for _, m := range rows {
		if dates := x.derivedDates(m, covering); m.Deleted == 0 && x.setDerivedDates(m, dates) {
			redated = append(redated, m.Ordinal)
		}

		if m.Listing.SharesIDs() && !m.Listing.Withdrawn {
			covering = append(covering, m)
		}
	}

	return redated
}

// affectedRows returns the changed rows and those that they can affect or be affected by, newest first. It stops at a
// row that has replaced all earlier ones for good, so a weekly list visits three rows, however old the shop is.
func (x *txn) affectedRows(project uint32, change *subjectChange) (rows []*Campaign) {
	var floor *Campaign

	for m := range sharing(x.next.listings, project, change.subject) {
		if floor != nil && m.Listing.List < floor.Listing.List {
			break
		}

		isChanged := slices.Contains(change.rows, m.Ordinal)

		if isChanged || !x.isOver(m) {
			rows = append(rows, m)
		}

		if floor == nil && !isChanged && x.replacesForGood(m.Listing, change.inStore) {
			floor = m
		}
	}

	for _, ordinal := range change.rows {
		if m := (View{&x.next}).Campaign(ordinal); !slices.Contains(rows, m) {
			rows = append(rows, m)
		}
	}

	return rows
}

// isOver reports whether a row can neither run again nor cover another.
func (x *txn) isOver(m *Campaign) bool {
	mayCover := m.Listing.SharesIDs() && !x.next.hasPassed(m.Listing.Cover.End)

	return m.Listing.Withdrawn || !mayCover && x.next.hasPassed(m.OwnDates().End)
}

func (x *txn) replacesForGood(l *Listing, inStore bool) bool {
	if !l.SharesIDs() || l.Withdrawn {
		return false
	}

	cover := l.Cover
	isUnbounded := cover.Start <= x.next.now && cover.End == 0

	return cover.Replaces == ReplacesAll && isUnbounded && (cover.InStore || !inStore)
}

// derivedDates returns the dates of a row, given the rows that may cover it.
func (x *txn) derivedDates(m *Campaign, covering []*Campaign) Dates {
	now, own := x.next.now, m.OwnDates()
	if x.next.hasPassed(own.End) {
		return Dates{m.Start, m.End}
	}

	whole := timespan.From(now, own.Start, own.End)

	var taken []timespan.Span

	for _, newer := range covering {
		if span := takenBy(newer, m, now); !span.IsEmpty() {
			taken = append(taken, span)
		}
	}

	rest, dates := whole.Trim(taken), own

	if m.Listing.Withdrawn || rest.IsEmpty() {
		return x.endedDates(m)
	}

	if rest.Start != whole.Start {
		dates.Start = rest.Start
	}

	if rest.End != whole.End {
		dates.End = rest.End
	}

	return dates
}

// takenBy returns the time that a newer row takes from m.
func takenBy(newer, m *Campaign, now int64) timespan.Span {
	listing, cover := newer.Listing, newer.Listing.Cover
	span := timespan.From(now, cover.Start, cover.End)

	hasTerms := cover.Replaces == ReplacesAll || cover.Replaces == ReplacesAlike && listing.Terms == m.Listing.Terms
	hasChannels := cover.InStore || !m.InStore

	switch {
	case listing.List <= m.Listing.List:
		return timespan.Span{}
	case !listing.Newest && newer.SourceID == m.SourceID: // it stands for an update of m
		return timespan.From(now, 0, 0)
	case !hasTerms || !hasChannels:
		return timespan.Span{}
	}

	return span
}

// endedDates ends a campaign as PromotionChange.EndNow does, unless it has ended.
func (x *txn) endedDates(m *Campaign) Dates {
	now, start := x.next.now, m.OwnDates().Start

	switch {
	case x.next.hasPassed(m.End):
		return Dates{m.Start, m.End}
	case start >= now:
		return Dates{End: now}
	}

	return Dates{start, now}
}

// setDerivedDates reports whether the dates have changed.
func (x *txn) setDerivedDates(old *Campaign, dates Dates) bool {
	if dates == (Dates{old.Start, old.End}) {
		return false
	}

	m, listing, own := *old, *old.Listing, old.OwnDates()

	listing.Own = nil
	if dates != own {
		listing.Own = &own
	}

	m.Start, m.End, m.Listing = dates.Start, dates.End, &listing
	m.Updated, m.Version = max(x.next.now, old.Updated+1), x.next.index
	m.Terms = m.Updated // as in recordTermsChange

	x.next.putCampaign(old, &m)
	x.record("campaign.updated", m.Project, m.ID, summary{Name: m.Name, Changed: []string{"start", "end"}})

	return true
}
