//go:build !unix

package cpugate

import "runtime"

// Yielder lets other goroutines go first.
type Yielder struct{}

// Yield does not wait for the network poller, because pipes cannot be polled here.
func (*Yielder) Yield() { runtime.Gosched() }

// Close does nothing.
func (*Yielder) Close() {}
