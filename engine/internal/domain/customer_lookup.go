package domain

import (
	"context"
	"math"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The shard cannot decrypt profiles, so an update is a read-modify-write with a version check.

// CustomerName identifies a customer by public ID, or by the hash of a source ID, email address or
// phone number.
type CustomerName struct {
	ID     coupon.ID // zero if source is set
	Source coupon.Hash
}

func (svc *Service) CustomerName(p *catalog.Project, ref string) CustomerName {
	if id, ok := svc.core.Secret.ParseID(coupon.PrefixCustomer, ref); ok {
		return CustomerName{ID: id}
	}
	return CustomerName{Source: svc.core.Secret.Hash(p.ID, coupon.DomainCustomer, []byte(ref))}
}

// Mark returns a value that is stable before creation and after erasure. Source hashes have 128
// bits, so they do not collide with IDs.
func (n CustomerName) Mark() coupon.Hash {
	if n.ID != (coupon.ID{}) {
		return coupon.Hash{Hi: uint64(n.ID.Slot), Lo: n.ID.Seq}
	}
	return n.Source
}

func (n CustomerName) Slot() uint16 {
	if n.ID != (coupon.ID{}) {
		return n.ID.Slot
	}
	return n.Source.Slot()
}

// Find returns the customer's ID and whether they exist.
func (n CustomerName) Find(state *shard.Shard, project uint32) (coupon.ID, bool) {
	if n.ID == (coupon.ID{}) {
		return state.CustomerBySource(n.Source)
	}
	owner, ok := state.CustomerProject(n.ID)
	return state.Lead(n.ID), ok && owner == project
}

// InSlot moves a random hash to a slot.
func InSlot(h coupon.Hash, slot uint16) coupon.Hash {
	const below = math.MaxUint64 / coupon.Slots
	return coupon.Hash{Hi: h.Hi&below | uint64(slot)*(below+1), Lo: h.Lo}
}

func (svc *Service) CustomerID(id coupon.ID) string {
	return svc.core.Secret.FormatID(coupon.PrefixCustomer, id)
}

// FindCustomer looks up a customer by ID or source ID. A requested ID is preserved in v even after
// a merge, because lists are indexed by it.
func (svc *Service) FindCustomer(p *catalog.Project, ref string, v *tables.CustomerView) bool {
	name := svc.CustomerName(p, ref)
	state := svc.core.ShardOf(name.Slot()).State
	id, ok := name.Find(state, p.Ordinal)
	found := ok && state.Customer(p.Ordinal, id, v)
	if name.ID != (coupon.ID{}) {
		v.ID = name.ID
	}
	return found
}

// Profile is the customer that rules and segments see: the stored profile overlaid with the
// request's, as a redemption would store it.
type Profile struct {
	ID       coupon.ID // zero for a new customer
	Customer wire.Customer
	Created  int64 // Unix milliseconds; 0 for a new customer
	Updated  int64 // likewise
	Now      int64 // evaluation time
}

func (svc *Service) MayEdit(ctx context.Context, c *core.Call) error {
	if err := svc.core.Admit(ctx, c, core.RoleUser); err != nil {
		return err
	}
	return core.StillAllowed(c, svc.core.Catalog.View())
}
