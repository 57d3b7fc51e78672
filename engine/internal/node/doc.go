// Package node manages a server's disk, clock, cluster membership, archive, erasures and backups.
// It has no commerce logic.
//
//   - N1 A directory opens completely or not at all, in one process only.
//   - N2 A clock jump is not written to the log (P9); see stamp.go.
//   - N3 A node votes only once it has all data, on its disk or in the archive location. Membership
//     changes are stepwise and resumable; see cluster_members.go.
//   - N4 Records leave memory once every reachable node has them on disk; see archive.go.
//   - N5 After the documented delay, an erased customer's data cannot be decrypted from this node's
//     files; see erase.go.
//   - N6 Every restore point that a backup offers is restorable, and a gap starts a new base.
//   - N7 A voter drops a segment only after it has verified the copies in the archive location and the
//     backup; see archive_location.go.
//
// It imports core but no higher package. Package engine supplies those dependencies as function
// fields of Node.
package node
