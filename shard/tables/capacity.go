package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Memory estimates include each row's share of the indexes. A test keeps them within 10% of arena
// usage.

// Load describes the data that a shard must hold.
type Load struct {
	Codes int64 // single-use codes of campaigns
	// Cards are gift cards and codes with a limit, dates or a holder of their own.
	Cards     int64
	CodeBytes int // average code length
	// Publications counts the Cards that a publication has created and assigned, and RetiredPublications
	// such codes that are retired.
	Publications, RetiredPublications int64
	Customers                         int64
	// ProfileBytes is the average size of an encrypted profile.
	ProfileBytes int
	// Records counts unarchived redemptions. KeyedCards counts those of cards, which need an index
	// entry.
	Records, KeyedCards int64
	// RecordBytes is the average size of a journal record.
	RecordBytes int
	// Limits counts limit counters, one per customer, device or period with usage. Sessions counts
	// concurrent reservations.
	Limits, Sessions int64
}

// Typical sizes for a Load: a 12-character code, a profile with name and address, and a redemption
// with an order ID.
const (
	AverageCodeBytes    = 12
	AverageProfileBytes = 100
	AverageRecordBytes  = 101
)

// Need is a memory estimate in bytes.
type Need struct{ Fixed, Codes, Customers, Records, Limits int64 }

// Total returns the sum of all fields.
func (n Need) Total() int64 { return n.Fixed + n.Codes + n.Customers + n.Records + n.Limits }

const (
	// Index entries of 6 and 8 bytes, in pages that are 67% to 85% full.
	narrowEntryBytes = 8
	wideEntryBytes   = 11
	// recordLookupBytes covers lookup by sequence and by ID.
	recordLookupBytes = journalRowBytes + eventRowBytes
	// packedIssueBytes is an issue in a packed page, if a shop assigns about a million codes a week.
	packedIssueBytes = 2
	// sessionUnits is a typical reservation: one code and one limit.
	sessionUnits = 2
)

// Estimate returns the memory needed for l.
func Estimate(l *Load) (n Need) {
	code := int64(codeRowBytes + orderRowBytes + narrowEntryBytes + l.CodeBytes + 1)
	n.Codes = (l.Codes+l.Cards)*code + l.Cards*int64(arena.SizeClass(extraFixedBytes))
	n.Codes += l.Publications*(issueRowBytes+meterRowBytes+wideEntryBytes) + l.RetiredPublications*packedIssueBytes
	creation := blockBytes(journal.HeaderBytes+23) + recordLookupBytes
	n.Customers = l.Customers * (customerRowBytes + narrowEntryBytes + int64(arena.SizeClass(l.ProfileBytes)) + creation)
	n.Records = l.Records*(blockBytes(recordBlock(l.RecordBytes))+recordLookupBytes) + l.KeyedCards*wideEntryBytes
	n.Limits = l.Limits*(meterRowBytes+wideEntryBytes) + l.Sessions*(ReservationBytes+sessionUnits*reservedUnitBytes)
	if codes := l.Codes + l.Cards; codes > 0 {
		n.Fixed += chunkSlack(codes, rowsPerChunk, codeRowBytes) + chunkSlack(codes*int64(l.CodeBytes+1), textChunkBytes, 1)
	}
	if l.Customers > 0 {
		n.Fixed += chunkSlack(l.Customers, rowsPerChunk, customerRowBytes)
	}
	if l.Limits > 0 {
		n.Fixed += chunkSlack(l.Limits, rowsPerChunk, meterRowBytes)
	}
	if events := l.Records + l.Customers; events > 0 {
		n.Fixed += chunkSlack(events, rowsPerChunk, eventRowBytes)
	}
	return n
}

// chunkSlack estimates a table's unused space. Each slot's last chunk is half empty, or more if it is the
// only one.
func chunkSlack(rows int64, perChunk, size int64) int64 {
	return coupon.Slots * max(perChunk/2, perChunk-rows/coupon.Slots) * size
}

// blockBytes rounds n up to the arena's unit.
func blockBytes(n int) int64 { return int64((n + arena.Unit - 1) / arena.Unit * arena.Unit) }
