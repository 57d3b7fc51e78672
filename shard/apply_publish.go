package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Publishing assigns codes to a customer. A repeated request, by source or under Once, returns the
// existing publication. If a candidate was assigned concurrently, the reply is Reevaluate and the
// proposer picks another, so concurrent customers each get a distinct code.

// applyPublish assigns all codes or none.
func (s *Shard) applyPublish(h *Header, body []byte, r *Reply) error {
	q := &s.publishBody
	if err := decodePublish(body, q); err != nil {
		return err
	}
	if !s.ownsPublication(q) {
		r.Outcome = coupon.Moved
		return nil
	}
	if f := s.receipt(s.now, KindPublish, h.Slot, 0, h.Key); f != nil {
		return s.replayReceipt(f, h, r)
	}
	if !s.admit(h, s.fenceOf(q.Project, q.Campaign), r) {
		return nil
	}
	q.Customer = s.canonicalID(q.Customer)
	if row, _ := s.customerByID(q.Project, q.Customer); row == nil {
		r.Outcome = coupon.ResourceNotFound
		return nil
	}
	if s.replayPublication(q, r) {
		return nil
	}
	if len(q.Codes)+len(q.New) == 0 {
		r.Outcome = coupon.NotFound
		return nil
	}
	dead, err := s.checkPublishAll(q, r)
	if err != nil || r.Outcome != coupon.OK {
		return err
	}
	if s.full(len(body) + recordOverheadMax) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	s.publishAll(h, q, dead, r)
	return nil
}

func (s *Shard) ownsPublication(q *Publish) bool {
	owned := s.owns(q.Customer.Slot) && (q.Source.IsZero() || s.owns(q.Source.Slot()))
	for _, p := range q.Codes {
		owned = owned && s.owns(p.Slot)
	}
	for i := range q.New {
		owned = owned && s.owns(q.New[i].Hash.Slot())
	}
	return owned
}

// replayPublication replays an existing publication. A source that belongs to another customer or
// code is declined with ScopeCustomer, to distinguish it from a duplicate code.
func (s *Shard) replayPublication(q *Publish, r *Reply) bool {
	if p, ok := s.publication(q.Source); ok && !q.Source.IsZero() {
		switch holder, exists := s.holderOf(p.code); {
		case !exists:
		case q.Named && p.code != q.Codes[0]:
			r.Outcome, r.Scope = coupon.DuplicateFound, ScopeCustomer
			return true
		case s.isAssigned(q, p.code):
			return p.replay(q, r)
		case s.customerExists(holder):
			r.Outcome, r.Scope = coupon.DuplicateFound, ScopeCustomer
			return true
		}
	}
	if !q.Once && !q.Named {
		return false
	}
	for _, person := range s.customerIDs(q.Customer) {
		for n := range publicationsMax {
			p, ok := s.publication(publicationName(q.scope(), person, n))
			if !ok {
				break
			}
			if s.isAssigned(q, p.code) && (q.Once || p.code == q.Codes[0]) {
				return p.replay(q, r)
			}
		}
	}
	return false
}

func (p publication) replay(q *Publish, r *Reply) bool {
	*r = Reply{Replayed: true, ID: p.id, Slot: p.id.Slot, Customer: q.Customer}
	return true
}

// isAssigned reports whether the code exists and is assigned to q's customer.
func (s *Shard) isAssigned(q *Publish, p CodePlace) bool {
	holder, exists := s.holderOf(p)
	if holder == (coupon.ID{}) {
		return exists && q.Shared
	}
	return exists && s.sameCustomer(holder, q.Customer)
}

func (s *Shard) holderOf(p CodePlace) (holder coupon.ID, exists bool) {
	row := s.codeRow(p.Slot, p.Ordinal)
	if row == nil || row.has(flagDeleted) {
		return coupon.ID{}, false
	}
	if c := s.campaignOf(s.issueAt(row.issue()).campaign()); c != nil && c.Ended {
		return coupon.ID{}, false
	}
	if extra := s.extraOf(p.Slot, row); extra != nil {
		holder = codec.UnpackID(uint64(extra.i64(extraHolder)))
	}
	return holder, true
}

// customerExists reports whether the customer exists and has not been erased.
func (s *Shard) customerExists(id coupon.ID) bool {
	row, _ := s.customerOf(s.canonicalID(id))
	return id != coupon.ID{} && row != nil
}

// checkPublishAll checks every code and sets r.Part to the first one declined. For each new code it
// returns the deleted code that it replaces.
func (s *Shard) checkPublishAll(q *Publish, r *Reply) (dead []foundCode, err error) {
	for i, p := range q.Codes {
		if o := s.checkPublish(q, p); o != coupon.OK {
			if r.Part = uint8(i); !q.Named {
				o = coupon.Reevaluate
			}
			r.Outcome = o
			return nil, nil
		}
	}
	for i := range q.New {
		n := &q.New[i]
		old, ordinal, err := s.findCode(q.Project, q.Rules, n)
		if err != nil {
			return nil, err
		}
		r.Outcome = s.checkIssue(n.Hash.Slot(), ordinal, old, false, &s.codeView)
		switch {
		case r.Outcome != coupon.OK:
		case !s.campaignOpen(q.Project, q.Campaign):
			r.Outcome = coupon.ResourceNotFound
		case int(s.slots[n.Hash.Slot()].codes.n)+i > codesPerSlotMax:
			r.Outcome = coupon.CapacityExceeded
		}
		if r.Outcome != coupon.OK {
			r.Part = uint8(len(q.Codes) + i)
			return nil, nil
		}
		dead = append(dead, foundCode{row: old, view: CodeView{Ordinal: ordinal}})
	}
	return dead, nil
}

// checkPublish checks that a code can be assigned. One chosen by the proposer must be unused and
// unreserved, or another shopper has seen it.
func (s *Shard) checkPublish(q *Publish, p CodePlace) coupon.Outcome {
	row := s.codeRow(p.Slot, p.Ordinal)
	if row == nil {
		return coupon.NotFound
	}
	v := &s.codeView
	s.view(p.Slot, p.Ordinal, row, v)
	chosen := !q.Named && !q.Shared
	switch {
	case v.Deleted || v.Project != q.Project:
		return coupon.NotFound
	case v.Campaign != q.Campaign:
		return coupon.Reevaluate
	case v.Disabled:
		return coupon.VoucherDisabled
	case s.now >= v.Until:
		return coupon.VoucherExpired
	case v.Holder != coupon.ID{} && (chosen || !s.sameCustomer(v.Holder, q.Customer)):
		return coupon.NotTheHolder
	case v.Limit != Unlimited && v.Used >= v.Limit, chosen && v.Used > 0:
		return coupon.QuantityExceeded
	case chosen && s.reservations.units != 0 && s.reservations.uses[record.Pack(p)] > 0:
		return coupon.LockedBySession
	}
	return coupon.OK
}

func (s *Shard) publishAll(h *Header, q *Publish, dead []foundCode, r *Reply) {
	s.addToBloomFilter(q.New)
	var stripes stripeSet
	stripes.add(h.Slot)
	stripes.add(q.Customer.Slot)
	if !q.Source.IsZero() {
		stripes.add(q.Source.Slot())
	}
	for _, p := range q.Codes {
		stripes.add(p.Slot)
	}
	for i := range q.New {
		stripes.add(q.New[i].Hash.Slot())
	}
	s.lockAll(&stripes)
	defer s.unlockAll(&stripes)
	issue := *h // the key belongs to the publication
	issue.Kind, issue.Key, issue.Flags = KindCreate, coupon.Hash{}, 0
	for i := range q.New {
		created := s.createCode(&issue, &Create{Project: q.Project, Campaign: q.Campaign, Rules: q.Rules, Code: q.New[i]}, dead[i].row, dead[i].view.Ordinal)
		q.Codes = append(q.Codes, CodePlace{Slot: created.ID.Slot, Ordinal: created.Ordinal})
	}
	for _, p := range q.Codes {
		s.assignCode(q, p)
	}
	rec := s.newRecord(h)
	rec.Project, rec.Campaign, rec.Customer, rec.Uses = q.Project, q.Campaign, q.Customer, int64(len(q.Codes))
	if q.Shared {
		rec.Flags |= RecordShared
	}
	rec.Details = AppendDetail(q.Details[:len(q.Details):len(q.Details)], TagPublished, record.AppendLocations(nil, q.Codes))
	id := s.commit(h.Slot, rec)
	s.indexReceipt(h.Slot, s.journal.at(rec.Seq))
	if !q.Source.IsZero() {
		s.indexPublication(q.Source, q.Campaign, publication{id, q.Codes[0]})
	}
	s.indexAssignments(q, id)
	r.fill(rec)
}

// indexAssignments indexes the codes under their customer, reusing obsolete entries. The stripe must be
// held.
func (s *Shard) indexAssignments(q *Publish, id coupon.ID) {
	n := 0
	for _, code := range q.Codes {
		for ; n < publicationsMax; n++ {
			p, ok := s.publication(publicationName(q.scope(), q.Customer, n))
			if !ok || p.code == code || !s.isAssigned(q, p.code) {
				break
			}
		}
		if n == publicationsMax {
			return
		}
		s.indexPublication(publicationName(q.scope(), q.Customer, n), q.Campaign, publication{id, code})
		n++
	}
}

// assignCode sets a code's holder and expiration. The stripe must be held.
func (s *Shard) assignCode(q *Publish, p CodePlace) {
	if q.Shared {
		return
	}
	row := s.codeRow(p.Slot, p.Ordinal)
	extra := s.mutableExtra(p.Slot, p.Ordinal, row)
	mask := extra.mask() | SpecHolder
	extra.put(extraHolder, int64(codec.PackID(q.Customer)))
	if end := s.now + q.Lasts; q.Lasts != 0 && (mask&SpecUntil == 0 || end < extra.i64(extraUntil)) {
		mask |= SpecUntil
		extra.put(extraUntil, end)
	}
	extra.setMask(mask)
	extra.put(extraUpdated, s.now)
	s.saveUndo(p.Slot, tableCodes, p.Ordinal, row)
	row.bump()
}
