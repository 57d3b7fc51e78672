package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Reply is the result of a command. The outcome and command kind determine which fields are set.
type Reply struct {
	Outcome coupon.Outcome
	Scope   Scope
	// Part is the 0-based index of an Order's declined part, modulo 256; Slot and Ordinal identify its
	// code. Take is the 1-based index of the responsible limit, or 0.
	Part, Take uint8
	// Replayed marks the result of an earlier command with the same key.
	Replayed bool
	ID       coupon.ID // of the redemption, rollback or customer
	Seq      uint64    // journal sequence of the record; 0 when none was written
	Stamp    int64     // replicated time of the decision
	// CatalogIndex is the minimum index at which to reevaluate a Stale command.
	CatalogIndex  uint64
	Slot          uint16
	Ordinal       uint32 // of the code
	Version       uint32 // of the record, after; 0 in a replay
	Customer      coupon.ID
	Uses          int64 // of the code, after
	Balance       int64 // of the card, after
	Applied       int64 // amount applied or refunded, including credits; or the balance change
	ReservedUntil int64 // expiration of the reservation, in replicated time
	Created       uint32
	Failed        uint32
	// FailedRows lists the declined codes of an import chunk. The receiver owns the slice.
	FailedRows []journal.FailedRow

	// NeedsRetired marks a LookAgain that the proposer resolves with Shard.WithRetired. Retired lists the
	// places to pass to it.
	NeedsRetired bool
	Retired      []journal.CodePlace
}

// fill builds both first replies and replays from the record, so they cannot differ (P3) except in
// Version.
func (r *Reply) fill(rec *journal.Record) {
	*r = Reply{
		Outcome: coupon.OK, ID: rec.ID, Seq: rec.Seq, Stamp: rec.Stamp,
		Slot: rec.ID.Slot, Ordinal: rec.Ordinal, Customer: rec.Customer,
		Uses: rec.Uses, Balance: rec.Balance,
	}
	switch rec.Kind {
	case journal.KindRedeem, journal.KindOrder:
		r.Applied = rec.Applied + rec.Gift
	case journal.KindRollback, journal.KindOrderRollback, journal.KindReturn:
		r.Applied = rec.Gift + rec.Discount
	case journal.KindBalance, journal.KindExpire:
		r.Applied = rec.Gift
	case journal.KindPending:
		r.Applied = rec.Applied
	case journal.KindCreate:
		r.Created = 1
	case journal.KindCustomer, journal.KindForget:
		if r.ID = rec.Customer; rec.Flags&journal.RecordCreated != 0 {
			r.ID = rec.ID // a customer's ID is that of the creation record
		}
		r.Customer, r.Ordinal = r.ID, 0
	case journal.KindImport:
		r.Created, r.Uses = uint32(rec.Uses), 0
	}
}

func (r *Reply) replay(rec *journal.Record) {
	r.fill(rec)
	r.Replayed = true
}

// ReplayChunk fills r from the record of an import chunk.
func ReplayChunk(rec *journal.Record, r *Reply) error {
	failed, err := journal.DecodeFailed(journal.DetailOf(rec.Details, journal.TagFailedRows))
	if err != nil {
		return err
	}
	r.replay(rec)
	r.Failed, r.FailedRows = uint32(len(failed)), failed
	return nil
}
