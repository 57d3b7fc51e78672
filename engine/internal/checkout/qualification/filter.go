package qualification

import (
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// offerFields are the filterable fields.
var offerFields = [...]string{"campaign_id", "campaign_type", "category", "category_id", "code", "holder_role", "resource_id", "resource_type", "voucher_type"}

// readFilter returns nil if the request has no filters.
func readFilter(c *core.Call, o *wire.QualificationOptions) (*discount.Filter, error) {
	if len(o.Filters) == 0 || string(o.Filters) == "{}" {
		return nil, nil
	}

	filter, err := discount.ReadFilter("options.filters", o.Filters)
	if err != nil {
		return nil, core.AsWire(c, err)
	}

	for _, name := range filter.Fields() {
		if !slices.Contains(offerFields[:], name) {
			return nil, core.Field(c, wire.KeyNotSupported, "options.filters."+name, "is not a supported filter; valid filters: "+strings.Join(offerFields[:], ", "))
		}
	}

	return filter, nil
}

func (q *Qualification) meetsFilter(o *Offer) bool {
	return q.filter == nil || q.filter.Meets(q.Now, time.UTC, func(name string) []byte {
		value := q.field(o, name)
		if value == "" {
			return nil
		}

		return []byte(domain.MustJSON(value))
	})
}

// field returns a filter field, or "" if the offer does not have it.
func (q *Qualification) field(o *Offer, name string) string {
	switch name {
	case "resource_type":
		return o.Object()
	case "resource_id":
		return o.ID()
	case "category":
		return q.describe(o).Category
	case "category_id":
		return domain.CategoryID(q.View, q.Project.Ordinal, q.describe(o).Category)
	}

	if o.Object() == wire.ObjectVoucher {
		switch name {
		case "code":
			return o.ID()
		case "holder_role":
			return q.roleOf(o)
		case "voucher_type":
			return q.voucherType(o)
		}
	}

	return campaignField(q.View.Campaign(o.Campaign), name)
}

func campaignField(c *catalog.Campaign, name string) string {
	switch {
	case c == nil:
		return ""
	case name == "campaign_id":
		return c.ID
	case name == "campaign_type":
		return c.CampaignType
	case name == "voucher_type" && !offerterms.IsPromotion(c):
		return c.Voucher.Type
	}

	return ""
}

func (q *Qualification) voucherType(o *Offer) string {
	var l shard.Look
	if q.svc.domain.LookupForDisplay(&o.Ref, &l); !l.View.Found {
		return ""
	}

	return q.svc.render.Voucher(q.View, &l.View).Type
}

// roleOf returns the customer's holder_role for a code.
func (q *Qualification) roleOf(o *Offer) string {
	var l shard.Look
	switch q.svc.domain.LookupForDisplay(&o.Ref, &l); {
	case l.View.Holder == coupon.ID{}:
		return ""
	case l.View.Referral:
		return wire.HolderReferrer
	}
	return wire.HolderOwner
}
