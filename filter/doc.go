// Package filter is the v1.0.0 name of package bloom.
//
// Deprecated: Use package bloom.
package filter
