package tables

import "sync/atomic"

// The memory budget has priorities. Bulk creation leaves space for redemptions, which leave space
// for disabling, deleting and rolling back. Decisions depend only on the records and the active log
// version (P10).
const (
	// ReserveShare reserves 1/64 of the budget for disabling, deleting and rolling back.
	ReserveShare = 64
	// Bulk creation leaves 1/usesShare of the budget to redemptions.
	usesShare = 8
	// Disabling, deleting and rolling back may exceed the budget by 1/OperatorsShare.
	OperatorsShare = 16
	// Deletion records may use 1/deletionsShare of the budget, half of that overdraft, without
	// displacing redemptions.
	deletionsShare = 32
)

// RoomVersion is the first log version that limits bulk creation and puts the reserve above the
// budget.
const RoomVersion = 3

// From journalShareVersion on, permanent state must leave one part in journalShare of the budget
// free, so that records can still pass through memory on their way to the history.
const journalShareVersion, journalShare = 4, 16

// Budget limits the sum of the tables' logical sizes. Those do not depend on arena layout, so all
// replicas decline the same commands (P10).
//
// The methods that take a size are for the writer. The other reads use the sizes after the last
// entry, and are safe for concurrent use.
type Budget struct {
	tables *Set

	limit    atomic.Int64
	isTiered bool
	version  atomic.Uint32 // of the log

	lastDeclined atomic.Int64 // size of the last declined allocation; affects no command
	published    publishedSizes
}

// publishedSizes are in bytes, as of the last entry.
type publishedSizes struct {
	logical, permanent, records, deletions atomic.Int64
	extras, profiles, batches              atomic.Int64
	used, mapped, unfreed                  atomic.Int64
}

// SetLimit changes the budget.
func (b *Budget) SetLimit(bytes int64) { b.limit.Store(bytes) }

// Follow sets the active log version for subsequent entries.
func (b *Budget) Follow(version uint32) {
	b.isTiered = version >= RoomVersion
	b.version.Store(version)
}

// LogVersion returns the log version of the last entry.
func (b *Budget) LogVersion() uint32 { return b.version.Load() }

// permanent returns the bytes of all tables but the journal. Of those, archiving frees only the
// receipts' entries by order.
func (b *Budget) permanent() int64 {
	s := b.tables
	return s.Codes.size() + s.Customers.size() + s.Uses.bytes + s.Meters.size() + s.Reservations.bytes + s.Receipts.bytes
}

func (b *Budget) logical() int64 { return b.permanent() + b.tables.Journal.bytes }

func (b *Budget) publish() {
	s, sizes := b.tables, &b.published
	permanent := b.permanent()
	used, mapped := s.memory.sizes()

	sizes.used.Store(used)
	sizes.mapped.Store(mapped)
	sizes.logical.Store(permanent + s.Journal.bytes)
	sizes.permanent.Store(permanent)
	sizes.records.Store(s.Journal.bytes)
	sizes.unfreed.Store(s.Journal.unfreedBytes())
	sizes.deletions.Store(s.Journal.deletionBytes)
	sizes.batches.Store(s.Journal.batchBytes)
	sizes.extras.Store(s.Codes.extraBytes)
	sizes.profiles.Store(s.Customers.profileBytes)
}

// Full reports whether n more bytes of codes, customers or uses would not fit.
func (b *Budget) Full(n int) bool { return b.FullForRecords(n) || b.FullForPermanent(n) }

// FullForPermanent reports whether n more permanent bytes would take the journal's share.
func (b *Budget) FullForPermanent(n int) bool {
	isFull := b.exceedsPermanent(b.permanent() + int64(n))
	if isFull {
		b.lastDeclined.Store(max(int64(n), b.lastDeclined.Load()))
	}

	return isFull
}

func (b *Budget) exceedsPermanent(bytes int64) bool {
	limit := b.limit.Load()
	return bytes > limit-limit/journalShare && b.LogVersion() >= journalShareVersion
}

// FullForRecords is Full for memory that archiving or expiry frees again.
func (b *Budget) FullForRecords(n int) bool {
	held, limit := b.logical(), b.limit.Load()
	if b.isTiered {
		held -= exemptDeletionBytes(b.tables.Journal.deletionBytes, limit)
	}

	isFull := held+int64(n) > limit-limit/ReserveShare
	if isFull && b.isTiered {
		b.lastDeclined.Store(int64(n))
	}

	return isFull
}

// exemptDeletionBytes returns the bytes of deletion records exempt from the budget, so that a bulk deletion
// cannot cause declines at checkout.
func exemptDeletionBytes(deletions, budget int64) int64 { return min(deletions, budget/deletionsShare) }

// FullForBulk is Full for bulk creation.
func (b *Budget) FullForBulk(n int) bool {
	if !b.isTiered {
		return b.Full(n)
	}

	return b.logical()+int64(n) > BulkBudget(b.limit.Load())
}

// BulkBudget returns the part of a budget that bulk creation may use.
func BulkBudget(budget int64) int64 { return budget - budget/usesShare }

// ReserveExhausted is Full for changes to existing data, which may use the reserve.
func (b *Budget) ReserveExhausted(n int) bool {
	limit := b.limit.Load()
	if b.isTiered {
		limit += limit / OperatorsShare
	}

	return b.logical()+int64(n) > limit
}

// Used returns the logical size of all tables, and the part of it that deletion records take.
func (b *Budget) Used() (all, deletions int64) {
	return b.published.logical.Load(), b.published.deletions.Load()
}

// BatchBytes returns the size of the unarchived batches of retired codes.
func (b *Budget) BatchBytes() int64 { return b.published.batches.Load() }

// RoomForMany returns the bytes available for bulk creation, once some are freed.
func (b *Budget) RoomForMany(freed int64) int64 {
	return max(0, BulkBudget(b.limit.Load())-b.published.logical.Load()+freed)
}

// IsSpent reports whether only the reserve is left.
func (b *Budget) IsSpent() bool { return b.published.logical.Load()+OverheadMax > b.limit.Load() }

// IsFull reports whether another redemption would not fit.
func (b *Budget) IsFull() bool {
	limit := b.limit.Load()
	used, deletions := b.Used()

	return used-exemptDeletionBytes(deletions, limit)+b.expectedNeed() > limit-limit/ReserveShare
}

// expectedNeed estimates the size of the next command by the last one declined.
func (b *Budget) expectedNeed() int64 { return max(OverheadMax, b.lastDeclined.Load()) }

// IsFullForDeletions reports whether bulk deletions have used up their allowance.
func (b *Budget) IsFullForDeletions() bool {
	limit := b.limit.Load()
	used, deletions := b.Used()

	share := limit / deletionsShare
	allowance := share - min(OverheadMax, share/2) // allow for commands in flight
	exceedsAllowance := deletions > allowance || used > limit-limit/ReserveShare+allowance

	return b.RoomForMany(0) < OverheadMax && exceedsAllowance
}

// Pressure is the use of the memory budget after the last entry, in bytes.
type Pressure struct {
	Budget    int64
	Permanent int64 // codes, customers, counters and reservations, which archiving cannot free
	Records   int64 // journal records that are not archived
	Room      int64 // the value of Records at which redemptions are rejected
	Unfreed   int64 // archived records that a snapshot or a lagging history keeps in memory
	// PermanentFull reports that commands which add permanent state are rejected.
	PermanentFull bool
}

// Pressure returns the use of the budget.
func (b *Budget) Pressure() Pressure {
	sizes := &b.published

	p := Pressure{Budget: b.limit.Load(), Permanent: sizes.permanent.Load(), Records: sizes.records.Load(), Unfreed: sizes.unfreed.Load()}
	p.Room = p.Budget - p.Budget/ReserveShare - OverheadMax - p.Permanent
	p.PermanentFull = b.exceedsPermanent(p.Permanent + b.expectedNeed())

	return p
}
