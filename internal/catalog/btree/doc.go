// Package btree implements a persistent ordered map.
//
// An update returns a new map that shares its unchanged nodes with the old one. A copy of a map is
// therefore a snapshot, and two versions can be compared in time proportional to their difference.
// An entry takes little more memory than its key and one pointer.
package btree
