// Package backups implements continuous backup and point-in-time restore, using periodic snapshots
// and a stream of log segments. A [Keeper] writes a backup, a [Point] restores one, and [Verify]
// checks one.
//
// # Layout
//
// A base is a snapshot of every group. A chain is a gapless log with its bases. A new chain starts
// after a restore, after time is rewound, or when the destination lacks entries that the server has
// already truncated.
//
//	CHAIN/log/NUMBER-UNTIL-WRITER.zst    entries of all groups
//	CHAIN/base/NUMBER-TIME/group-ID.zst  one group's snapshot
//	CHAIN/base/NUMBER-TIME/base.zst      the manifest, written last
//	files/…                              history, job files and views, shared by all chains
//	erasures                             latest list of erased customers and revoked keys
//	place/NAME                           destination ID; detects an unmounted disk
//	writer.json                          the current writer and its cluster
//	verified.zst                         cache of verified files
//
// NUMBER counts log segments. A base has the number of the first segment after it.
//
// # Invariants
//
//	B1 After a successful Round, the destination has everything acknowledged before the call.
//	   Keeper.Until never overstates that.
//	B2 A file is stored before any segment or base that refers to it.
//	B3 Backups never block writes; they read only applied entries.
//	B4 Two nodes of a cluster can safely write one chain. Each writes contiguously from the
//	   position it found, and readers skip duplicates.
//	B5 Nothing is restored from or after a missing or corrupt object. A request for the latest
//	   point falls back to the one before the damage, and reports that.
//	B6 Pruning removes nothing needed by a point within Config.Keep.
//	B7 A destination belongs to one cluster, and others leave it unchanged. Only a cluster with
//	   the same secret may take over, once the owner has stopped. Emptying the destination
//	   does not transfer ownership.
//	B8 A base is restorable only with an intact archive up to the last record that its snapshots
//	   omit. Verify and Restore apply the same rule.
//	B9 A base may list a checkpoint of the views, which is not newer than its snapshots. It is
//	   restorable without them.
package backups
