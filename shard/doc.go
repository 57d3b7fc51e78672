// Package shard implements the deterministic state machine that decides redemptions. A shard holds
// the codes of a range of slots and applies commands sequentially.
//
// Commands carry their identity, time and evaluated facts. The shard uses no clock, randomness or
// disk, so replicas that apply the same entries have the same state and replies (P1). Rules and
// discounts are evaluated by the proposer at a catalog index; fences reject stale evaluations (P7).
//
// Apply runs on one goroutine, concurrently with readers. A read sees a code consistently with its
// counters and receipts; use Shard.OneState to combine several reads.
//
// # Structure
//
// Package internal/journal defines the records, and shard/tables stores the state with
// its locks and snapshots. This package has the rest:
//
//	command_….go  commands and their encoding
//	apply_….go    one type per family of commands, such as redeemer, refunder and issuer
//	rules_….go    rules that several families share
//	check….go     the pure checks of a code, which proposers run too
//	wiring.go     the tables of each family, and the family of each command
//	read….go      the readers, which open views of the tables
//
// A rule validates first and then writes. It takes no locks and saves no undo: the tables do both.
//
// # Terms
//
// A receipt is the journal record replayed for an idempotency key, and an anchor is the object to
// which the key is scoped. A meter is a limit counter, and a take is usage charged to it. A lot is
// a quantity of points with one expiration time. A code is resident while its row is in memory, and
// retired after that has moved to the journal.
//
// # Invariants
//
//	S1  The same commands produce the same state and replies.
//	S2  now = max(last, stamp), unless an entry explicitly turns time back (P9).
//	S3  Nothing changes before the last check. A decline writes no record; it only
//	    advances time, expiring receipts, reservations and period counters.
//	    A wrong PIN is counted (S16), and retired codes are revived (S18).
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
//	S18 Retiring a code changes no result. A retired code has no reservation,
//	    value or unarchived record, and its newest batch holds all of its state.
//	    A command revives it first. A read that cannot find that batch fails
//	    with ErrUndecided. The same holds for the entries of its publications, which
//	    a command reads without reviving them.
package shard
