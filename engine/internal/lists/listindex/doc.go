// Package listindex keeps values derived from catalog objects in compact columns, so that a list can
// search, filter and sort all objects without decoding them.
//
// A Column describes one view and is immutable. It consists of segments of 256 ordinals, and an update
// replaces only the segments of changed objects. Columns are local to a node and are never stored.
package listindex
