// Package procs runs the process on one P while it serves one short request at a time
// (docs/adr/0062). Such a request passes through several goroutines. With more Ps, each handoff wakes
// a thread that finds nothing to do.
package procs
