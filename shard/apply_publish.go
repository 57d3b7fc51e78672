package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// publisher assigns codes to customers. A repeated request, by source or under Once, returns the
// existing publication. If a candidate was assigned concurrently, the reply is Reevaluate and the
// proposer picks another, so concurrent customers each get a distinct code.
type publisher struct {
	gate     *gate
	recorder *recorder
	reviver  *reviver
	reuse    *reuseRules
	issuer   *issuer

	clock        *tables.Clock
	budget       *tables.Budget
	campaigns    *tables.Campaigns
	codes        *tables.Codes
	customers    *tables.Customers
	meters       *tables.Meters
	reservations *tables.Reservations

	body    Publish
	view    tables.CodeView
	earlier retired.Publications // see reviveCodes
}

// applyPublish assigns all codes or none.
func (pb *publisher) applyPublish(h *Header, body []byte, r *Reply) error {
	q := &pb.body
	if err := decodePublish(body, q); err != nil {
		return err
	}

	if !pb.ownsPublication(q) {
		r.Outcome = coupon.Moved
		return nil
	}

	if f := pb.gate.receipt(h); f != nil {
		return replayReceipt(f, h, r)
	}

	if !pb.gate.admit(h, pb.campaigns.Fence(q.Project, q.Campaign), r) {
		return nil
	}

	q.Customer = pb.customers.Canonical(q.Customer)
	if !pb.customers.InProject(q.Project, q.Customer).Exists() {
		r.Outcome = coupon.ResourceNotFound
		return nil
	}

	if !pb.reviveCodes(q, r) {
		return nil
	}

	if pb.replayBySource(q, r) || pb.replayByCustomer(q, r) {
		return nil
	}

	if len(q.Codes)+len(q.New) == 0 {
		r.Outcome = coupon.NotFound
		return nil
	}

	replaced, err := pb.checkAll(q, r)
	if err != nil || r.Outcome != coupon.OK {
		return err
	}

	if pb.budget.Full(len(body) + tables.OverheadMax) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}

	// ---- no declines below this line ----
	pb.publishAll(h, q, replaced, r)
	return nil
}

func (pb *publisher) ownsPublication(q *Publish) bool {
	owned := pb.gate.owns(q.Customer.Slot) && (q.Source.IsZero() || pb.gate.owns(q.Source.Slot()))

	for _, p := range q.Codes {
		owned = owned && pb.gate.owns(p.Slot)
	}

	for i := range q.New {
		owned = owned && pb.gate.owns(q.New[i].Hash.Slot())
	}

	return owned
}

// checkAll checks every code and sets r.Part to the first one declined. For each new code it returns
// the deleted code that it replaces, if one exists.
func (pb *publisher) checkAll(q *Publish, r *Reply) (replaced []tables.Code, err error) {
	for i, place := range q.Codes {
		outcome := pb.checkCode(q, pb.codes.At(place.Slot, place.Ordinal))
		if outcome == coupon.OK {
			continue
		}

		if !q.Named {
			outcome = coupon.Reevaluate
		}

		r.Outcome, r.Part = outcome, uint8(i)

		return nil, nil
	}

	for i := range q.New {
		old, err := pb.issuer.findCode(q.Project, q.Rules, &q.New[i])
		if err != nil {
			return nil, err
		}

		r.Outcome = pb.reuse.checkText(old, false, &pb.view)

		switch {
		case r.Outcome != coupon.OK:
		case !pb.campaigns.IsOpen(q.Project, q.Campaign):
			r.Outcome = coupon.ResourceNotFound
		case !pb.codes.HasRoom(q.New[i].Hash.Slot(), i+1):
			r.Outcome = coupon.CapacityExceeded
		}

		if r.Outcome != coupon.OK {
			r.Part = uint8(len(q.Codes) + i)
			return nil, nil
		}

		replaced = append(replaced, old)
	}

	return replaced, nil
}

// checkCode checks that a code can be assigned.
func (pb *publisher) checkCode(q *Publish, code tables.Code) coupon.Outcome {
	if !code.Exists() {
		return coupon.NotFound
	}

	v := &pb.view
	code.Read(v)

	switch {
	case v.Deleted || v.Project != q.Project:
		return coupon.NotFound
	case v.Campaign != q.Campaign:
		return coupon.Reevaluate
	case v.Disabled:
		return coupon.VoucherDisabled
	case pb.clock.Now() >= v.Until:
		return coupon.VoucherExpired
	}

	return pb.checkAvailable(q, v)
}

// checkAvailable checks a code's holder and uses. One chosen by the proposer must be unused and
// unreserved, or another shopper has seen it.
func (pb *publisher) checkAvailable(q *Publish, v *tables.CodeView) coupon.Outcome {
	chosen := !q.Named && !q.Shared

	switch {
	case v.Holder != coupon.ID{} && (chosen || !pb.customers.Same(v.Holder, q.Customer)):
		return coupon.NotTheHolder
	case v.Limit != tables.Unlimited && v.Used >= v.Limit, chosen && v.Used > 0:
		return coupon.QuantityExceeded
	case chosen && pb.reservations.Uses(placeOf(v)) > 0:
		return coupon.LockedBySession
	}

	return coupon.OK
}

func (pb *publisher) publishAll(h *Header, q *Publish, replaced []tables.Code, r *Reply) {
	pb.codes.AddToFilter(q.New...)

	creation := *h // the key belongs to the publication
	creation.Kind, creation.Key, creation.Flags = journal.KindCreate, coupon.Hash{}, 0

	for i := range q.New {
		created := pb.issuer.create(&creation, &Create{Project: q.Project, Campaign: q.Campaign, Rules: q.Rules, Code: q.New[i]}, replaced[i])
		q.Codes = append(q.Codes, journal.CodePlace{Slot: created.ID.Slot, Ordinal: created.Ordinal})
	}

	rec := pb.recorder.begin(h)
	rec.Project, rec.Campaign, rec.Customer, rec.Uses = q.Project, q.Campaign, q.Customer, int64(len(q.Codes))
	rec.Details = journal.AppendDetail(slices.Clip(q.Details), journal.TagPublished, journal.AppendLocations(nil, q.Codes))

	if q.Shared {
		rec.Flags |= journal.RecordShared
	} else {
		pb.assignAll(q)
	}

	pb.recorder.appendReceipt(h.Slot, rec)

	if !q.Source.IsZero() {
		pb.meters.SetPublication(q.Source, q.Campaign, tables.Publication{ID: rec.ID, Code: q.Codes[0]})
	}

	pb.indexAssignments(q, rec.ID)
	r.fill(rec)
}

// assignAll sets the holder and expiration of each code.
func (pb *publisher) assignAll(q *Publish) {
	now := pb.clock.Now()

	for _, place := range q.Codes {
		code := pb.codes.At(place.Slot, place.Ordinal)
		code.SetHolder(q.Customer)
		code.SetUpdated(now)
		code.IncrementVersion()

		if q.Lasts != 0 {
			code.ExpireBy(now + q.Lasts)
		}
	}
}
