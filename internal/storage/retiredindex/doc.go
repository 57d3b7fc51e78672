// Package retiredindex implements retired.Index on Pebble. It copies the batches of a shard's journal
// into pages of codes, with an index by hash and a Bloom filter for each slot (docs/adr/0085). It also
// stores their publications by name (docs/adr/0112).
//
// # Invariants
//
//   - I1 A chain's codes, filter and position are written atomically. There is no WAL: a crash loses the
//     newest batches, which are then read again.
//   - I2 A chain is used only once its position is known to be on the journal's chain. One that a restore
//     has left behind is rebuilt.
//   - I3 The directory is disposable. A damaged store is logged, deleted and rebuilt. Until then, reads
//     fail: an error never means that a code is absent.
//
// # Bounds (P10)
//
// The filters take 1.3 to 1.7 bytes per code, outside the Go heap. Pebble takes up to 24 MB, and the
// cached pages up to 16 MB. A shard that has retired no code has no store.
package retiredindex
