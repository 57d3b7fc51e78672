// Package retired defines the format of codes that have left a shard's memory, and the interface of
// the index that finds them again (docs/adr/0085).
//
// The shard writes retired codes to its journal in batches. Each slot has a chain of batches, linked
// from the newest to the oldest, and the shard keeps only the head of each. A code that is revived and
// retired again appears in several batches, of which the newest counts. One more chain holds the old
// pages of the creation log, and a second chain of each slot the publications of retired codes (docs/adr/0112).
//
// Batches are permanent, so their encoding must not change. Decoding never panics on malformed input.
package retired
