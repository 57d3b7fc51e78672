// Package catalog holds the slowly changing state replicated to every node: cluster
// identity, projects, API keys, campaigns, validation rules, jobs, pending fences and the audit
// journal.
//
// It is a deterministic state machine without I/O, clock or randomness. Each log entry holds one
// command. Its position, the catalog index, identifies new objects, versions changed ones, and
// orders evaluations against fences. Codes and customers belong to package shard, and discounts are
// opaque bytes.
//
// # Invariants
//
//   - C1 The same entries produce the same state, replies and snapshot bytes, on every node and
//     after any Restore.
//   - C2 Time is monotonic: max(last, stamp) (P9).
//   - C3 A rejected command changes nothing, because it works on a copy. The order of checks is
//     receipt, deadline, actor, command-specific checks, limits.
//   - C4 The output of Encode always decodes. An unreadable command stops the group (ErrUnreadable)
//     and is never skipped.
//   - C5 Published objects are immutable. A View is a consistent state at one index. Readers and
//     Apply never block each other.
//   - C6 A command sees only the objects of its project.
//   - C7 IDs and ordinals are never reused; names can be, after deletion. A new generation keeps
//     IDs unique across a restore from backup.
//   - C8 Journal sequences are consecutive. The journal is bounded, and readers can detect dropped
//     records.
//   - C9 A success is replayed for its idempotency key for at least 24 hours of replicated time,
//     and a different request gets KeyConflict (P3). A full receipt table rejects commands instead
//     of evicting early. Undoing a job releases its key.
//   - C10 A change that redemptions must observe atomically adds a pending fence, which remains
//     until FenceDone (P7). Disabling, revoking, deleting and finishing never fail on the state
//     size limit, and have reserved receipts (C9). Other changes that redemptions read raise
//     the project's soft fence; see View.SoftFence.
//   - C11 What is live, and the usage of each Quota, depend only on the objects and the time.
package catalog
