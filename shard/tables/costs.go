package tables

import "github.com/scrip-engine/scrip/internal/journal"

// Budget costs: a row plus its largest expected share of the indexes.
const (
	codeBytes  = codeRowBytes + orderRowBytes + 10
	UseBytes   = useRowBytes + 11
	eventBytes = eventRowBytes + journalRowBytes + 11
	meterBytes = meterRowBytes + 11
	nameBytes  = nameRowBytes + 8 + 11
	mergeBytes = mergeRowBytes + 2*(mergedIDRowBytes+11)

	orderIndexBytes  = 11 // a redemption's entry under its order
	expiryEntryBytes = 32 // a card's entry in the expiry schedule

	// Measured heap cost of a reservation, and of each code or limit in it.
	ReservationBytes, reservedUnitBytes = 256, 64
)

// ChangeBytes is the minimum budget cost of an update or deletion record.
const ChangeBytes = eventBytes + journal.HeaderBytes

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

	need := codeBytes + len(n.Issued) + UseBytes*PriorUsers(&sp)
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
	ChunkNeed, RefusedNeed = issueRowBytes + eventBytes + journal.HeaderBytes + 2*recordRestBytes, 3
)

// CustomerCost returns the cost of a new customer with the given number of additional identifiers.
func CustomerCost(profileBytes, names int) int64 {
	return int64(customerRowBytes + profileBytes + nameBytes*names + eventBytes + journal.HeaderBytes + recordRestBytes)
}

// ChunksNeed returns the free space required to admit chunks whose commands total the given bytes.
// It overestimates, since admission precedes inspecting the codes.
func ChunksNeed(codes, commands, users int64) int64 {
	return commands + codes*(codeBytes+extraFixedBytes) + users*UseBytes + OverheadMax
}
