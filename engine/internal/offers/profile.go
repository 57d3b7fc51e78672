package offers

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// profile is a customer as rules and segments see one: what is stored, with what the request
// says over it. A redemption writes down just that.
type profile struct {
	id      coupon.ID // zero for who comes into being with the request
	said    wire.Customer
	created int64 // unix milliseconds; 0 for who comes into being with the request
	updated int64 // the same
	now     int64 // for which it is evaluated
}

// profileCache keeps the profile from the first rule that asks to the next look, since it is
// encrypted where it is stored.
type profileCache struct {
	profile profile
	known   bool // the request names a customer
}

// who reads the profile of the request's customer, nil where it names nobody. Without a rule
// that asks nobody opens it.
func (in *input) who() *profile {
	k := in.profile
	if k == nil {
		k = new(profileCache)
		k.known = in.readProfile(&k.profile)
		in.profile = k
	}
	if !k.known {
		return nil
	}
	return &k.profile
}

func (in *input) readProfile(p *profile) bool {
	*p = profile{now: in.Now}
	said := in.E.named(in.req.Customer)
	if in.customer.Source.IsZero() || said == nil {
		return false
	}
	var v shard.CustomerView
	if id := in.customer.ID; id != (coupon.ID{}) && in.E.core.ShardOf(id.Slot).State.Customer(in.project.Ordinal, id, &v) {
		if err := DecryptProfile(&v, &p.said); err != nil {
			in.E.core.Log.Error("failed to decrypt a customer profile needed by a rule", "customer", in.E.CustomerID(v.ID), "error", err)
			return false
		}
		p.id, p.created, p.updated = v.ID, v.Created, v.Updated
	}
	merge(&p.said, said)
	if p.said.SourceID == "" {
		p.said.SourceID = said.SourceID
	}
	return true
}
