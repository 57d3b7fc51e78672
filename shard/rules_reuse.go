package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// reuseRules decides whether a code is unused, and whether the text of a deleted code may be issued
// again. It has no state of its own, so readers use it too, within a view.
type reuseRules struct {
	clock        *tables.Clock
	journal      *tables.Journal
	reservations *tables.Reservations
}

// checkText declines a text that belongs to a live or recently deleted code, old. If free is set, a
// deleted code that was never used does not block it. v is scratch space.
func (ru *reuseRules) checkText(old tables.Code, free bool, v *tables.CodeView) coupon.Outcome {
	if !old.Exists() {
		return coupon.OK
	}

	old.Read(v)
	if !v.Deleted {
		return coupon.DuplicateFound
	}

	mayHaveReceipts := ru.clock.Now() < old.LastChanged()+coupon.KeyMemoryMillis
	if mayHaveReceipts && (!free || ru.checkUnused(old, v) != coupon.OK) {
		return coupon.CodeBlocked
	}

	return coupon.OK
}

// checkUnused returns OK if a code is unreserved and was not redeemed, assigned or adjusted after
// creation, and otherwise the reason.
func (ru *reuseRules) checkUnused(code tables.Code, v *tables.CodeView) coupon.Outcome {
	changes := code.Version() - 1
	if code.IsDeleted() {
		changes--
	}

	isRecent := ru.clock.Now() < v.Created+coupon.KeyMemoryMillis // its records are in memory or were archived early

	switch {
	case v.Holder != (coupon.ID{}) && changes > 0: // a holder set at creation does not count
		return coupon.NotTheHolder
	case ru.reservations.Uses(code.Place()) > 0:
		return coupon.LockedBySession
	case changes == 0:
		return coupon.OK
	case !isRecent && v.Used > 0:
		return coupon.QuantityExceeded
	case !isRecent && v.IsGift:
		return coupon.InvalidAmount
	}

	return ru.checkChanges(v, changes)
}

// checkChanges is checkUnused by the records of a code's changes.
func (ru *reuseRules) checkChanges(v *tables.CodeView, changes uint32) coupon.Outcome {
	for f := range ru.journal.SlotRecords(v.Slot, v.IssueSeq) {
		if f.Ordinal() != v.Ordinal {
			continue
		}

		switch f.Kind() {
		case journal.KindEnable, journal.KindUpdate:
			changes--
		case journal.KindRedeem:
			return coupon.QuantityExceeded
		case journal.KindBalance:
			return coupon.InvalidAmount
		}
	}

	// A change that memory does not account for may be a use that was archived early.
	switch {
	case changes == 0 || !ru.journal.HasArchivedKeysAfter(v.IssueSeq, ru.clock.Now()):
		return coupon.OK
	case v.IsGift && v.Used == 0:
		return coupon.InvalidAmount
	}

	return coupon.QuantityExceeded
}
