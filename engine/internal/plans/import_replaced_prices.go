package plans

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// Checkout selects the lowest price. A newer price list therefore takes its dates away from the promotions
// of earlier lists, or else it could neither raise nor remove a price.

// never is the end of a span that has none.
const never = math.MaxInt64

// span is an interval in Unix milliseconds, without its end.
type span struct{ start, end int64 }

func spanOf(start, end, now int64) span { return span{max(start, now), cmp.Or(end, never)} }

func (s span) isEmpty() bool { return s.start >= s.end }

func (s span) overlaps(other span) bool { return max(s.start, other.start) < min(s.end, other.end) }

// trim removes the parts of s that others cover at either end. It cannot remove a part in the middle.
func (s span) trim(others []span) span {
	for _, o := range slices.SortedFunc(slices.Values(others), func(a, b span) int { return cmp.Compare(a.start, b.start) }) {
		if o.start <= s.start {
			s.start = max(s.start, o.end)
		}
	}

	for _, o := range slices.SortedFunc(slices.Values(others), func(a, b span) int { return cmp.Compare(b.end, a.end) }) {
		if o.end >= s.end {
			s.end = min(s.end, o.start)
		}
	}

	return s
}

// priceSubject is what a row of a price list reduces.
type priceSubject struct{ products, collections string }

func subjectOf(cells planfile.Cells) priceSubject {
	return priceSubject{cells[planfile.Products], cells[planfile.Collections]}
}

// conditionsOf identifies the other terms of a row, such as its type and budget. A price that has other
// conditions is no replacement: one with a budget would leave the product without any once that is spent.
func conditionsOf(cells planfile.Cells) string {
	var conditions []string

	for _, column := range planfile.Columns() {
		switch column {
		case planfile.ID, planfile.Name, planfile.Value, planfile.Start, planfile.End, planfile.Priority:
		case planfile.Products, planfile.Collections, planfile.Stores, planfile.InStore:
		default:
			conditions = append(conditions, cells[column])
		}
	}

	return strings.Join(conditions, "\x00")
}

// listedPrice is a row of a price list.
type listedPrice struct {
	span
	channels   *catalog.Campaign // only its InStore and Branches
	conditions string
	isBlank    bool // the row has no value, and stands for all conditions in its list
}

// priceList holds the rows of a file that are not in the past.
type priceList struct {
	rows       map[priceSubject][]listedPrice
	conditions map[string]bool
	inStore    bool // some row applies in a store
	whole      span // from the first start to the last end
}

// replaceEarlierPrices shortens or ends the promotions of earlier price lists, given the edits of this one
// and its rows without a value.
func (r *rowReader) replaceEarlierPrices(edits []*edit, blank []planfile.Row) (problems []wire.PlanProblem) {
	earlier := slices.DeleteFunc(r.validBetween(0, 0), func(m *catalog.Campaign) bool {
		_, isInFile := r.lines[m.SourceID]

		return isInFile || !m.Active || !strings.HasPrefix(m.SourceID, priceIDPrefix)
	})
	if len(earlier) == 0 {
		return nil
	}

	list := r.priceListOf(edits)

	for _, row := range blank {
		if err := r.addBlankRow(list, row.Cells); err != nil {
			problems = append(problems, r.problemOf(row.Line, "", err))
		}
	}

	for _, m := range earlier {
		if err := r.replacePrice(r.promotionOf(m), list); err != nil {
			problems = append(problems, r.problemOf(0, m.SourceID, err))
		}
	}

	return problems
}

func (r *rowReader) priceListOf(edits []*edit) *priceList {
	now := r.view.Time()
	list := &priceList{rows: map[priceSubject][]listedPrice{}, conditions: map[string]bool{}, whole: span{start: never}}

	for _, e := range edits {
		if e.after.isIdle(now) {
			continue
		}

		cells := r.cellsOf(e.promotion, &e.after)
		subject := subjectOf(cells)
		channels := &catalog.Campaign{InStore: e.after.InStore, Branches: e.after.Stores}
		row := listedPrice{span: spanOf(e.after.Start, e.after.End, now), channels: channels, conditions: conditionsOf(cells)}

		list.rows[subject] = append(list.rows[subject], row)
		list.conditions[row.conditions] = true
		list.inStore = list.inStore || e.after.InStore
		list.whole = span{min(list.whole.start, row.start), max(list.whole.end, row.end)}
	}

	return list
}

// addBlankRow adds a row without a value. Its dates default to those of the list, so that next week's
// list leaves this week alone.
func (r *rowReader) addBlankRow(list *priceList, cells planfile.Cells) error {
	subject, isKnown := r.findSubject(cells)
	if !isKnown {
		return nil
	}

	zone := r.domain.ZoneOf(r.project, new(catalog.Campaign))
	start, startErr := cells.Time(planfile.Start, r.dateOrder, zone)
	end, endErr := cells.Time(planfile.End, r.dateOrder, zone)
	stores, storesErr := r.parseStores(cells)

	if err := cmp.Or(startErr, endErr, storesErr); err != nil {
		return err
	}

	dates := span{cmp.Or(start, list.whole.start), cmp.Or(end, list.whole.end)}
	channels := &catalog.Campaign{InStore: list.inStore || len(stores) > 0, Branches: stores}
	list.rows[subject] = append(list.rows[subject], listedPrice{span: dates, channels: channels, isBlank: true})

	return nil
}

// findSubject resolves a row without a value. An export of a whole catalog has headings and unknown
// products among those, which have no earlier price either.
func (r *rowReader) findSubject(cells planfile.Cells) (subject priceSubject, isKnown bool) {
	if r.hasItemNumbers && r.resolveItemNumbers(cells) != nil {
		return subject, false
	}

	notes := r.notes // the row reduces nothing, so it needs none
	defer func() { r.notes = notes }()

	subject, _, err := r.parseSubject(cells)

	return subject, err == nil
}

// replacePrice takes the dates of the list's rows away from an earlier promotion.
func (r *rowReader) replacePrice(p *promotion, list *priceList) error {
	cells := r.cellsOf(p, &p.terms)
	rows, conditions := list.rows[subjectOf(cells)], conditionsOf(cells)

	var replacements []span

	for _, row := range rows {
		isAlike := row.conditions == conditions || row.isBlank && list.conditions[conditions]
		if isAlike && coversChannels(row.channels, p.campaign) {
			replacements = append(replacements, row.span)
		}
	}

	before := spanOf(p.terms.Start, p.terms.End, r.view.Time())
	rest := before.trim(replacements)

	if slices.ContainsFunc(rows, func(row listedPrice) bool { return row.overlaps(rest) && shareChannel(row.channels, p.campaign) }) {
		r.notes.unreplaced = append(r.notes.unreplaced, idOf(p.campaign))
	}

	if rest == before {
		return nil
	}

	e := &edit{promotion: p, after: p.terms, endsNow: rest.isEmpty()}
	if !e.endsNow && rest.start != before.start {
		e.after.Start = rest.start
	}

	if !e.endsNow && rest.end != before.end {
		e.after.End = rest.end
	}

	return r.add(e)
}
