package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// Readers run beside Apply and see what was applied, never a command half-way:
// a code and everything decided about it lie under one stripe. Whether an answer
// may be given from here is for the engine to find out, by a read index (P1).

// Query asks for a code by its text, or by its place when ByPlace is set.
type Query struct {
	Project uint32
	Rules   coupon.CodeRules
	Hash    coupon.Hash // of Folded; its slot is where to look
	Folded  []byte

	ByPlace bool
	Slot    uint16
	Ordinal uint32

	// Customer is whose uses to count; zero for nobody.
	Customer coupon.ID
	// Guests are other customers who count as this one: a change that merges them is on
	// its way, or would be if somebody redeemed.
	Guests []coupon.ID
	// Session is whose reservation does not count; zero for none.
	Session coupon.Hash
	// Kind and Key ask for the receipt of an earlier command on the code.
	Kind Kind
	Key  coupon.Hash
	// Order asks for the redemption that stands for this order of the shop, if the key has
	// no receipt; see apply_redeem_once.go. Empty: for none.
	Order []byte
	// Codes leaves cards out of what Order asks for.
	Codes bool
	// Past has Order also find a redemption of the past that was given back.
	Past bool
	// Clock leaves points out that have ended by it, though replicated time has not got there.
	Clock int64
}

// Look is an answer: the code and the receipt in one state. It owns its memory
// and can be used again for the next query without allocating.
type Look struct {
	View    CodeView
	Now     int64 // replicated time of that state
	Receipt Record
	// HasReceipt: an earlier command with the key answered; Receipt says what.
	HasReceipt bool

	buf     []byte
	scratch []byte
	record  []byte
}

// Look fills l. A code that does not exist leaves View.Found false.
func (s *Shard) Look(q *Query, l *Look) {
	slot := q.Hash.Slot()
	if q.ByPlace {
		slot = q.Slot
	}
	l.View, l.HasReceipt = CodeView{}, false
	if slot >= coupon.Slots {
		return
	}
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	s.meta.RLock()
	defer s.meta.RUnlock()
	l.Now = s.time.Load()
	l.View.Fence = s.projectFence(q.Project)
	ordinal, ok := q.Ordinal, q.ByPlace
	if !q.ByPlace {
		ordinal, ok = s.find(slot, q, l)
	}
	row := s.codeRow(slot, ordinal)
	if !ok || row == nil {
		return
	}
	if t := &s.slots[slot]; !q.Key.IsZero() {
		t.receipts.fetch(t.a, receiptHash(q.Key, uint64(ordinal)))
		t.receipts.fetch(t.a, orderHash(ordinal, q.Order))
	}
	s.view(slot, ordinal, row, &l.View)
	if (l.View.lots != nil || l.View.pending != nil) && q.Clock > l.Now {
		ended := l.View.Ended
		l.View.leaveOut(q.Clock)
		l.View.EndedByClock = l.View.Ended > ended
	}
	l.View.Code = s.slots[slot].text.at(s.memoryOf(slot), row.text())
	s.countFor(&l.View, q.Customer)
	if len(q.Guests) > 0 {
		s.countGuests(&l.View, q)
	}
	if s.reservations.units != 0 {
		s.fillReserved(&l.View, q.Customer, s.reservations.byName[q.Session])
	}
	l.own()
	f := s.receiptAt(l.Now, q, slot, ordinal, row)
	if f == nil && q.Kind == KindCreate && !q.ByPlace {
		f = s.receiptOfText(l.Now, slot, q.Project, q.Rules, q.Folded, q.Key, &l.scratch)
	}
	if f == nil && len(q.Order) > 0 && !(q.Codes && l.View.IsGift) {
		f = s.redeemedFor(slot, ordinal, row, q.Order, q.Past, new(Record))
	}
	if f != nil {
		l.record = append(l.record[:0], f...)
		l.HasReceipt = DecodeRecord(l.record, &l.Receipt) == nil
	}
}

func (s *Shard) find(slot uint16, q *Query, l *Look) (uint32, bool) {
	v, ok := s.slots[slot].codeIndex.find(s.memoryOf(slot), q.Hash.Lo, func(v uint64) bool {
		return s.sameText(slot, uint32(v), q.Project, q.Rules, q.Folded, &l.scratch)
	})
	return uint32(v), ok
}

// own replaces the views into the arena by copies.
func (l *Look) own() {
	l.buf = l.buf[:0]
	v := &l.View
	fields := [...]*[]byte{&v.Code, &v.Discount, &v.Metadata, &v.Info, &v.Category, (*[]byte)(&v.past), (*[]byte)(&v.lots), (*[]byte)(&v.pending)}
	for _, f := range fields {
		l.buf = append(l.buf, *f...)
	}
	off := 0
	for _, f := range fields {
		if n := len(*f); n > 0 {
			*f = l.buf[off : off+n : off+n]
			off += n
		}
	}
}

func (s *Shard) receiptAt(now int64, q *Query, slot uint16, ordinal uint32, row codeRow) front {
	if q.Key.IsZero() {
		return nil
	}
	if q.Kind == KindCreate {
		return s.receiptOfCreate(now, row, q.Key)
	}
	return s.receiptOfCode(now, q.Kind, slot, ordinal, row, q.Key)
}

// Place returns where the code with a shard-wide ordinal lives, in order of
// creation from 0.
func (s *Shard) Place(ordinal uint32) (slot uint16, inSlot uint32, ok bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if ordinal >= s.order.n {
		return 0, 0, false
	}
	slot, inSlot = unpackPlace(binary.LittleEndian.Uint32(s.order.at(s.common, ordinal, orderRowBytes)))
	return slot, inSlot, true
}

// EachCode hands out the texts of n codes in order of creation from a shard-wide ordinal on, also of deleted ones. It is
// Look for who reads millions of codes, and nothing else of them. A text is lent until yield returns, which must not ask
// the shard. ok is false where there are fewer codes.
func (s *Shard) EachCode(first uint32, n int, yield func(code []byte)) (ok bool) {
	var places [prefetchMax]codePlace
	for at := 0; at < n; at += prefetchMax {
		some := places[:min(prefetchMax, n-at)]
		if !s.readPlaces(first+uint32(at), some) {
			return false
		}
		s.prefetchTexts(some)
		for _, c := range some {
			p := s.rlock(c.slot)
			yield(s.slots[c.slot].text.at(s.memoryOf(c.slot), s.codeRow(c.slot, c.ordinal).text()))
			p.mu.RUnlock()
		}
	}
	return true
}

func (s *Shard) readPlaces(first uint32, places []codePlace) (ok bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if uint64(first)+uint64(len(places)) > uint64(s.order.n) {
		return false
	}
	for i := range places {
		p := &places[i]
		p.slot, p.ordinal = unpackPlace(binary.LittleEndian.Uint32(s.order.at(s.common, first+uint32(i), orderRowBytes)))
	}
	return true
}

// Issued is how many codes were ever created here.
func (s *Shard) Issued() uint32 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.order.n
}

// CampaignInfo is a campaign in one shard.
type CampaignInfo struct {
	Campaign
	Fence                 uint64
	Codes                 int64 // issued, less deleted
	Redeemed, RolledBack  int64
	Applied, AppliedBack  int64 // minor units
	Credits, CreditsBack  int64 // minor units
	CreditsIn, CreditsOut int64
	// Reserved by sessions: uses, discounts and credits.
	ReservedUses, ReservedApplied, ReservedCredits int64
	// Deprecated: Use ReservedUses, ReservedApplied and ReservedCredits.
	HeldUses, HeldApplied, HeldCredits int64
}

// Campaign reads a campaign's counters, exact for what was applied here.
func (s *Shard) Campaign(ordinal uint32) (CampaignInfo, bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	c := s.campaignOf(ordinal)
	if c == nil {
		return CampaignInfo{}, false
	}
	n, reserved := &c.Counters, &s.reservations
	uses := reserved.meter(campaignMeter(ordinal, MeasureUses))
	applied := reserved.meter(campaignMeter(ordinal, MeasureDiscount))
	credits := reserved.meter(campaignMeter(ordinal, MeasureCredits))
	return CampaignInfo{c.Campaign, c.fence, n.codes, n.redeemed, n.rolledBack, n.applied, n.appliedBack,
		n.credits, n.creditsBack, n.creditsIn, n.creditsOut, uses, applied, credits, uses, applied, credits}, true
}

// Fence is the catalog index below which an evaluation for a project and a
// campaign (0 for none) is stale here.
func (s *Shard) Fence(project, campaign uint32) uint64 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.fenceOf(project, campaign)
}

// JobInfo is how far a job came in this shard.
type JobInfo struct {
	Chunk           uint32 // highest applied
	Created, Failed uint64
}

// Job reads a job's progress.
func (s *Shard) Job(id uint64) (JobInfo, bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	j := s.jobs[id]
	if j == nil {
		return JobInfo{}, false
	}
	return JobInfo{j.chunk, j.created, j.failed}, true
}

// Now is replicated time: the newest stamp that was applied, unix milliseconds.
func (s *Shard) Now() int64 { return s.time.Load() }
