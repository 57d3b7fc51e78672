package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// profile is the customer that rules and segments see: the stored profile overlaid with the
// request's, as a redemption would store it.
type profile struct {
	id       coupon.ID // zero for a new customer
	customer wire.Customer
	created  int64 // Unix milliseconds; 0 for a new customer
	updated  int64 // likewise
	now      int64 // evaluation time
}

// profileCache holds the decrypted profile until the next load.
type profileCache struct {
	profile profile
	known   bool // the request names a customer
}

// customerProfile decrypts the customer's profile on first use. It returns nil without a customer.
func (in *input) customerProfile() *profile {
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

func (in *input) loadProfile(p *profile) bool {
	*p = profile{now: in.Now}
	requested := in.E.normalizeCustomerIDs(in.req.Customer)
	if in.customer.Source.IsZero() || requested == nil {
		return false
	}
	var v shard.CustomerView
	if id := in.customer.ID; id != (coupon.ID{}) && in.E.core.ShardOf(id.Slot).State.Customer(in.project.Ordinal, id, &v) {
		if err := DecryptProfile(&v, &p.customer); err != nil {
			in.E.core.Log.Error("failed to decrypt a customer profile needed by a rule", "customer", in.E.CustomerID(v.ID), "error", err)
			return false
		}
		p.id, p.created, p.updated = v.ID, v.Created, v.Updated
	}
	mergeProfile(&p.customer, requested)
	if p.customer.SourceID == "" {
		p.customer.SourceID = requested.SourceID
	}
	return true
}
