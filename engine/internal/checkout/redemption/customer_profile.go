package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

// profileCache holds the decrypted profile until the next load.
type profileCache struct {
	profile domain.Profile
	known   bool // the request names a customer

	segments []segmentAnswer // those that rules have tested
}

type segmentAnswer struct {
	segment       string
	member, known bool
}

// customerProfile decrypts the customer's profile on first use. It returns nil without a customer.
func (in *requestState) customerProfile() *domain.Profile {
	k := in.profile
	if k == nil {
		k = new(profileCache)
		k.known = in.loadProfile(&k.profile)
		in.profile = k
	}
	if !k.known {
		return nil
	}
	return &k.profile
}

func (in *requestState) loadProfile(p *domain.Profile) bool {
	*p = domain.Profile{Now: in.Now}
	requested := in.Service.customers.NormalizeCustomerIDs(in.req.Customer)
	if in.Customer.Source.IsZero() || requested == nil {
		return false
	}
	in.endSpeculation()
	var v tables.CustomerView
	if id := in.Customer.ID; id != (coupon.ID{}) && in.Service.core.ShardOf(id.Slot).State.Customer(in.Project.Ordinal, id, &v) {
		if err := domain.DecryptProfile(&v, &p.Customer); err != nil {
			in.Service.core.Log.Error("failed to decrypt a customer profile needed by a rule", "customer", in.Service.domain.CustomerID(v.ID), "error", err)
			return false
		}
		p.ID, p.Created, p.Updated = v.ID, v.Created, v.Updated
	}
	customers.MergeProfile(&p.Customer, requested)
	if p.Customer.SourceID == "" {
		p.Customer.SourceID = requested.SourceID
	}
	return true
}
