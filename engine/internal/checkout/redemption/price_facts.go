package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// customerFacts is the pricing.Facts of a request.
type customerFacts struct{ request *requestState }

func (f customerFacts) Customer() (*wire.Customer, int64) {
	profile := f.request.customerProfile()
	if profile == nil {
		return nil, 0
	}

	return &profile.Customer, profile.Created
}

func (f customerFacts) History() discount.Past {
	past, _ := f.request.Past() // checkHistory rejects the result if that is not loaded

	return past
}

func (f customerFacts) RoughHistory() discount.Past { return f.request.roughPast() }

func (f customerFacts) HistoryUpTo(bound discount.Past) discount.Past {
	past, _ := f.request.pastUpTo(bound) // see History

	return past
}

func (f customerFacts) InSegment(segment string) (member, known bool) {
	return f.request.inSegment(segment)
}

func (f customerFacts) IsCustomer(owner coupon.ID) bool {
	f.request.endSpeculation() // the shard verifies neither a new owner nor a merge for a rule

	return owner != (coupon.ID{}) && owner == f.request.Customer.EffectiveID()
}

// SharesMailbox complements the shard, which checks only for the same customer.
func (f customerFacts) SharesMailbox(program *catalog.Campaign, owner coupon.ID) bool {
	f.request.endSpeculation()

	if owner == (coupon.ID{}) {
		return false
	}

	profile := f.request.customerProfile()

	return profile != nil && f.request.Service.HasMailbox(program, owner, profile.Customer.Email)
}

func (f customerFacts) Languages() []string { return domain.Languages(f.request.Call) }

// inSegment tests the request's customer against a segment, named by ID or name. known is false if
// either is missing.
func (in *requestState) inSegment(segment string) (member, known bool) {
	for i := 0; in.profile != nil && i < len(in.profile.segments); i++ {
		if answer := &in.profile.segments[i]; answer.segment == segment {
			return answer.member, answer.known
		}
	}

	d, ok := in.View.DocumentByRef(in.Project.Ordinal, catalog.DocumentSegment, segment)
	if !ok {
		return false, false
	}
	in.endSpeculation()
	profile := in.customerProfile()
	if profile == nil {
		return false, false
	}

	member, known = in.Service.customers.InSegment(in.View, in.Project, d, profile, in.Customer.Guests)
	in.profile.segments = append(in.profile.segments, segmentAnswer{segment, member, known})

	return member, known
}
