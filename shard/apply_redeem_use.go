package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/invariant"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// A request for one code writes one redemption record. A request for several writes a parent
// record, which is the receipt, followed by a redemption per applied code, even if only one
// applies. Ledgers, lists and single rollbacks can therefore ignore orders.

// reserve replaces the session's reservation with the order.
func (s *Shard) reserve(h *Header, o *redemption, r *Reply) {
	created := &reservation{name: o.Session, until: min(o.ReserveUntil, s.now+coupon.SessionSecondsMax*1000), customer: o.customer, paying: o.Paying}
	created.quote, created.parts = slices.Clone(o.Quote), slices.Grow(created.parts, len(o.Parts))
	if o.MultiCapture {
		created.until, created.paying, created.multiCapture = o.ReserveUntil, true, true
		created.order = orderDigest(o.Project, DetailOf(o.orderDetails(), TagOrderSource))
	}
	for i := range o.Parts {
		p, v := &o.Parts[i], &o.codes[i].view
		part := reservedPart{slot: p.Slot, ordinal: p.Ordinal, campaign: v.Campaign, applied: p.counted(), gift: p.Gift, order: p.countedOrder(),
			units: p.Units, byCustomer: v.PerCustomer > 0 && o.customer != (coupon.ID{})}
		part.takes = s.appendUsage(part.takes, o, i)
		created.parts = append(created.parts, part)
	}
	if o.createsCustomer {
		o.stripes = stripeSet{}
		o.NewCustomer.stripesOf(&o.stripes)
		s.lockAll(&o.stripes)
		defer s.unlockAll(&o.stripes)
		s.createCustomerOf(h, o)
	}
	*r = Reply{ReservedUntil: created.until, Customer: o.customer}
	if created.units() == 0 {
		created = nil // an order without codes or a quote only ends the previous reservation
	}
	s.swapReservation(o.own, created)
}

// appendUsage appends the resolved meters that a part uses. Campaign counters are omitted, because a
// rollback always refunds them.
func (s *Shard) appendUsage(all []record.Usage, o *redemption, part int) []record.Usage {
	p := &o.Parts[part]
	for i := range p.Takes {
		t := &p.Takes[i]
		switch name := t.meterOf(p.Campaign, o.customer); {
		case t.Meter.IsZero(), t.PerOrder && o.ReserveUntil == 0:
		case t.PerOrder:
			all = append(all, record.Usage{Meter: name, Measure: record.MeasureSharedUse})
		case record.Enrolls(t.Measure) && o.ReserveUntil == 0:
			all = append(all, s.enrollment(t, p.Campaign, o.customer))
		case t.Measure == MeasureDuration, s.hasPlace(t, o.customer): // nothing to reserve
		case o.isShared(part, i):
			all = append(all, record.Usage{Meter: name, Measure: record.MeasureShared})
		case !t.Again, t.Measure == MeasureCustomers:
			all = append(all, record.Usage{Meter: name, Measure: t.Measure})
		}
	}
	return o.appendSharedUse(all, p)
}

// createCustomerOf creates the order's customer. The stripe must be held.
func (s *Shard) createCustomerOf(h *Header, o *redemption) {
	o.NewCustomer.Project = o.Project
	id := s.createCustomer(h, o.NewCustomer)
	invariant.Check(id == o.customer, "S1: a customer was created under another id than the order counted with")
}

func (s *Shard) redeemAll(h *Header, o *redemption, r *Reply) {
	s.stripesOf(h, o)
	s.lockAll(&o.stripes)
	defer s.unlockAll(&o.stripes)
	if o.createsCustomer {
		s.createCustomerOf(h, o)
	}
	for i := range o.codes {
		s.recordDuePoints(h, o.codes[i].row, &o.codes[i].view)
	}
	if o.excess != nil {
		s.countExcess(o)
	}
	if o.replaces != nil {
		s.rollBackReplaced(h, o)
	}
	if o.Name != 0 || len(o.Parts) > 1 || o.Parts[0].Slot != h.Slot || o.Parts[0].Ordinal != o.Anchor {
		s.recordOrder(h, o, r)
	}
	parent := r.ID
	for i := range o.Parts {
		s.redeemPart(h, o, i, parent, r)
	}
	s.chargeSharedUses(o, parent)
	if o.Paid != nil {
		s.writePaidOrder(h, o, r.ID, parent != coupon.ID{})
	}
	if o.replaces != nil {
		s.writeSale(h, o.replaces.SaleSlot, o.replaces.Sale)
		s.countReversals()
		s.repayFromRefunds(h)
	}
	s.meta.Lock()
	defer s.meta.Unlock()
	for i := range o.Parts {
		if c := s.campaignOf(o.codes[i].view.Campaign); c != nil && !o.isHistorical(&o.Parts[i]) {
			s.saveCampaignUndo(c)
			c.addRedemption(o.Parts[i].counted(), o.Parts[i].Gift)
		}
	}
	s.countSharedUsesOnce(o)
	s.swapReservationLocked(o.own, s.uncaptured(o))
	if o.replaces != nil {
		s.trimMultiCaptures(o)
	}
}

func (s *Shard) stripesOf(h *Header, o *redemption) {
	o.stripes = stripeSet{}
	o.stripes.add(h.Slot)
	if o.createsCustomer {
		o.NewCustomer.stripesOf(&o.stripes)
	}
	if o.Paid != nil {
		o.stripes.add(o.Paid.Slot)
	}
	if o.excess != nil {
		o.stripes.addExcess(o.excess, o.customer)
	}
	if o.replaces != nil {
		o.stripes.add(o.replaces.SaleSlot)
		for i := range o.replaces.Empty {
			o.stripes.add(o.replaces.Empty[i].Redemption.Slot)
		}
		for i := range s.refunds {
			s.refunds[i].stripesOf(&o.stripes)
		}
	}
	for i := range o.Parts {
		p := &o.Parts[i]
		o.stripes.add(p.Slot)
		for k := range p.Takes {
			if t := &p.Takes[k]; !t.Meter.IsZero() {
				o.stripes.add(t.meterOf(p.Campaign, o.customer).Slot())
			}
		}
	}
}

// recordOrder writes the parent record, which precedes its redemptions.
func (s *Shard) recordOrder(h *Header, o *redemption, r *Reply) {
	rec := s.newRecord(h)
	rec.Kind = KindOrder
	rec.Project, rec.Ordinal, rec.Customer = o.Project, o.Anchor, o.customer
	rec.Currency, rec.Order = o.Currency, o.Amount
	o.children = o.children[:0]
	for i := range o.Parts {
		p := &o.Parts[i]
		rec.Discount += p.Discount
		rec.Applied += p.Applied
		rec.Gift += record.Money(o.codes[i].view.Currency, p.Gift)
		o.children = append(o.children, coupon.ID{Slot: p.Slot})
	}
	s.planIDs(h.Slot, o.children)
	s.startDetails(o, o.Details, o.own != nil)
	o.details = record.AppendNamed(record.AppendChildren(o.details, o.children), o.Name)
	rec.Details = o.details
	s.commit(h.Slot, rec)
	s.indexReceipt(h.Slot, s.journal.at(rec.Seq))
	r.fill(rec)
}

// planIDs predicts the IDs of the next records in the given slots, assuming that one record in slot
// first precedes them.
func (s *Shard) planIDs(first uint16, ids []coupon.ID) {
	for i := range ids {
		n := s.slots[ids[i].Slot].events.len() + 1
		if ids[i].Slot == first {
			n++
		}
		for k := range i {
			if ids[k].Slot == ids[i].Slot {
				n++
			}
		}
		ids[i] = s.nextID(ids[i].Slot, uint32(n))
	}
}

// startDetails resets o.details to the request's details and, optionally, the consumed session.
// A capture also records what it leaves reserved.
func (s *Shard) startDetails(o *redemption, request []byte, session bool) {
	o.details = append(o.details[:0], request...)
	if session {
		o.details = codec.AppendHash(append(o.details, byte(TagSession), record.SessionBytes), o.Session)
		if o.own.multiCapture && o.replaces == nil {
			o.details = AppendDetail(o.details, TagUncaptured, binary.AppendUvarint(nil, uint64(s.uncaptured(o).credits())))
		}
	}
}

// redeemPart redeems one code. parent is zero if there is no parent record.
func (s *Shard) redeemPart(h *Header, o *redemption, i int, parent coupon.ID, r *Reply) {
	p, c := &o.Parts[i], &o.codes[i]
	rec := s.newRecord(h)
	rec.Kind, rec.Ref = KindRedeem, parent
	setRedemption(rec, o, p, &c.view)
	standalone := parent == coupon.ID{}
	if !standalone {
		rec.Flags = rec.Flags&^(RecordMinted|RecordDerived) | RecordChild
		rec.Key = coupon.Hash{}
	}
	s.startDetails(o, p.Details, standalone && o.own != nil)
	o.takes = s.appendUsage(o.takes[:0], o, i)
	if o.replaces != nil {
		o.takes = o.replaces.appendCarried(o.takes, i)
	}
	if len(o.takes) > 0 {
		rec.Flags |= RecordTakes
		o.details = record.AppendUsageDetail(o.details, o.takes)
	}
	if o.replaces != nil {
		o.details = record.AppendDebt(s.appendPredecessor(o.details, p), 0, c.view.Debt)
	}
	var left record.Lots
	past := o.isHistorical(p)
	if past {
		s.mutableExtra(p.Slot, p.Ordinal, c.row) // needed to index a redemption that consumes no use
	} else if c.view.lots != nil {
		var spent record.Lots
		left, spent = s.spendLots(p, c.view.lots, rec.Gift)
		o.details = record.AppendLots(o.details, spent)
	}
	rec.Details = o.details
	s.countUse(p.Slot, c.row, &c.view, rec)
	if c.view.lots != nil && !past {
		s.setLots(p.Slot, p.Ordinal, c.row, left)
	}
	s.chargeAll(o, i, parent)
	if o.replaces != nil {
		s.chargeCarried(o, i)
	}
	if standalone {
		r.fill(rec)
		r.Version = c.row.version()
		return
	}
	invariant.Check(rec.ID == o.children[i], "S6: a redemption got another id than its order names")
}

func (s *Shard) chargeAll(o *redemption, part int, parent coupon.ID) {
	p := &o.Parts[part]
	for k := range p.Takes {
		t := &p.Takes[k]
		until := t.Until
		if until == AlwaysUntil {
			until = campaignLifetime(p.Campaign)
		}
		if t.Meter.IsZero() || t.PerOrder {
			continue
		}
		if record.Enrolls(t.Measure) {
			s.enroll(s.enrollment(t, p.Campaign, o.customer), s.usedAt(p), until)
			continue
		}
		name := t.meterOf(p.Campaign, o.customer)
		s.charge(name, t.cost(p), until)
		if o.isShared(part, k) {
			s.charge(refCountMeter(name, parent), 1, until)
		}
	}
}

func setRedemption(rec *Record, o *redemption, p *Part, v *CodeView) {
	gift := int64(0)
	if v.IsGift {
		gift = min(p.Gift, v.free())
	}
	rec.Project, rec.Campaign, rec.Ordinal, rec.Customer = v.Project, v.Campaign, p.Ordinal, o.customer
	rec.Currency, rec.Order, rec.Discount, rec.Applied, rec.Gift = o.Currency, o.Amount, p.Discount, p.Applied, gift
	rec.Lines = p.Lines
	rec.Uses, rec.Balance = v.Used+1, v.Balance-gift
	if v.IsGift {
		rec.Flags |= RecordIsGift
		rec.Currency = v.Currency
	}
	if o.isHistorical(p) {
		rec.Gift, rec.Uses, rec.Balance = p.Gift, v.Used, v.Balance
		return
	}
	invariant.Check(p.Keeps || rec.Balance >= min(v.ReservedBalance, v.Balance) && (v.Limit == Unlimited || rec.Uses+v.Reserved <= v.Limit),
		"S5: a use above the limit or the balance")
}

// countUse commits rec and updates the code and per-customer counts.
func (s *Shard) countUse(slot uint16, row codeRow, v *CodeView, rec *Record) {
	s.commit(slot, rec)
	s.countCode(slot, row, v, rec)
	if rec.Customer != (coupon.ID{}) && v.countsPerCustomer() {
		s.addUse(slot, v.Ordinal, rec.Customer, 1)
	}
}

// countCode updates the code's counts, debits a gift card's balance and indexes the receipt.
func (s *Shard) countCode(slot uint16, row codeRow, v *CodeView, rec *Record) {
	if v.Limit == 1 && !row.has(flagExtra) {
		s.saveUndo(slot, tableCodes, v.Ordinal, row)
		if old := s.journal.read(row.lastUse()); old != nil {
			s.indexReceipt(slot, old) // reused after a rollback: preserve the earlier receipt
		}
		row.setUse(row.use()&^useMask | flagUsed | rec.Seq)
		row.bump()
		return
	}
	extra := s.mutableExtra(slot, v.Ordinal, row)
	extra.put(extraUsed, rec.Uses)
	extra.put(extraBalance, rec.Balance)
	s.saveUndo(slot, tableCodes, v.Ordinal, row)
	row.bump()
	s.indexReceipt(slot, s.journal.at(rec.Seq))
	s.indexOrder(slot, rec)
}
