package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// recorder builds and appends journal records, one at a time.
type recorder struct {
	clock    *tables.Clock
	journal  *tables.Journal
	receipts *tables.Receipts

	record   journal.Record
	location journal.Spot // of the record's command
}

// begin starts the record of a command. It is valid until the next one begins.
func (rc *recorder) begin(h *Header) *journal.Record {
	const keptFlags = FlagMinted | FlagDerived | FlagOrder | FlagShown | FlagForeign

	rc.location = h.At
	rc.record = journal.Record{
		Kind: h.Kind, Flags: h.Flags & keptFlags, Stamp: rc.clock.Now(), CatalogIndex: h.CatalogIndex,
		Key: h.Key, FPVersion: h.FingerprintVersion, Fingerprint: h.Fingerprint, Actor: h.Actor,
	}

	return &rc.record
}

// beginLedgerEntry starts a record of a card, without a key, actor or location.
func (rc *recorder) beginLedgerEntry(h *Header, v *tables.CodeView, kind journal.Kind) *journal.Record {
	rc.location = journal.Spot{}
	rc.record = journal.Record{
		Kind: kind, Flags: journal.RecordIsGift, Stamp: rc.clock.Now(), CatalogIndex: h.CatalogIndex,
		Project: v.Project, Campaign: v.Campaign, Ordinal: v.Ordinal, Currency: v.Currency, Uses: v.Used,
	}

	return &rc.record
}

// append appends the record under the next ID of a slot.
func (rc *recorder) append(slot uint16, rec *journal.Record) journal.Encoded {
	if rc.location.Branch != 0 {
		journal.SetLocation(rec, rc.location)
	}

	return rc.journal.Append(slot, rec)
}

// appendReceipt also makes the record the receipt for its key.
func (rc *recorder) appendReceipt(slot uint16, rec *journal.Record) {
	rc.receipts.Add(rc.append(slot, rec))
}

// nextSeq returns the sequence of the next record.
func (rc *recorder) nextSeq() uint64 { return rc.journal.Last() + 1 }

// planIDs predicts the IDs of the next records in the given slots, assuming that one record in slot
// first precedes them.
func (rc *recorder) planIDs(first uint16, ids []coupon.ID) {
	for i, id := range ids {
		preceding := uint32(0)
		if id.Slot == first {
			preceding++
		}

		for _, earlier := range ids[:i] {
			if earlier.Slot == id.Slot {
				preceding++
			}
		}

		ids[i] = rc.journal.NextID(id.Slot, preceding)
	}
}
