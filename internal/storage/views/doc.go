// Package views maintains read models for queries that span codes, such as an order's redemptions,
// a campaign's codes and per-minute totals. It projects the journals of a node's shards into
// ordered lists and sums in its own Pebble store.
//
// Views are not authoritative. A result is correct at the watermark and carries the time up to
// which it is complete; current state comes from the shard. WaitFor provides read-your-writes.
//
// # Invariants
//
//   - V1 The content is a function of the records up to the watermark. A rebuild produces identical
//     bytes, regardless of batch sizes and timing.
//   - V2 A record's entries, counts and watermark are written atomically. There is no WAL: a crash
//     loses the newest whole batches, which are then projected again. Campaign deletion is the
//     exception: it takes several batches, and the watermark advances with the last.
//   - V3 List positions never move and are never reused. Removals and status changes are marked in
//     place, so cursors stay valid.
//   - V4 Totals are maintained, so page 10,000 costs the same as page 1. A filter without its own
//     list scans at most scanMax entries per page and reports an estimated total.
//   - V5 One follower per shard reads its journal in order. Apply only calls Notify, which neither
//     blocks nor allocates, so a lagging view does not slow writes.
//   - V6 The directory is disposable. A corrupt, incompatible or divergent store is logged, deleted
//     and rebuilt. An unreadable journal record only stalls the follower, which retries it.
//   - V7 Gift card liability at any time before the watermark is immutable, and the movements
//     between two times equal the difference exactly.
//   - V8 The index, which checkouts read, and the reports have separate versions. An outdated store
//     serves its index while a replacement is built, and no query fails or goes back at the switch.
//   - V9 Projecting a record reads an earlier one only if its command did. So no command that succeeds
//     while old records are unreachable stalls the follower.
//
// # Throttling
//
// While a journal grows quickly, its follower works in slices of half a millisecond. It uses a
// quarter of a core, rising to a full core at a lag of 100,000 records or three seconds.
// Projected records are buffered for up to a second, since large writes are cheaper per key. A
// waiting caller suspends throttling and forces a commit. Metrics and AsOf expose the lag.
// Order writes force none; see RecentOrder and Expose.
//
// # Bounds (P10)
//
// A commit holds about commitKeys keys, and a page at most pageMax entries. Memory grows from under
// 2 MB to about 90 MB in a long sale. The bounds are 48 MB for Pebble, 48 MB for cached heads and
// counts, 35 MB for the write buffer and the nursery, 9 MB for recent orders, and 16 MB for the
// existence filter, which takes 48 MB beyond six million keys and 112 MB beyond 19 million. An
// upgrade has a second store with the same bounds.
//
// # Non-goals
//
// There is no text search: profiles are encrypted, and views have no key. Lists hold only
// references; callers read records and codes from the shard.
package views
