package tables

import (
	"bufio"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/invariant"
)

// Restore replaces the state with a snapshot, and checks its consistency. There must be no readers
// or open snapshot. After an error the tables must not be used.
func (s *Set) Restore(in io.Reader) error {
	s.dropSnapshot()
	invariant.Check(s.snapshot == nil, "S10: restored while a snapshot is written")

	s.reset()
	defer s.publish()

	r := newSnapshotReader(bufio.NewReaderSize(in, flushBytes))
	s.readMeta(r)
	s.Codes.readCreationLog(r)
	s.Customers.readErasures(r)

	if r.version > 1 {
		s.Customers.readMerges(r)
	}

	for slot := uint16(0); slot < coupon.Slots && r.err == nil; slot++ {
		s.readSlot(r, slot)
	}

	s.Customers.verify(r)

	if r.version > 1 {
		s.Reservations.read(r, s.Clock.Now(), &s.Codes)
	}

	if r.version > 2 {
		s.Conflicts.cancelled.read(r)
	}

	if r.version >= snapshotVersionGroupings {
		s.Codes.groupings.read(r)
	}

	s.Journal.readRecords(r, s.hasReferences, s.Receipts.reindex)
	s.Codes.verify(r)
	s.Receipts.verify(r)

	return r.end()
}

func (s *Set) readMeta(r *snapshotReader) {
	if slots := (SlotRange{First: r.u16(), Last: r.u16(), Epoch: r.u32()}); slots != s.config.Slots {
		r.fail("slots of another shard")
		return
	}

	now := r.i64()
	if now < 0 || now > StampMax {
		r.fail("time")
		return
	}

	s.Clock.Set(now)
	s.Receipts.cursors.read(r)
	s.Journal.readPosition(r)

	budget := r.i64()
	if budget <= 0 || budget > BudgetBytesMax {
		r.fail("budget")
		return
	}

	s.Budget.SetLimit(budget)
	s.Journal.SetGeneration(r.u16())

	if r.version > 1 {
		s.Meters.cursor.read(r)
	}

	s.Campaigns.fences.read(r, "projects")
	s.Jobs.read(r)
	s.Campaigns.read(r)

	if r.version >= snapshotVersionEarly {
		s.Journal.readEarly(r)
	}

	hasSoftFences := r.version == snapshotVersionSoft
	if r.hasRetired() {
		hasSoftFences = r.u8() != 0
	}

	if hasSoftFences {
		s.Campaigns.softFences.read(r, "soft fences")
	}
}

func (s *Set) readSlot(r *snapshotReader, slot uint16) {
	if r.u16() != slot {
		r.fail("order of slots")
		return
	}

	h := &slotHeader{codes: r.u32(), uses: r.u32(), customers: r.u32(), events: r.u32(), archived: r.u32()}
	if r.version > 1 {
		h.meters, h.freeMeter, h.names = r.u32(), r.u32(), r.u32()
	}

	fitsJournal := h.archived <= h.events && uint64(h.archived) <= s.Journal.Archived()
	fitsOrdinals := h.codes <= codesPerSlotMax+1 && max(h.customers, h.names) <= customersPerSlotMax+1

	if !fitsJournal || !fitsOrdinals {
		r.fail("size of a slot")
		return
	}

	s.Codes.readSlot(r, slot, h)
	s.Uses.readSlot(r, slot, h)
	s.Customers.readSlot(r, slot, h)
	s.Journal.readSlot(r, slot, h)
	s.Meters.readSlot(r, slot, h)
	s.Customers.readNames(r, slot, h)
}

// hasReferences reports whether the codes and the customer that rec references exist. The code that it
// changes must be resident (S18).
func (s *Set) hasReferences(rec *journal.Record) bool {
	hasCode := s.Codes.At(rec.ID.Slot, rec.Ordinal).Exists()
	hasAnchor := rec.Ordinal == journal.NoCode || s.Codes.WasIssued(journal.CodePlace{Slot: rec.ID.Slot, Ordinal: rec.Ordinal})

	switch rec.Kind {
	case journal.KindRollback:
		return hasCode && rec.Ref.Slot == rec.ID.Slot
	case journal.KindOrderRollback, journal.KindReturn:
		return hasAnchor && rec.Ref.Slot == rec.ID.Slot
	case journal.KindOrder:
		return hasAnchor && !slices.ContainsFunc(journal.Children(nil, rec), func(id coupon.ID) bool { return id.Slot >= coupon.Slots })
	case journal.KindRedeem, journal.KindCreate, journal.KindEnable, journal.KindUpdate, journal.KindDelete, journal.KindBalance, journal.KindExpire, journal.KindPending:
		return hasCode
	case journal.KindCustomer, journal.KindForget:
		slot := rec.Customer.Slot // the record may be in the slot of another identifier
		if rec.Flags&journal.RecordCreated != 0 {
			slot = rec.ID.Slot
		}

		return rec.Ordinal < s.Customers.NextOrdinal(slot)
	case journal.KindImport, journal.KindCampaign, journal.KindClaim, journal.KindSale, journal.KindHappening, journal.KindMessage, journal.KindRetire:
		return true
	case journal.KindPublish:
		return !slices.ContainsFunc(journal.Published(nil, rec), func(p journal.CodePlace) bool { return !s.Codes.WasIssued(p) })
	}

	return false
}

// snapshotArchivedAt is the offset of the archived position in the output of writeMeta. It follows
// the slot range, the epoch, the time and two sweep positions in every version.
const snapshotArchivedAt = 2 + 2 + 4 + 8 + 8 + 8

// SnapshotArchived returns what Archived would after restoring a snapshot. It reads only the start.
func SnapshotArchived(in io.Reader) (seq, chain uint64, err error) {
	r := newSnapshotReader(bufio.NewReader(in))
	r.raw(snapshotArchivedAt)
	seq, chain = r.u64(), r.u64()

	return seq, chain, r.err
}
