// Package codec reads and writes the values of which the shard's commands, records and snapshots
// consist. Integers are little-endian, and hashes big-endian. The encodings are persisted and must
// not change.
//
// Decoding never panics on malformed input. The first fault is kept, later reads return zeros, and
// the resulting error wraps ErrFormat.
package codec
