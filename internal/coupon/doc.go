// Package coupon defines Scrip's basic types: codes, IDs, hashes, outcomes, times and hard
// limits. It imports no other Scrip package.
//
// # Terms
//
//   - code: the text that a customer enters. Its issued form is displayed; its folded form is
//     compared and hashed.
//   - voucher: a code with its value and usage limits.
//   - campaign: a group of vouchers with shared terms.
//   - redemption: one use of a voucher.
//   - rollback: the full or partial reversal of a redemption.
//   - return: a refund for returned items; the order's codes remain used.
//   - holder: the customer to whom a voucher is assigned.
//   - reservation: uses and credit held for a checkout, called a session in the API.
//   - key: the idempotency key shared by all retries of a request. A request ID identifies one
//     attempt.
//   - fingerprint: a 64-bit hash of the parsed request. One key with two fingerprints is a
//     conflict.
//   - receipt: the success stored under a key.
//   - outcome: a success or a decline. An error means that there is no outcome.
//   - slot: one of 4,096 permanent partitions of the state.
//   - shard: the deterministic state machine for a range of slots, replicated by a Raft group.
//   - catalog: the state machine for projects, API keys, campaigns and rules.
//   - command: one proposed change. A log entry is a batch of commands.
//   - stamp: the leader's timestamp on an entry. It decreases only when an operator corrects the
//     clock.
//   - journal: a shard's ordered records, which serve as receipts and events.
//   - fence: the catalog index below which a shard rejects evaluations as stale.
//   - basis: the fields and version that an evaluation read.
//
// # Invariants
//
// The guarantees P1 to P10 are defined in docs/concepts/guarantees.md. In this package:
//
//   - C1 A text has the same folded form, hash and slot in every release. The Unicode
//     tables are embedded.
//   - C2 Normalization is idempotent.
//   - C3 ParseID inverts FormatID and rejects everything else.
//   - C4 Numbers are exact integers. Only displayed entropy is a float.
//   - C5 No function reads a clock or does its own I/O. Apart from PIN salts, randomness comes from
//     the caller's reader.
//
// Everything is safe for concurrent use unless documented otherwise.
package coupon

//go:generate go run ../dev/tablegen -out ..
