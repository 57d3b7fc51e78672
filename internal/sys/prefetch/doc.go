// Package prefetch loads memory into the CPU cache ahead of its use, so that cache misses overlap.
// It never affects results, and the memory may be written concurrently.
package prefetch
