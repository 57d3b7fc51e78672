package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// BasisTerms is the BasisMask of a redemption that depends only on the code's terms; BasisVersion
// is then CodeView.Terms. Other nonzero masks use CodeView.Version, which every change and use
// increments.
const BasisTerms uint32 = 1 << 1

// BasisOpen can be combined with any BasisMask to let anyone redeem a published code, unless it has
// SpecHolderOnly.
const BasisOpen uint32 = 1 << 2

// outdated reports whether the terms (P7) or version that p was evaluated against have changed.
func (p *Part) outdated(v *tables.CodeView) bool {
	switch p.BasisMask &^ BasisOpen {
	case 0:
		return v.Terms != 0
	case BasisTerms:
		return p.BasisVersion != v.Terms
	}

	return p.BasisVersion != v.Version
}

// checkBasis resolves the customer and any replaced redemptions, and checks that the state still
// matches the proposer's evaluation.
func (rd *redeemer) checkBasis(h *Header, o *redemption, anchor tables.Code) coupon.Outcome {
	if o.usesLiveBalance && !o.codes[0].code.Exists() {
		return coupon.NotFound // regardless of the customer
	}

	rd.resolveCustomer(o)

	if !o.codesCurrent() || !rd.customerCurrent(h, o) || !rd.orderCurrent(h, o) || !rd.periodsCurrent(o) {
		return coupon.Reevaluate
	}

	if o.replaces != nil {
		return rd.findReplaced(h, o)
	}

	if o.ReserveUntil == 0 && o.Name == 0 && !anchor.Exists() {
		return coupon.NotFound
	}

	return coupon.OK
}

func (o *redemption) codesCurrent() bool {
	for i := range o.Parts {
		p, v := &o.Parts[i], &o.codes[i].view

		hasOtherTerms := !p.Keeps && p.outdated(v)
		hasOtherCampaign := p.Campaign != v.Campaign && !v.Deleted

		if v.Found && (hasOtherTerms || hasOtherCampaign) {
			return false
		}
	}

	return true
}

// resolveCustomer sets o.customer to a canonical ID, or to the ID that a new customer will get.
func (rd *redeemer) resolveCustomer(o *redemption) {
	if o.NewCustomer == nil {
		o.customer, o.createsCustomer = rd.customers.Canonical(o.Customer), false
		return
	}

	o.customer = rd.customers.Owner(o.NewCustomer.Source)
	o.createsCustomer = o.customer == coupon.ID{}

	if o.createsCustomer {
		o.customer = rd.journal.NextID(o.NewCustomer.Source.Slot(), 0)
	}
}

// customerCurrent reports whether the customer and their order history match the evaluation.
func (rd *redeemer) customerCurrent(h *Header, o *redemption) bool {
	mustBeNew := o.NewCustomer != nil && o.NewCustomer.Fresh
	if mustBeNew && (!o.createsCustomer || rd.customers.AnyTaken(o.NewCustomer.Names)) {
		return false // created concurrently
	}

	if h.Flags&FlagPast != 0 && !o.createsCustomer && !rd.guards.orderHistoryHolds(h, o.customer) {
		return false
	}

	mustExist := h.Flags&FlagCustomerGuard != 0 && rd.gate.owns(o.customer.Slot)

	return !mustExist || rd.customers.ByID(o.customer).Exists()
}

// orderCurrent reports whether the shop's order matches the evaluation.
func (rd *redeemer) orderCurrent(h *Header, o *redemption) bool {
	if h.Flags&FlagPaid != 0 && !rd.guards.paymentsUnchanged(h.Seen, o.Project, o.orderDetails()) {
		return false
	}

	if h.Flags&FlagPaid != 0 && !rd.guards.redeemedOrderUnchanged(h.Seen, o.Project, o.orderDetails()) {
		return false
	}

	return !rd.opensOutdatedSale(h, o)
}

// opensOutdatedSale reports whether a command opens the sale of an order that was updated after it was
// read. Unlike FlagPaid, this covers orders without a source ID.
func (rd *redeemer) opensOutdatedSale(h *Header, o *redemption) bool {
	if len(o.Parts) > 0 || !journal.HasField(o.Details, journal.TagOpened) {
		return false
	}

	order := journal.Record{Details: o.Details}

	return !rd.guards.orderUnchanged(h.Seen, o.Project, order.OrderName())
}

// periodsCurrent reports whether every limit's period, and any reservation, still lasts. An elapsed
// period is accepted for usage that the order's session reserved in it.
func (rd *redeemer) periodsCurrent(o *redemption) bool {
	now := rd.clock.Now()
	mayUseElapsed := o.Kept && o.ReserveUntil == 0

	for i := range o.Parts {
		p := &o.Parts[i]

		for k := range p.Takes {
			t := &p.Takes[k]
			if t.Until > now || t.Again {
				continue
			}

			if !mayUseElapsed || t.cost(p) > rd.usage.reservedFor(o.Session, p, t, o.customer) {
				return false
			}
		}
	}

	return o.ReserveUntil == 0 || o.ReserveUntil > now
}
