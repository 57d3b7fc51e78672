// Package faultnet is an in-process test network. It drops, delays, duplicates and reorders frames,
// creates one-way and two-way partitions, and redelivers stale snapshots.
//
// Faults are seeded, but goroutine scheduling is not, so runs are not exactly reproducible.
package faultnet
