package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Readers run concurrently with Apply and never see a partial command, since one stripe guards all
// state of a code. The engine ensures freshness with a read index (P1).

// Query selects a code by text, or by slot and ordinal if ByPlace is set.
type Query struct {
	Project uint32
	Rules   coupon.CodeRules
	Hash    coupon.Hash // of Folded
	Folded  []byte

	ByPlace bool
	Slot    uint16
	Ordinal uint32

	// Customer selects the per-customer counts; zero for none.
	Customer coupon.ID
	// Guests are counted as Customer, because a merge is pending or would follow a redemption.
	Guests []coupon.ID
	// Session is the reservation to exclude; zero for none.
	Session coupon.Hash
	// Kind and Key select the receipt of an earlier command on the code.
	Kind Kind
	Key  coupon.Hash
	// Order, if set, selects the active redemption for this order source ID when Key has no
	// receipt.
	Order []byte
	// Codes skips the Order lookup for cards.
	Codes bool
	// Past makes Order also match rolled-back historical redemptions.
	Past bool
	// Clock excludes points expired at this time, even if replicated time lags.
	Clock int64
}

// Look is a consistent view of a code and receipt. It owns its memory and can be reused without
// allocating.
type Look struct {
	View    CodeView
	Now     int64 // replicated time of that state
	Receipt Record
	// HasReceipt reports whether Receipt is valid.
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
		t.receipts.fetch(t.a, record.ReceiptHash(q.Key, uint64(ordinal)))
		t.receipts.fetch(t.a, orderHash(ordinal, q.Order))
	}
	s.view(slot, ordinal, row, &l.View)
	if (l.View.lots != nil || l.View.pending != nil) && q.Clock > l.Now {
		ended := l.View.Ended
		l.View.advanceTo(q.Clock)
		l.View.EndedByClock = l.View.Ended > ended
	}
	l.View.Code = s.slots[slot].text.at(s.arenaOf(slot), row.text())
	s.countFor(&l.View, q.Customer)
	if len(q.Guests) > 0 {
		s.countGuests(&l.View, q)
	}
	if s.reservations.units != 0 {
		s.fillReserved(&l.View, q.Customer, s.reservations.byName[q.Session])
	}
	l.detach()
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
	v, ok := s.slots[slot].codeIndex.find(s.arenaOf(slot), q.Hash.Lo, func(v uint64) bool {
		return s.sameText(slot, uint32(v), q.Project, q.Rules, q.Folded, &l.scratch)
	})
	return uint32(v), ok
}

// detach copies the fields that alias the arena.
func (l *Look) detach() {
	l.buf = l.buf[:0]
	v := &l.View
	for _, f := range &[...]*[]byte{&v.Code, &v.Discount, &v.Metadata, &v.Info, &v.Category, (*[]byte)(&v.history), (*[]byte)(&v.lots), (*[]byte)(&v.pending)} {
		if n := len(*f); n > 0 {
			l.buf = append(l.buf, *f...)
			*f = slices.Clip(l.buf[len(l.buf)-n:])
		}
	}
}

func (s *Shard) receiptAt(now int64, q *Query, slot uint16, ordinal uint32, row codeRow) record.Encoded {
	if q.Key.IsZero() {
		return nil
	}
	if q.Kind == KindCreate {
		return s.receiptOfCreate(now, row, q.Key)
	}
	return s.receiptOfCode(now, q.Kind, slot, ordinal, row, q.Key)
}

// Place returns the location of the code with a shard-wide ordinal, counted from 0 in creation
// order.
func (s *Shard) Place(ordinal uint32) (slot uint16, inSlot uint32, ok bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if ordinal >= s.order.n {
		return 0, 0, false
	}
	slot, inSlot = record.UnpackPlace(binary.LittleEndian.Uint32(s.order.at(s.common, ordinal, orderRowBytes)))
	return slot, inSlot, true
}

// EachCode yields the texts of n codes in creation order from first, including deleted ones. It
// returns false if there are fewer. yield must not retain the text or call the shard.
func (s *Shard) EachCode(first uint32, n int, yield func(code []byte)) (ok bool) {
	var locations [prefetchMax]codePlace
	for at := 0; at < n; at += prefetchMax {
		some := locations[:min(prefetchMax, n-at)]
		if !s.readLocations(first+uint32(at), some) {
			return false
		}
		s.prefetchTexts(some)
		for _, c := range some {
			p := s.rlock(c.slot)
			yield(s.slots[c.slot].text.at(s.arenaOf(c.slot), s.codeRow(c.slot, c.ordinal).text()))
			p.mu.RUnlock()
		}
	}
	return true
}

func (s *Shard) readLocations(first uint32, locations []codePlace) (ok bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if uint64(first)+uint64(len(locations)) > uint64(s.order.n) {
		return false
	}
	for i := range locations {
		p := &locations[i]
		p.slot, p.ordinal = record.UnpackPlace(binary.LittleEndian.Uint32(s.order.at(s.common, first+uint32(i), orderRowBytes)))
	}
	return true
}

// Issued returns the number of codes ever created.
func (s *Shard) Issued() uint32 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.order.n
}

// CampaignInfo is a campaign with its fence and counters.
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

// Campaign returns a campaign's state as applied on this replica.
func (s *Shard) Campaign(ordinal uint32) (CampaignInfo, bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()
	c := s.campaignOf(ordinal)
	if c == nil {
		return CampaignInfo{}, false
	}
	n, reserved := &c.Counters, &s.reservations
	uses := reserved.meter(record.CampaignMeter(ordinal, MeasureUses))
	applied := reserved.meter(record.CampaignMeter(ordinal, MeasureDiscount))
	credits := reserved.meter(record.CampaignMeter(ordinal, MeasureCredits))
	return CampaignInfo{c.Campaign, c.fence, n.codes, n.redeemed, n.rolledBack, n.applied, n.appliedBack,
		n.credits, n.creditsBack, n.creditsIn, n.creditsOut, uses, applied, credits, uses, applied, credits}, true
}

// Fence returns the catalog index below which evaluations for a project and campaign (0 for none)
// are stale.
func (s *Shard) Fence(project, campaign uint32) uint64 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.fenceOf(project, campaign)
}

// JobInfo is the progress of a job.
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

// Now returns replicated time in Unix milliseconds.
func (s *Shard) Now() int64 { return s.time.Load() }
