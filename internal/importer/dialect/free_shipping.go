package dialect

import "slices"

// shippingColumn is the name that WooCommerce and PrestaShop share.
const shippingColumn = "free_shipping"

// KeepingFreeShipping returns a translator that puts the codes with both a discount and free shipping into
// a campaign, or o if its format has none. Call it before Skip and Drop.
func (o *Origin) KeepingFreeShipping(campaignName string) *Origin {
	if !o.sys.addsShipping {
		return o
	}

	s := *o.sys
	s.shippingCampaign, s.sets, s.columns = campaignName, append(slices.Clip(s.sets), campaign), slices.Clone(s.columns)

	for i := range s.columns {
		if c := &s.columns[i]; c.name == shippingColumn {
			c.parse, c.doc = maybeUnsupported, "free shipping"
		}
	}

	return open(&s, o.header)
}

// CanKeep reports whether KeepingFreeShipping would avoid the losses of a column.
func (o *Origin) CanKeep(column string) bool {
	return o.sys.addsShipping && o.sys.shippingCampaign == "" && SameName(column, shippingColumn)
}

// addFreeShipping handles free shipping in addition to a discount.
func (r *row) addFreeShipping() {
	r.out[campaign] = r.o.sys.shippingCampaign

	if r.out[campaign] == "" {
		r.addLoss(shippingColumn, "free shipping")
	}
}
