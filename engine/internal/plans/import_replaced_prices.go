package plans

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/timespan"
	"github.com/scrip-engine/scrip/wire"
)

// Unless the newest list sets the price, checkout selects the lowest. A newer list then takes its dates away from the
// promotions of earlier lists, or else it could neither raise nor remove a price.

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
	timespan.Span
	channels   *catalog.Campaign // only its InStore and Branches
	conditions string
	isBlank    bool // the row has no value, and stands for all conditions in its list
}

// priceList holds the rows of a file that are not in the past.
type priceList struct {
	rows       map[priceSubject][]listedPrice
	conditions map[string]bool
	inStore    bool          // some row applies in a store
	whole      timespan.Span // from the first start to the last end
}

// replaceEarlierPrices shortens or ends the promotions of earlier price lists, given the edits of this one
// and its rows without a value. It leaves those alone that a waiting list changes.
func (r *rowReader) replaceEarlierPrices(edits []*edit, blank []planfile.Row) (problems []wire.PlanProblem) {
	earlier := slices.DeleteFunc(r.validBetween(0, 0), func(m *catalog.Campaign) bool {
		_, isInFile := r.lines[m.SourceID]

		return isInFile || !m.Active || !offerterms.IsPriceRow(m) || r.waiting.campaigns[m.Ordinal]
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
	list := &priceList{rows: map[priceSubject][]listedPrice{}, conditions: map[string]bool{}, whole: timespan.Span{Start: timespan.Never}}

	for _, e := range edits {
		if e.after.isIdle(now) {
			continue
		}

		cells := r.cellsOf(e.promotion, &e.after)
		subject := subjectOf(cells)
		channels := &catalog.Campaign{InStore: e.after.InStore, Branches: e.after.Stores}
		row := listedPrice{Span: timespan.From(now, e.after.Start, e.after.End), channels: channels, conditions: conditionsOf(cells)}

		list.rows[subject] = append(list.rows[subject], row)
		list.conditions[row.conditions] = true
		list.inStore = list.inStore || e.after.InStore
		list.whole = timespan.Span{Start: min(list.whole.Start, row.Start), End: max(list.whole.End, row.End)}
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

	dates := timespan.Span{Start: cmp.Or(start, list.whole.Start), End: cmp.Or(end, list.whole.End)}
	channels := &catalog.Campaign{InStore: list.inStore || len(stores) > 0, Branches: stores}
	list.rows[subject] = append(list.rows[subject], listedPrice{Span: dates, channels: channels, isBlank: true})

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

	var replacements []timespan.Span

	for _, row := range rows {
		isAlike := row.conditions == conditions || row.isBlank && list.conditions[conditions]
		if isAlike && coversChannels(row.channels, p.campaign) {
			replacements = append(replacements, row.Span)
		}
	}

	before := timespan.From(r.view.Time(), p.terms.Start, p.terms.End)
	rest := before.Trim(replacements)

	if slices.ContainsFunc(rows, func(row listedPrice) bool { return row.Overlaps(rest) && shareChannel(row.channels, p.campaign) }) {
		r.notes.unreplaced = append(r.notes.unreplaced, idOf(p.campaign))
	}

	if rest == before {
		return nil
	}

	e := &edit{promotion: p, after: p.terms, endsNow: rest.IsEmpty()}
	if !e.endsNow && rest.Start != before.Start {
		e.after.Start = rest.Start
	}

	if !e.endsNow && rest.End != before.End {
		e.after.End = rest.End
	}

	return r.add(e)
}
