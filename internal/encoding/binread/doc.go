// Package binread decodes little-endian integers, varints and byte strings with bounds checks.
// After a failure all reads return zero, so a decoder checks only once, at the end.
package binread
