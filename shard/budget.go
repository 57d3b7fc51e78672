package shard

import "github.com/scrip-engine/scrip/shard/internal/record"

// The memory budget has priorities. Bulk creation leaves space for redemptions, which leave space
// for disabling, deleting and rolling back. Decisions depend only on the records and the active log
// version (P10).

// RoomVersion is the first log version that limits bulk creation and puts the reserve above the
// budget.
const RoomVersion = 3

// BudgetNeeds returns the log version that a budget requires.
func BudgetNeeds(budget int64) uint32 {
	if budget > legacyBudgetBytesMax {
		return RoomVersion
	}
	return 1
}

// Follow sets the active log version for subsequent entries.
func (s *Shard) Follow(version uint32) {
	s.tieredBudget = version >= RoomVersion
	s.reservesJournal.Store(version >= journalShareVersion)
}

// From journalShareVersion on, permanent state must leave one part in journalShare of the budget
// free, so that records can still pass through memory on their way to the history.
const journalShareVersion, journalShare = 4, 16

// full reports whether n more bytes of codes, customers or uses would not fit.
func (s *Shard) full(n int) bool { return s.fullForRecords(n) || s.fullForPermanent(n) }

func (s *Shard) fullForPermanent(n int) bool {
	is := s.exceedsPermanent(s.logical - s.recordBytes + int64(n))
	if is {
		s.lastDeclinedBytes.Store(max(int64(n), s.lastDeclinedBytes.Load()))
	}
	return is
}

func (s *Shard) exceedsPermanent(bytes int64) bool {
	budget := s.budget.Load()
	return bytes > budget-budget/journalShare && s.reservesJournal.Load()
}

// fullForRecords is full for memory that archiving or expiry frees again.
func (s *Shard) fullForRecords(n int) bool {
	held := s.logical
	if s.tieredBudget {
		held -= exemptDeletionBytes(s.deletions, s.budget.Load())
	}
	is := held+int64(n) > s.budget.Load()-s.budget.Load()/reserveShare
	if is && s.tieredBudget {
		s.lastDeclinedBytes.Store(int64(n))
	}
	return is
}

// exemptDeletionBytes returns the bytes of deletion records exempt from the budget, so that a bulk deletion
// cannot cause declines at checkout.
func exemptDeletionBytes(deletions, budget int64) int64 { return min(deletions, budget/deletionsShare) }

// fullForBulk is Shard.full for bulk creation.
func (s *Shard) fullForBulk(n int) bool {
	if !s.tieredBudget {
		return s.full(n)
	}
	return s.logical+int64(n) > bulkBudget(s.budget.Load())
}

func bulkBudget(budget int64) int64 { return budget - budget/usesShare }

// reserveExhausted is Shard.full for changes to existing data, which may use the reserve.
func (s *Shard) reserveExhausted(n int) bool {
	limit := s.budget.Load()
	if s.tieredBudget {
		limit += limit / operatorsShare
	}
	return s.logical+int64(n) > limit
}

// RoomForMany returns the bytes available for bulk creation.
func (s *Shard) RoomForMany() int64 { return max(0, bulkBudget(s.budget.Load())-s.logicalSeen.Load()) }

// IsSpent reports whether only the reserve is left, which bulk jobs must not use.
func (s *Shard) IsSpent() bool { return s.logicalSeen.Load()+recordOverheadMax > s.budget.Load() }

// IsFull reports whether another redemption would not fit, judging its size by the last one
// declined.
func (s *Shard) IsFull() bool {
	budget := s.budget.Load()
	return s.logicalSeen.Load()-exemptDeletionBytes(s.deletionsSeen.Load(), budget)+max(recordOverheadMax, s.lastDeclinedBytes.Load()) > budget-budget/reserveShare
}

// IsFullForDeletions reports whether bulk deletions must wait for archiving. They use their own
// allowance and never the share left for redemptions.
func (s *Shard) IsFullForDeletions() bool {
	budget := s.budget.Load()
	share := budget / deletionsShare
	limit := share - min(recordOverheadMax, share/2) // allow for commands in flight
	return s.RoomForMany() < recordOverheadMax && (s.deletionsSeen.Load() > limit || s.logicalSeen.Load() > budget-budget/reserveShare+limit)
}

// ChangeBytes is the minimum budget cost of an update or deletion record.
const ChangeBytes = eventBytes + record.HeaderBytes

// The following functions predict the cost of bulk creation, using the same accounting as Apply.

// CodeNeed returns the cost of a new code and its entry in the chunk record, excluding new
// customers. inCards means that the campaign gives it a balance.
func CodeNeed(n *NewCode, inCards bool) int64 {
	sp, used := n.Spec, int64(0)
	if inCards {
		sp.Mask |= SpecGift
	}
	if sp.Opening != nil {
		used = sp.Opening.Uses
	}
	need := codeBytes + len(n.Issued) + useBytes*sp.users()
	if sp.needsExtra(used) {
		need += sp.extraBytes()
	}
	if sp.has(SpecDisabled | SpecHolder) {
		need += markedBytes
	}
	return int64(need)
}

const (
	// markedBytes bounds the output of AppendMarked.
	markedBytes = 2 + 1 + 10
	// recordRestBytes is the variable part of a chunk or new-customer record.
	recordRestBytes = 24
	// ChunkNeed is the overhead of a chunk, and RefusedNeed the cost of a duplicate code in it.
	ChunkNeed, RefusedNeed = issueRowBytes + eventBytes + record.HeaderBytes + 2*recordRestBytes, 3
)

// CustomerNeed returns the cost of a new customer.
func CustomerNeed(q *Customer) int64 {
	return int64(customerRowBytes + len(q.Profile) + nameBytes*len(q.Names) + eventBytes + record.HeaderBytes + recordRestBytes)
}

// ChunksNeed returns the free space required to admit chunks whose commands total the given bytes.
// It overestimates, since admission precedes inspecting the codes.
func ChunksNeed(codes, commands, users int64) int64 {
	return commands + codes*(codeBytes+extraFixedBytes) + users*useBytes + recordOverheadMax
}
