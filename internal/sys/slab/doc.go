// Package slab allocates short-lived slices from memory that is reused, and therefore still in the
// CPU cache.
package slab
