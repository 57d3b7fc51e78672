package shard

import "github.com/scrip-engine/scrip/shard/tables"

// BudgetNeeds returns the log version that a budget requires.
func BudgetNeeds(budget int64) uint32 {
	if budget > legacyBudgetBytesMax {
		return tables.RoomVersion
	}

	return 1
}

// Follow sets the active log version for subsequent entries.
func (s *Shard) Follow(version uint32) { s.tables.Budget.Follow(version) }

// RoomForMany returns the bytes available for bulk creation.
func (s *Shard) RoomForMany() int64 { return s.tables.Budget.RoomForMany(0) }

// RoomForManyAfter returns what RoomForMany will once some bytes are freed.
func (s *Shard) RoomForManyAfter(freed int64) int64 { return s.tables.Budget.RoomForMany(freed) }

// IsSpent reports whether only the reserve is left, which bulk jobs must not use.
func (s *Shard) IsSpent() bool { return s.tables.Budget.IsSpent() }

// IsFull reports whether another redemption would not fit, judging its size by the last one
// declined.
func (s *Shard) IsFull() bool { return s.tables.Budget.IsFull() }

// IsFullForDeletions reports whether bulk deletions must wait for archiving. They use their own
// allowance and never the share left for redemptions.
func (s *Shard) IsFullForDeletions() bool { return s.tables.Budget.IsFullForDeletions() }

// Pressure takes no locks.
func (s *Shard) Pressure() tables.Pressure { return s.tables.Budget.Pressure() }

// Crowded reports whether fragmentation has pushed mapped memory far above the budget, or the
// system is out of memory. The node then rejects growth before proposing it.
func (s *Shard) Crowded() bool { return s.tables.Crowded() }

// Memory returns totals as of the last entry, and table sizes. It scans all slots in under a
// millisecond; use it for metrics, not per request.
func (s *Shard) Memory() tables.Memory { return s.tables.Memory() }

// CustomerNeed returns the cost of a new customer.
func CustomerNeed(q *Customer) int64 { return tables.CustomerCost(len(q.Profile), len(q.Names)) }
