// Package tables stores the state of a shard. Each table owns its rows and indexes, their undo for an
// open snapshot, their cost against the budget, and their section of a snapshot. A Set wires the
// tables together. The package decides nothing about a command; that is left to package shard.
//
//	Codes         resident codes, the order of creation, and the links to retired codes
//	Uses          uses of one code by one customer
//	Customers     profiles, identifiers, merges and erasures
//	Meters        limit counters and the index of publications
//	Reservations  sessions and their totals
//	Campaigns     campaign defaults, counters and fences
//	Jobs          progress of imports
//	Journal       records that are not archived, by sequence and by ID
//	Receipts      records by idempotency key, order and reversed redemption
//	Conflicts     the newest change to an order, a customer's history or a card's earnings
//
// # Concurrency
//
// There is one writer, the goroutine that applies commands. It reads without locks. A method that
// changes a row first locks its slot and saves its undo, and the lock is held until Tx.Commit. Readers
// therefore see all of a transaction's rows and records or none (docs/adr/0084). Shared state, which is
// campaigns, jobs, reservations, issues and erasures, can be seen earlier: only consecutive changes to
// it are atomic. Use Set.OneState to read a whole entry's result.
//
// Other goroutines call the same read methods within a View. Set.ViewSlot covers the rows of a slot,
// Set.ViewShared the shared state, and Set.View both. Finding or reading a code needs both, because it
// has an issue and a campaign. Methods that are documented as safe for concurrent use need no View.
//
// # Memory
//
// Rows are grouped by slot in off-heap arenas. They move only when codes are retired or revived, and a
// retired code leaves two bits behind (docs/adr/0085). A single-use campaign code takes a
// 20-byte row, its text and a 6-byte index entry. A balance, limit, dates or holder add an extra
// block. A meter takes 32 bytes. Journal records serve as receipts, redemptions and events, and are
// append-only until archived. Reservations and the list of cards with expiring points are on the Go
// heap. Byte slices that a table returns alias its memory and must not be modified.
//
// The budget counts logical sizes, not arena usage, so all replicas become full at the same
// command. The last 1/64 is reserved for disabling, deleting and rolling back.
//
// Package shard lists the invariants S1 to S18. Only it holds a Set; other packages use the plain values that its
// commands and readers take and return.
package tables
