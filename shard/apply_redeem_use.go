package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A request for one code writes one redemption record. A request for several writes a parent
// record, which is the receipt, followed by a redemption per applied code, even if only one
// applies. Ledgers, lists and single rollbacks can therefore ignore orders.

func (rd *redeemer) redeemAll(h *Header, o *redemption, r *Reply) {
	if o.createsCustomer {
		rd.createCustomer(h, o)
	}

	for i := range o.codes {
		rd.ledger.recordDuePoints(h, o.codes[i].code, &o.codes[i].view)
	}

	if o.excess != nil {
		rd.excess.count(o.excess, o.customer, func(campaign uint32, t *Take) int64 { return rd.roomOf(o, campaign, t) })
		o.Details = withExcess(o.Details, o.excess)
	}

	if o.replaces != nil {
		rd.rollBackReplaced(h, o)
	}

	hasParent := o.Name != 0 || len(o.Parts) > 1 || o.Parts[0].place() != journal.CodePlace{Slot: h.Slot, Ordinal: o.Anchor}
	if hasParent {
		rd.recordOrder(h, o, r)
	}

	parent := r.ID
	for i := range o.Parts {
		rd.redeemPart(h, o, i, parent, r)
	}

	rd.usage.chargeSharedUses(o, parent)

	if o.Paid != nil {
		rd.writePaidOrder(h, o, r.ID, hasParent)
	}

	if o.replaces != nil {
		rd.writeSale(h, o.replaces.SaleSlot, o.replaces.Sale)
		rd.refunder.finishRefunds(h, o.replaces.refunds)
	}

	rd.consumeReservation(o)
}

// consumeReservation moves the order's usage from its session to the campaigns' counters. It writes
// only shared state, so readers see both changes at once.
func (rd *redeemer) consumeReservation(o *redemption) {
	for i := range o.Parts {
		if p := &o.Parts[i]; !o.isHistorical(p) {
			rd.campaigns.CountRedeemed(o.codes[i].view.Campaign, 1, p.counted(), p.Gift)
		}
	}

	rd.usage.countSharedUsesOnce(o)
	rd.reservations.Replace(o.own, o.uncaptured())

	if o.replaces != nil {
		rd.trimMultiCaptures(o)
	}
}

func (rd *redeemer) createCustomer(h *Header, o *redemption) {
	o.NewCustomer.Project = o.Project
	rec := rd.profiles.create(h, o.NewCustomer)

	invariant.Check(rec.ID == o.customer, "S1: a customer was created under another id than the order counted with")
}

// recordOrder writes the parent record, which precedes its redemptions.
func (rd *redeemer) recordOrder(h *Header, o *redemption, r *Reply) {
	rec := rd.recorder.begin(h)
	rec.Kind = journal.KindOrder
	rec.Project, rec.Ordinal, rec.Customer = o.Project, o.Anchor, o.customer
	rec.Currency, rec.Order = o.Currency, o.Amount
	o.children = o.children[:0]

	for i := range o.Parts {
		p := &o.Parts[i]
		rec.Discount += p.Discount
		rec.Applied += p.Applied
		rec.Gift += journal.Money(o.codes[i].view.Currency, p.Gift)
		o.children = append(o.children, coupon.ID{Slot: p.Slot})
	}

	rd.recorder.planIDs(h.Slot, o.children)
	o.startDetails(o.Details, o.own != nil)
	o.details = journal.AppendNamed(journal.AppendChildren(o.details, o.children), o.Name)
	rec.Details = o.details
	rd.recorder.appendReceipt(h.Slot, rec)
	r.fill(rec)
}

// startDetails resets o.details to the request's details and, optionally, the consumed session.
// A capture also records what it leaves reserved.
func (o *redemption) startDetails(request []byte, session bool) {
	o.details = append(o.details[:0], request...)
	if session {
		o.details = codec.AppendHash(append(o.details, byte(journal.TagSession), journal.SessionBytes), o.Session)
		if o.own.IsMultiCapture() && o.replaces == nil {
			o.details = journal.AppendDetail(o.details, journal.TagUncaptured, binary.AppendUvarint(nil, uint64(o.uncaptured().Credits())))
		}
	}
}

// redeemPart redeems one code. parent is zero if there is no parent record.
func (rd *redeemer) redeemPart(h *Header, o *redemption, i int, parent coupon.ID, r *Reply) {
	p, code, v := &o.Parts[i], o.codes[i].code, &o.codes[i].view
	standalone := parent == coupon.ID{}

	rec := rd.recorder.begin(h)
	rec.Kind, rec.Ref = journal.KindRedeem, parent
	setRedemption(rec, o, p, v)

	if !standalone {
		rec.Flags = rec.Flags&^(journal.RecordMinted|journal.RecordDerived) | journal.RecordChild
		rec.Key = coupon.Hash{}
	}

	o.startDetails(p.Details, standalone && o.own != nil)
	rd.addUsageDetails(o, i, rec)

	if o.isHistorical(p) {
		code.AllocateExtra() // needed to index a redemption that consumes no use
	} else if lots := tables.CardLots(v); lots != nil {
		left, spent := o.spendLots(p, lots, rec.Gift)
		o.details = journal.AppendLots(o.details, spent)
		code.SetLots(left)
	}

	rec.Details = o.details
	rd.recorder.append(p.Slot, rec)
	code.StoreRedemption(rec, v.Limit)

	if o.customer != (coupon.ID{}) && tables.CountsPerCustomer(v) {
		rd.uses.Add(code.Place(), o.customer, 1)
	}

	rd.chargeAll(o, i, parent)

	if o.replaces != nil {
		rd.chargeCarried(o, i)
	}

	if standalone {
		r.fill(rec)
		r.Version = code.Version()

		return
	}

	invariant.Check(rec.ID == o.children[i], "S6: a redemption got another id than its order names")
}

func setRedemption(rec *journal.Record, o *redemption, p *Part, v *tables.CodeView) {
	gift := int64(0)
	if v.IsGift {
		gift = min(p.Gift, tables.Unreserved(v))
	}

	rec.Project, rec.Campaign, rec.Ordinal, rec.Customer = v.Project, v.Campaign, p.Ordinal, o.customer
	rec.Currency, rec.Order, rec.Discount, rec.Applied, rec.Gift = o.Currency, o.Amount, p.Discount, p.Applied, gift
	rec.Lines = p.Lines
	rec.Uses, rec.Balance = v.Used+1, v.Balance-gift

	if v.IsGift {
		rec.Flags |= journal.RecordIsGift
		rec.Currency = v.Currency
	}

	if o.isHistorical(p) {
		rec.Gift, rec.Uses, rec.Balance = p.Gift, v.Used, v.Balance
		return
	}

	invariant.Check(p.Keeps || rec.Balance >= min(v.ReservedBalance, v.Balance) && (v.Limit == tables.Unlimited || rec.Uses+v.Reserved <= v.Limit),
		"S5: a use above the limit or the balance")
}

// addUsageDetails adds the meters that a part charges to o.details and, in an order change, the
// redemption that it replaces.
func (rd *redeemer) addUsageDetails(o *redemption, part int, rec *journal.Record) {
	o.takes = rd.appendUsage(o.takes[:0], o, part)
	if o.replaces != nil {
		o.takes = o.replaces.appendCarried(o.takes, part)
	}

	if len(o.takes) > 0 {
		rec.Flags |= journal.RecordTakes
		o.details = journal.AppendUsageDetail(o.details, o.takes)
	}

	if o.replaces != nil {
		o.details = o.replaces.appendPredecessor(o.details, &o.Parts[part])
		o.details = journal.AppendDebt(o.details, 0, o.codes[part].view.Debt)
	}
}

// appendUsage appends the resolved meters that a part uses. Campaign counters are omitted, because a
// rollback always refunds them.
func (rd *redeemer) appendUsage(all []journal.Usage, o *redemption, part int) []journal.Usage {
	p := &o.Parts[part]

	for i := range p.Takes {
		t := &p.Takes[i]

		switch name := t.meterOf(p.Campaign, o.customer); {
		case t.Meter.IsZero(), t.PerOrder && o.ReserveUntil == 0:
		case t.PerOrder:
			all = append(all, journal.Usage{Meter: name, Measure: journal.MeasureSharedUse})
		case journal.Enrolls(t.Measure) && o.ReserveUntil == 0:
			all = append(all, rd.usage.enrollment(t, p.Campaign, o.customer))
		case t.Measure == journal.MeasureDuration, rd.usage.hasPlace(t, o.customer): // nothing to reserve
		case o.isShared(part, i):
			all = append(all, journal.Usage{Meter: name, Measure: journal.MeasureShared})
		case !t.Again, t.Measure == journal.MeasureCustomers:
			all = append(all, journal.Usage{Meter: name, Measure: t.Measure})
		}
	}

	return o.appendSharedUse(all, p)
}

func (rd *redeemer) chargeAll(o *redemption, part int, parent coupon.ID) {
	p := &o.Parts[part]

	for k := range p.Takes {
		t := &p.Takes[k]
		until := t.lifetime(p.Campaign)

		if t.Meter.IsZero() || t.PerOrder {
			continue
		}

		if journal.Enrolls(t.Measure) {
			rd.usage.enroll(rd.usage.enrollment(t, p.Campaign, o.customer), p.usedAt(rd.clock.Now()), until)
			continue
		}

		name := t.meterOf(p.Campaign, o.customer)
		rd.meters.Charge(name, t.cost(p), until)

		if o.isShared(part, k) {
			rd.meters.Charge(refCountMeter(name, parent), 1, until)
		}
	}
}
