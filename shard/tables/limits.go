package tables

import "math"

// Limits of the stored state. Those visible to callers are in internal/coupon/limits.go.
const (
	// DiscountBytesMax bounds an encoded discount; the largest kind takes a few hundred bytes.
	DiscountBytesMax = 2 << 10
	// ProfileBytesMax bounds an encrypted profile: metadata, address and encryption overhead.
	ProfileBytesMax = 8 << 10
	// QuoteBytesMax bounds the quote of a reservation. The engine's limit on a whole command is no larger.
	QuoteBytesMax = 1 << 20

	// CampaignsMax bounds the campaigns, at 150 bytes each.
	CampaignsMax = 1 << campaignBits
	campaignBits = 24
	// ProjectsMax bounds the projects of a cluster.
	ProjectsMax = 1 << 16
	// JobsMax bounds the tracked jobs. Finished ones are evicted; far fewer are ever active.
	JobsMax = 10_000

	// codesPerSlotMax fits a 20-bit ordinal: 4 billion codes over all slots.
	codesPerSlotMax = 1<<20 - 2
	// customersPerSlotMax is the same bound for customers, whose index also holds 20-bit numbers.
	customersPerSlotMax = codesPerSlotMax

	// NamesMax bounds the additional identifiers of one ID, all of which an erasure visits.
	NamesMax = 16
	// PersonsMax bounds the merged IDs of one customer, over which counts are summed.
	PersonsMax = 32

	// ReservedUnitsMax bounds the reserved codes and limits of all sessions: 1,000 checkouts per
	// second for 15 minutes, with one of each. Expiring all at once, after an idle period, takes
	// two seconds.
	ReservedUnitsMax = 1 << 21

	// OverheadMax is the most by which a record exceeds its command. Capacity decisions depend on
	// it, so it must not change (S1).
	OverheadMax = 64 << 10

	// StampMax exceeds any real date, yet adding a retention period cannot overflow.
	StampMax = int64(1) << 60
	// PINWaitMaxMillis bounds the lockout of a card.
	PINWaitMaxMillis = 24 * 3_600_000

	// BudgetBytesMax is the largest budget. It leaves a third of each 64 GiB arena for
	// fragmentation and shared tables.
	BudgetBytesMax = defaultArenas * int64(40) << 30
)

// AlwaysFrom and AlwaysUntil are the ends of an unbounded interval.
const (
	AlwaysFrom  = int64(math.MinInt64)
	AlwaysUntil = int64(math.MaxInt64)
)
