package migrate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/timespan"
	"github.com/scrip-engine/scrip/internal/discount"
)

// prefersLowestPrice spares a project that has never had a price list, so that its cluster can roll.
func (p *oldProject) prefersLowestPrice() bool {
	if p.NewestPriceList {
		return false
	}

	for m := range p.view.Campaigns(p.Ordinal) {
		if offerterms.IsPriceRow(m) && (m.Listing == nil || !m.Listing.Newest) {
			return true
		}
	}

	return false
}

// priceRow is a running or scheduled row of a price list.
type priceRow struct {
	*catalog.Campaign

	rank offerterms.ListRank
	// products is nil for a row that names a collection, or covers all products.
	products []discount.Target
}

// priceChanges lists the rows that a newer list overlaps, and thus overrules even if they are lower.
func (p *oldProject) priceChanges() (all []Change, err error) {
	if p.NewestPriceList {
		return nil, nil
	}

	rows, err := p.priceRows()
	newer := map[discount.Target][]priceRow{} // the zero target has the rows without products

	for i, row := range rows {
		rivals := slices.Clip(newer[discount.Target{}])
		for _, product := range row.products {
			rivals = append(rivals, newer[product]...)
		}

		if row.products == nil {
			rivals = rows[:i]
			newer[discount.Target{}] = append(newer[discount.Target{}], row)
		}

		for _, product := range row.products {
			newer[product] = append(newer[product], row)
		}

		if k := slices.IndexFunc(rivals, row.yieldsTo); k >= 0 {
			all = append(all, Change{Project: p.Name, Object: "offer", ID: row.ID, Name: row.Name, Setting: "price_lists", Was: "lowest",
				Effect: "Where the newer row " + rivals[k].ID + " covers the same products, its price applies even if this one is lower.",
				Action: "To keep this price, upload it again."})
		}
	}

	return all, err
}

func (r priceRow) yieldsTo(newer priceRow) bool {
	return newer.rank > r.rank && timespan.From(0, r.Start, r.End).Overlaps(timespan.From(0, newer.Start, newer.End))
}

// priceRows returns the newest first.
func (p *oldProject) priceRows() (rows []priceRow, err error) {
	for d := range p.view.LiveTiers(p.Ordinal) {
		m := p.view.Campaign(d.Campaign)
		if !offerterms.IsPriceRow(m) || !m.Active {
			continue
		}

		var tier offerterms.TierBody

		bodyErr := json.Unmarshal(d.Body, &tier)
		benefit, _, err := discount.DecodeDiscount(tier.Discount)
		if err := cmp.Or(bodyErr, err); err != nil {
			return nil, fmt.Errorf("tier %s: %w", d.ID, err)
		}

		row := priceRow{Campaign: m, rank: offerterms.RankOf(m, d), products: benefit.ApplicableTo}
		if slices.ContainsFunc(row.products, func(t discount.Target) bool { return t.Collection }) {
			row.products = nil
		}

		rows = append(rows, row)
	}

	slices.SortStableFunc(rows, func(a, b priceRow) int { return cmp.Compare(b.rank, a.rank) })

	return rows, nil
}
