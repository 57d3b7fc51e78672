package customers

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// InSegment tests one customer, including guests about to be merged.
func (svc *Service) InSegment(v catalog.View, p *catalog.Project, segment *catalog.Document, profile *domain.Profile, guests []coupon.ID) (in, known bool) {
	set, ok := svc.domain.Sets.Of(v, segment)
	if !ok {
		return false, false
	}
	if set.Filter == nil {
		for _, guest := range guests {
			in = in || set.Members.Has(domain.CustomerNumber(guest))
		}
		return in || profile.ID != (coupon.ID{}) && svc.isMember(set.Members, profile.ID), true
	}
	facts := domain.CustomerFacts{Profile: profile}
	if set.NeedsSummary() {
		if facts.Summary, known = svc.summaryOf(p, profile.ID); !known {
			return false, false
		}
	}
	return svc.meetsFilter(p, set.Filter, profile.Now, facts.Field), true
}

// isMember tests all of a customer's merged IDs.
func (svc *Service) isMember(list domain.Members, id coupon.ID) bool {
	if list.Has(domain.CustomerNumber(id)) {
		return true
	}
	for _, other := range svc.core.ShardOf(id.Slot).State.Persons(id) {
		if list.Has(domain.CustomerNumber(other)) {
			return true
		}
	}
	return false
}

// summaryOf returns a customer's summary from the views, which may lag.
func (svc *Service) summaryOf(p *catalog.Project, id coupon.ID) (wire.Raw, bool) {
	var out wire.CustomerAnswer
	if id != (coupon.ID{}) {
		if err := svc.customerCounts(&core.Call{Caller: core.Caller{Project: p.Ordinal}}, id, &out); err != nil {
			svc.core.Log.Warn("customer activity needed by a segment is not computed yet", "error", err)
			return nil, false
		}
	}
	text, err := json.Marshal(&out.Summary)
	var summary wire.Raw
	if err == nil {
		err = json.Unmarshal(text, &summary)
	}
	return summary, err == nil
}

// meetsFilter evaluates the filter of a segment.
func (svc *Service) meetsFilter(p *catalog.Project, filter *discount.Filter, now int64, field func(string) []byte) bool {
	return filter.Meets(now, svc.domain.ZoneOf(p, new(catalog.Campaign)), field)
}
