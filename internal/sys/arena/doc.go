// Package arena stores pointer-free records outside the Go heap, avoiding garbage collection cost
// and heap overhead.
//
// Blocks are addressed by a 32-bit Ref in 16-byte units and never move. One goroutine allocates and
// frees; any number may read. A Ref must be passed through a lock or channel to make the block's
// contents visible.
//
// A background goroutine preallocates the next region. Close waits for it.
//
// Under the race detector, which cannot see mapped memory, regions are on the Go heap.
package arena
