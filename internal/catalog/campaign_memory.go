package catalog

import "slices"

// shareMemoryWith makes an unpublished campaign use the equal values of another. Promotions are created
// in series, and would otherwise each keep a copy of the same few words.
func (m *Campaign) shareMemoryWith(other *Campaign) {
	share := func(own *string, theirs string) {
		if *own == theirs {
			*own = theirs
		}
	}

	share(&m.CampaignType, other.CampaignType)
	share(&m.Type, other.Type)
	share(&m.Voucher.Type, other.Voucher.Type)
	share(&m.Category, other.Category)
	share(&m.Description, other.Description)

	if len(m.Limits) > 0 && slices.Equal(m.Limits, other.Limits) {
		m.Limits = other.Limits
	}
}
