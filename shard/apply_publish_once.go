package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// publicationsMax bounds the indexed codes per customer and campaign.
const publicationsMax = 64

// publicationName returns the key of a customer's n-th code in a scope, from 0. It is in the
// customer's slot.
func publicationName(of uint64, customer coupon.ID, n int) coupon.Hash {
	id := codec.PackID(customer)
	return coupon.Hash{Hi: codec.SeqHash(of ^ codec.SeqHash(id)), Lo: codec.SeqHash(id^codec.SeqHash(^of)) + uint64(n)}.In(customer.Slot)
}

// scope identifies the campaign or the standalone code.
func (q *Publish) scope() uint64 {
	if q.Campaign == 0 && len(q.Codes) > 0 {
		return 1<<32 | uint64(journal.Pack(q.Codes[0]))
	}

	return uint64(q.Campaign)
}

// replayBySource replays the publication with q's source, and reports whether r is final. A source that
// belongs to another customer or code is declined with ScopeCustomer, to distinguish it from a duplicate code.
func (pb *publisher) replayBySource(q *Publish, r *Reply) bool {
	p, found := pb.publication(q.Source)
	if !found || q.Source.IsZero() {
		return false
	}

	holder, exists := pb.holderOf(p.Code)
	isOtherCode := q.Named && p.Code != q.Codes[0]

	switch {
	case !exists:
		return false
	case !isOtherCode && pb.isAssigned(q, p.Code):
		r.replayPublication(p.ID, q.Customer)
	case isOtherCode || pb.customers.ByID(pb.customers.Canonical(holder)).Exists():
		r.Outcome, r.Scope = coupon.DuplicateFound, ScopeCustomer
	default: // it has no holder, or they were erased
		return false
	}

	return true
}

// replayByCustomer replays a publication to q's customer, and reports whether there is one.
func (pb *publisher) replayByCustomer(q *Publish, r *Reply) bool {
	if !q.Once && !q.Named {
		return false
	}

	for _, id := range pb.customers.IDs(q.Customer) {
		for n := range publicationsMax {
			p, found := pb.publication(publicationName(q.scope(), id, n))
			if !found {
				break
			}

			if pb.isAssigned(q, p.Code) && (q.Once || p.Code == q.Codes[0]) {
				r.replayPublication(p.ID, q.Customer)
				return true
			}
		}
	}

	return false
}

func (r *Reply) replayPublication(id, customer coupon.ID) {
	*r = Reply{Replayed: true, ID: id, Slot: id.Slot, Customer: customer}
}

// isAssigned reports whether the code exists and is assigned to q's customer.
func (pb *publisher) isAssigned(q *Publish, p journal.CodePlace) bool {
	holder, exists := pb.holderOf(p)
	if holder == (coupon.ID{}) {
		return exists && q.Shared
	}

	return exists && pb.customers.Same(holder, q.Customer)
}

func (pb *publisher) holderOf(place journal.CodePlace) (holder coupon.ID, exists bool) {
	code := pb.codes.At(place.Slot, place.Ordinal)
	if !code.Exists() || code.IsGone() {
		return coupon.ID{}, false
	}

	return code.Holder(), true
}

// indexAssignments indexes the codes under their customer, reusing obsolete entries.
func (pb *publisher) indexAssignments(q *Publish, id coupon.ID) {
	n := 0

	for _, code := range q.Codes {
		for ; n < publicationsMax; n++ {
			p, ok := pb.publication(publicationName(q.scope(), q.Customer, n))
			if !ok || p.Code == code || !pb.isAssigned(q, p.Code) {
				break
			}
		}

		if n == publicationsMax {
			return
		}

		pb.meters.SetPublication(publicationName(q.scope(), q.Customer, n), q.Campaign, tables.Publication{ID: id, Code: code})
		n++
	}
}
