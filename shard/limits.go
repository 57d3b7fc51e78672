package shard

// Limits of commands. Those of the state are in package tables, and those visible to callers in
// internal/coupon/limits.go.
const (
	// namesPerCommandMax bounds the identifiers in one command: source ID, email and phone.
	namesPerCommandMax = 4
	// longDetailsMax bounds an order's details: coupon.KeptBytesMax plus up to 150 bytes per line
	// result.
	longDetailsMax = 512 << 10
	// replaceBytesMax bounds the order of a Replace: as large as its log entry may be.
	replaceBytesMax = 2 << 20
	// legacyBudgetBytesMax is the largest budget that nodes accept before RoomVersion.
	legacyBudgetBytesMax = int64(48) << 30
)
