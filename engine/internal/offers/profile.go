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
	read    bool
	known   bool // the request names a customer
}

// who reads the profile of the request's customer, nil where it names nobody. Without a rule
// that asks nobody opens it.
func (r *Redemption) who() *profile {
	k := &r.profile
	if !k.read {
		k.read, k.known = true, r.readProfile(&k.profile)
	}
	if !k.known {
		return nil
	}
	return &k.profile
}

func (r *Redemption) readProfile(p *profile) bool {
	*p = profile{now: r.Now}
	said := r.E.named(r.req.Customer)
	if r.customer.Source.IsZero() || said == nil {
		return false
	}
	var v shard.CustomerView
	if id := r.customer.ID; id != (coupon.ID{}) && r.E.core.ShardOf(id.Slot).State.Customer(r.project.Ordinal, id, &v) {
		if err := DecryptProfile(&v, &p.said); err != nil {
			r.E.core.Log.Error("failed to decrypt a customer profile needed by a rule", "customer", r.E.CustomerID(v.ID), "error", err)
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
