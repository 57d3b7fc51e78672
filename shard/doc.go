// Package shard implements the deterministic state machine that decides redemptions. A shard holds
// the codes of a range of slots and applies commands sequentially.
//
// Commands carry their identity, time and evaluated facts. The shard uses no clock, randomness or
// disk, so replicas that apply the same entries have the same state and replies (P1). Rules and
// discounts are evaluated by the proposer at a catalog index; fences reject stale evaluations (P7).
//
// Apply runs on one goroutine, concurrently with readers. One of 256 lock stripes guards a code
// with its counters and receipts, so reads are consistent.
//
// # Terms
//
// A receipt is the journal record replayed for an idempotency key, and an anchor is the object to
// which the key is scoped. A meter is a limit counter, and a take is usage charged to it. A lot is
// a quantity of points with one expiration time.
//
// # Invariants
//
//	S1  The same commands produce the same state and replies.
//	S2  now = max(last, stamp), unless an entry explicitly turns time back (P9).
//	S3  Nothing changes before the last check. A decline writes no record; it only
//	    advances time, expiring receipts, reservations and period counters.
//	    A wrong PIN is counted (S16).
//	S4  Declines follow coupon.Precedence (P6).
//	S5  0 ≤ uses ≤ limit when a use is granted, and balance ≥ 0, for every code and
//	    each of its customers (P2).
//	S6  Every code has a creation record, and every redemption has a code.
//	S7  A code enters the Bloom filter before its creation is acknowledged. The
//	    filter never affects a decision (P8).
//	S8  A key is decided once per anchor and replayed while retained (P3). The first
//	    reply and all replays are built from one record.
//	S9  Replicas at the same index have the same digest, even after a restore.
//	S10 At most one snapshot is open, and later changes do not affect it. Restore
//	    accepts every state that Apply can produce and rejects impossible ones.
//	S11 Archived records are unreachable on all replicas. Their keys have expired
//	    or are found by a key check (key_check.go). They are freed once durable in
//	    the node's history. Apply never reads them: the proposer attaches those it
//	    needs, or gets LookAgain.
//	S12 A meter equals its charges less refunds. Reserved usage is the sum over
//	    unexpired reservations and blocks only other sessions.
//	S13 An identifier maps to at most one customer, the first to claim it. A
//	    customer's counts, including limits, are summed over all merged IDs.
//	S14 No reply, ID, snapshot or digest depends on the number of arenas.
//	S15 A queue message is recorded atomically with its change and remains
//	    findable, first in memory and then in the history.
//	S16 PINs are compared only here, serially, so three distinct consecutive
//	    failures lock a card at any concurrency. Setting a PIN invalidates
//	    earlier evaluations.
//	S17 Records are referenced by ID. Join must renumber any stored sequence.
//
// # Memory
//
// Rows are grouped by slot in off-heap arenas and never move. A single-use campaign code takes a
// 20-byte row, its text and a 6-byte index entry. A balance, limit, dates or holder add an extra
// block. A meter takes 32 bytes. Journal records serve as receipts, redemptions and events, and are
// append-only until archived. Reservations and the list of cards with expiring points are on the Go
// heap.
//
// The budget counts logical sizes, not arena usage, so all replicas become full at the same
// command. The last 1/64 is reserved for disabling, deleting and rolling back.
package shard
