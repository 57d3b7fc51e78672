package plans

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/timespan"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// Each row of a price list gets a catalog.Listing (docs/adr/0083).

// The lengths of a listing's digests. Every row stores them.
const subjectKeyBytes, termsKeyBytes = 20, 12

func (s priceSubject) key(stores string) string {
	return digestOf(s.products, s.collections, stores)[:subjectKeyBytes]
}

// listingOf returns the listing of a row without its cover.
func (r *rowReader) listingOf(p *promotion, t *terms) *catalog.Listing {
	cells := r.cellsOf(p, t)

	return &catalog.Listing{
		Newest:  true,
		Subject: cmp.Or(r.subjects[p.campaign.SourceID], subjectOf(cells).key(cells[planfile.Stores])),
		Terms:   digestOf(conditionsOf(cells))[:termsKeyBytes],
	}
}

// preparePriceList reads what the rows of a price list depend on.
func (r *rowReader) preparePriceList(ctx context.Context) (err error) {
	if !r.project.NewestPriceList {
		if err := r.core.Require(ctx, feature.NewestPriceList); err != nil {
			return core.Replication(r.call, err)
		}
	}

	r.variants = r.variantsByParent()
	if r.waiting, err = r.readWaitingRows(); err != nil {
		return core.AsWire(r.call, err)
	}

	return nil
}

// addCovers lists new rows beside those of earlier lists.
func (r *rowReader) addCovers(edits []*edit) {
	unlisted := r.unlistedRows()

	for _, e := range edits {
		listing := r.listingOf(e.promotion, &e.after)
		listing.Cover = r.coverOf(&e.after)

		e.after.Listing, e.adopts = listing, unlisted[listing.Subject]
		delete(unlisted, listing.Subject)
	}
}

func (r *rowReader) coverOf(t *terms) *catalog.Cover {
	cover := &catalog.Cover{Dates: catalog.Dates{Start: t.Start, End: t.End}, InStore: t.InStore}

	if t.Active && (isRegularPrice(t) || isUnconditional(t)) {
		cover.Replaces = catalog.ReplacesAll
	}

	return cover
}

// isUnconditional reports whether a new row sets the price of every unit of its products.
func isUnconditional(t *terms) bool {
	d := discountOf(t)

	return d != nil && len(t.Limits) == 0 && len(d.Bundle) == 0 && !d.ExcludeSaleItems.Value
}

func isRegularPrice(t *terms) bool {
	d, _, err := discount.DecodeDiscount(t.Tier.Discount)

	return err == nil && d.IsZeroPercent()
}

func (s *shop) isBlankRow(m *catalog.Campaign) bool {
	return m.Listing != nil && isRegularPrice(&s.promotionOf(m).terms)
}

// liveRows returns the running and scheduled rows of all lists.
func (s *shop) liveRows() (rows []*promotion) {
	for m := range s.view.LiveCampaigns(s.project.Ordinal) {
		if offerterms.IsPriceRow(m) && !m.Draft {
			rows = append(rows, s.promotionOf(m))
		}
	}

	return rows
}

// unlistedRows returns the live rows from before format 8, by subject.
func (r *rowReader) unlistedRows() map[string][]catalog.Adoption {
	rows := map[string][]catalog.Adoption{}

	for m := range r.view.LiveCampaigns(r.project.Ordinal) {
		if m.Listing != nil || !offerterms.IsPriceRow(m) {
			continue
		}

		p := r.promotionOf(m)
		listing := r.listingOf(p, &p.terms)
		rows[listing.Subject] = append(rows[listing.Subject], catalog.Adoption{Campaign: m.Ordinal, Terms: listing.Terms})
	}

	return rows
}

// regularPrices returns an edit for each row without a value that names known products, and is not in the past. Its
// dates and channel default to those of the other rows, so that next week's list leaves this week alone.
func (r *rowReader) regularPrices(priced []*edit, blank []planfile.Row) (edits []*edit, problems []wire.PlanProblem) {
	defaults, hasRows := r.blankDefaults(priced)
	if !hasRows {
		return nil, nil
	}

	notes := r.notes // the rows reduce nothing, so they need none
	defer func() { r.notes = notes }()

	seen := map[string]bool{}

	for _, row := range blank {
		e, err := r.regularPrice(row, defaults)

		switch {
		case err != nil:
			problems = append(problems, r.problemOf(row.Line, "", err))
		case e != nil && !seen[e.campaign.SourceID]:
			seen[e.campaign.SourceID] = true
			edits = append(edits, e)
		}
	}

	return edits, problems
}

// blankDefaults returns false if none of the rows will run.
func (r *rowReader) blankDefaults(priced []*edit) (defaults planfile.Cells, hasRows bool) {
	whole, inStore := timespan.Span{Start: timespan.Never}, false

	for _, e := range priced {
		if t := &e.after; !t.isIdle(r.view.Time()) {
			whole = timespan.Span{Start: min(whole.Start, t.Start), End: max(whole.End, cmp.Or(t.End, timespan.Never))}
			inStore = inStore || t.InStore
		}
	}

	if whole.IsEmpty() {
		return nil, false
	}

	zone := r.domain.ZoneOf(r.project, new(catalog.Campaign))
	defaults = planfile.Cells{planfile.Start: planfile.FormatTime(planfile.Start, whole.Start, zone)}

	if whole.End != timespan.Never {
		defaults[planfile.End] = planfile.FormatTime(planfile.End, whole.End, zone)
	}

	if inStore {
		defaults[planfile.InStore] = planfile.FormatFlag(true)
	}

	return defaults, true
}

// regularPrice returns nil for a row that has no effect.
func (r *rowReader) regularPrice(row planfile.Row, defaults planfile.Cells) (*edit, error) {
	cells := planfile.Cells{}

	for _, column := range [...]string{planfile.Products, planfile.Collections, planfile.Stores, planfile.Start, planfile.End, planfile.InStore} {
		cells[column] = cmp.Or(row.Cells[column], defaults[column])
	}

	if !r.namesKnownProducts(cells) {
		return nil, nil
	}

	if err := r.identifyPrice(cells); err != nil {
		return nil, err
	}

	p := newPromotion(cells[planfile.ID])

	after, err := r.parseRegularPrice(p, cells)
	if err != nil {
		return nil, err
	}

	_, isPriced := r.lines[p.campaign.SourceID]
	if isPriced || timespan.From(r.view.Time(), after.Start, after.End).IsEmpty() {
		return nil, nil
	}

	return &edit{promotion: p, line: row.Line, after: *after}, nil
}

// parseRegularPrice returns terms with 0% off, which no cell can state.
func (r *rowReader) parseRegularPrice(p *promotion, cells planfile.Cells) (*terms, error) {
	cells[planfile.Type], cells[planfile.Value] = "percent_off", "1"

	t, err := r.parseRow(p, cells)
	if err != nil {
		return nil, err
	}

	benefit, _, err := discount.DecodeDiscount(t.Tier.Discount)
	benefit.PercentOff = 0
	t.Tier.Discount = discount.AppendDiscount(nil, &benefit)

	return t, err
}

func (r *rowReader) namesKnownProducts(cells planfile.Cells) bool {
	if _, isKnown := r.findSubject(cells); isKnown {
		return true
	}

	_, variants := r.variantsOf(cells[planfile.Products])

	return len(variants) > 0
}
