// Package cpugate gives work a low priority, which the Go scheduler cannot do. A Gate runs about one
// task per core and queues the rest, so that other goroutines never wait behind many of them.
//
// A task's Ticket travels in its context. Code that blocks gives up the core meanwhile:
//
//	defer cpugate.Suspend(ctx).Resume()
package cpugate
