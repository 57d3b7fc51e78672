package offerterms

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
)

// PriceIDPrefix begins the source ID of a price list's row. Before format 8, nothing else marks such a row.
const PriceIDPrefix = "price:"

// IsPriceRow reports whether a campaign is a row of a price list.
func IsPriceRow(m *catalog.Campaign) bool {
	return m.Listing != nil || m.Automatic && strings.HasPrefix(m.SourceID, PriceIDPrefix)
}

// ListRank orders rows by their list, from the oldest to the newest, and within a list by catalog.Listing.Place.
type ListRank uint64

// firstNumbered is above every catalog index.
const firstNumbered ListRank = 1 << 63

// NumberedRank returns the lowest rank in the list with a catalog.Listing.List.
func NumberedRank(list uint32) ListRank {
	const placeBits = 16

	return firstNumbered | ListRank(list)<<placeBits
}

// RankOf returns the rank of a row. Rows from before format 8 rank by when their tier was last written.
func RankOf(m *catalog.Campaign, tier *catalog.Document) ListRank {
	if m.Listing == nil || m.Listing.IsAdopted {
		return ListRank(tier.Version)
	}

	return NumberedRank(m.Listing.List) | ListRank(m.Listing.Place)
}

// IsRegularPrice reports whether a tier is a blank row, which only keeps earlier lists from applying.
func IsRegularPrice(m *catalog.Campaign, d *discount.Discount) bool {
	return m.Listing != nil && d != nil && d.IsZeroPercent()
}
