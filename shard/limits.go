package shard

// Internal limits. Those visible to callers are in coupon/limits.go.
const (
	// discountBytesMax bounds an encoded discount; the largest kind takes a few
	// hundred bytes.
	discountBytesMax = 2 << 10
	// customerBytesMax bounds an encrypted profile: metadata, address and encryption overhead.
	customerBytesMax = 8 << 10
	// campaignsMax bounds the campaigns, at 150 bytes each.
	campaignsMax = 1 << campaignBits
	campaignBits = 24
	// projectsMax bounds the projects of a cluster.
	projectsMax = 1 << 16
	// jobsMax bounds the tracked jobs. Finished ones are evicted; far fewer are ever active.
	jobsMax = 10_000
	// codesPerSlotMax fits a 20-bit ordinal: 4 billion codes over all slots.
	codesPerSlotMax = 1<<20 - 2
	// customersPerSlotMax is the same bound for customers, whose index holds
	// numbers of 20 bits too.
	customersPerSlotMax = codesPerSlotMax
	// NamesMax bounds the additional identifiers of one ID, and PersonsMax the merged IDs of one
	// customer. Counts sum over all IDs, and erasure visits every identifier.
	NamesMax   = 16
	PersonsMax = 32
	// namesPerCommandMax bounds the identifiers in one command: source ID, email and phone.
	namesPerCommandMax = 4
	// reservedUnitsMax bounds the reserved codes and limits of all sessions: 1,000 checkouts per
	// second for 15 minutes, with one of each. Expiring all at once, after an idle period, takes
	// two seconds.
	reservedUnitsMax = 1 << 21
	// longDetailsMax bounds an order's details: coupon.KeptBytesMax plus up to 150 bytes per line
	// result.
	longDetailsMax = 512 << 10
	// replaceBytesMax bounds the order of a Replace: as large as its log entry may be.
	replaceBytesMax = 2 << 20
	// recordOverheadMax is the most by which a record exceeds its command. Capacity decisions depend on
	// it, so it must not change (S1).
	recordOverheadMax = 64 << 10
	// stampMax exceeds any real date, yet adding a retention period cannot overflow.
	stampMax = int64(1) << 60
	// BudgetBytesMax is the largest budget. It leaves a third of each 64 GiB arena for
	// fragmentation and shared tables.
	BudgetBytesMax = defaultArenas * int64(40) << 30
	// legacyBudgetBytesMax is the largest budget that nodes accept before RoomVersion.
	legacyBudgetBytesMax = int64(48) << 30
	// reserveShare reserves 1/64 of the budget for disabling, deleting and rolling back.
	reserveShare = 64
	// Bulk creation leaves 1/usesShare of the budget to redemptions. Disabling, deleting and
	// rolling back may exceed the budget by 1/operatorsShare.
	usesShare, operatorsShare = 8, 16
	// Deletion records may use 1/deletionsShare of the budget, half of that overdraft, without
	// displacing redemptions.
	deletionsShare = 32
	// sweepsPerRecord is the number of receipts swept per record written: enough to catch up, at a
	// bounded cost per command.
	sweepsPerRecord = 2

	// Budget costs: a row plus its largest expected share of the indexes.
	codeBytes  = codeRowBytes + orderRowBytes + 10
	useBytes   = useRowBytes + 11
	eventBytes = eventRowBytes + journalRowBytes + 11
	meterBytes = meterRowBytes + 11
	nameBytes  = nameRowBytes + 8 + 11
	mergeBytes = mergeRowBytes + 2*(mergedIDRowBytes+11)
	// Measured heap cost of a reservation, and of each code or limit in it.
	reservationBytes, reservedUnitBytes = 256, 64
	// crowdedSlackBytes allows a few arena regions of mapped memory beyond the budget.
	crowdedSlackBytes = 64 << 20
)
