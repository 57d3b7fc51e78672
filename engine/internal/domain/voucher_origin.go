package domain

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// OriginMasks encode the origin of a card's balance. An imported origin follows from its opening
// balance.
var OriginMasks = map[string]tables.SpecMask{wire.OriginSold: tables.SpecGiven | tables.SpecGoodwill,
	wire.OriginGiven: tables.SpecGiven, wire.OriginGoodwill: tables.SpecGoodwill}

// OriginName returns the origin's API name, or "" if unspecified.
func OriginName(mask tables.SpecMask) string {
	requested := mask & (tables.SpecGiven | tables.SpecGoodwill)
	for _, name := range []string{wire.OriginSold, wire.OriginGiven, wire.OriginGoodwill} {
		if requested == OriginMasks[name] {
			return name
		}
	}
	if mask&tables.SpecOpening != 0 {
		return wire.OriginBrought
	}
	return ""
}

// PersonOf returns a customer's strongest portable identifier, or else their ID. It is empty if
// they were erased.
func (svc *Service) PersonOf(project uint32, id coupon.ID) wire.Person {
	var v tables.CustomerView
	var c wire.Customer
	if !svc.ProfileOf(project, id, &v, &c) {
		return wire.Person{}
	}
	switch {
	case c.SourceID != "":
		return wire.Person{SourceID: c.SourceID}
	case c.Email != "":
		return wire.Person{Email: c.Email}
	case c.Phone != "":
		return wire.Person{Phone: c.Phone}
	}
	return wire.Person{ID: svc.CustomerID(v.ID)}
}

func (svc *Service) ProfileOf(project uint32, id coupon.ID, v *tables.CustomerView, c *wire.Customer) bool {
	return svc.core.ShardOf(id.Slot).State.Customer(project, id, v) && DecryptProfile(v, c) == nil
}
