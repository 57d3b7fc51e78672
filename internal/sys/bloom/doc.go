// Package bloom implements a Bloom filter that supports concurrent adds, tests and rebuilds.
//
// A false positive costs only a lookup, but a false negative would decline a valid code. Hence:
//
//   - L1 There are no false negatives. After Add returns, Test is true for its keys, regardless of
//     rebuilds.
//   - L2 Test does not lock, allocate or block.
//   - L3 An Incomplete filter matches everything until a rebuild succeeds. A failed rebuild changes
//     no result.
//   - L4 Memory is bounded by Config.BytesMax, or twice that during a rebuild (P10). Beyond it the
//     false positive rate rises, as Stats reports.
//
// # Layout
//
// Sizes and probe positions match github.com/bits-and-blooms/bloom/v3, so its estimates and stored
// form apply. Its Add is not used, because concurrent calls can lose bits. Words are accessed
// atomically instead.
//
// # Growth
//
// The filter grows by rebuilding, which is also the only way to drop keys and takes under a second
// for ten million. A chain of filters would slow every negative test. Each generation is sized for
// twice the current keys, so rebuilds cost at most two extra additions per key.
//
// During a rebuild, Add writes to both generations. It rechecks them afterward, which covers a
// rebuild that starts mid-call. The caller's scan must supply earlier keys; see Rebuild. The filter
// cannot be iterated or persisted.
//
// # Keys
//
// Keys are 64 bits and must be hashed with the cluster secret, so that attackers cannot construct
// false positives. tables.BloomKey has 40 significant bits, so n codes give a rate of at least
// n/2^40: one in 10,000 for 100 million codes.
package bloom
