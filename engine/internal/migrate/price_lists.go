package migrate

import "github.com/scrip-engine/scrip/engine/internal/offerterms"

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
