//go:build !unix

package cpugate

import "runtime"

// YieldToNetwork only yields to runnable goroutines, because pipes cannot be polled here.
func YieldToNetwork() { runtime.Gosched() }
