// Package metermap has hash tables whose keys are meters. A checkout looks up meters hundreds of times, mostly
// on the apply goroutine, and these tables take a quarter of the time that a built-in map does.
package metermap
