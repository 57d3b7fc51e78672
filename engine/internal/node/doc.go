// Package node is the process around a core: the data directory and its disk, the clock, the other nodes of
// a cluster, the archive, erasures, and the backup that is kept elsewhere. It does the same whatever is
// sold.
//
//   - N1 A directory opens whole or not at all, and is one process's.
//   - N2 Time that the clock has jumped by is not written to the log (P9): stamp.go.
//   - N3 A node votes when it has all data, and comes and goes one step after the other, so that a change
//     goes on where a node that ended has left it: cluster_members.go.
//   - N4 Records leave the memory when every node that answers has them on disk: archive.go.
//   - N5 Of who was erased nothing opens in the files of this node after the time that the docs name:
//     erase.go.
//   - N6 What a backup offers can be restored; a gap begins a new base: backup_continuous.go.
//
// It imports the core and no part above it. What it needs of them, such as whether mails are sent, is a
// function in Node, which package engine fills.
//
// # Files
//
// The node:
//
//	node.go             the type Node
//	config.go           its settings
//	types.go            what operators see of the cluster
//	ready.go            when it may take requests, and what a start waits for
//	state_machines.go   connects catalog and shards with the log; what a node does with a snapshot that comes
//	archive_early.go    archiving under memory pressure; archive_threshold.go and archive_threshold_faults.go force it in fault tests
//	metrics_own.go      its own metrics
//
// Disk and memory:
//
//	disk.go             when the disk is nearly full, and what is removed for room; what is refused then: CheckWritable in core/access.go
//	capacity.go             says which node lacks room
//	data_loss.go        whether a disk that has lost something is opened
//	private_files.go    who may read the files
//	memory_budget.go    how much memory the records may take, and who may change that
//
// Time:
//
//	stamp.go            the time that is written to the log, and when a clock that jumped stamps nothing
//	clock.go            what an operator sees of the clock, and how he accepts a jump
//	clocks.go           whose clock is wrong, by comparison with the other nodes
//
// The other nodes:
//
//	cluster.go          settings, names and network of a node in a cluster
//	cluster_join.go     how a new node finds its cluster, or begins one
//	cluster_rejoin.go    how a node asks for its place, and tells a new address
//	cluster_members.go  which node gets or loses a vote, one step after the other
//	cluster_novote.go   nodes without a vote come and go by themselves
//	cluster_replace.go  puts a node in the place of a lost one
//	cluster_removed.go  how a node learns that it was removed
//	cluster_quorum.go  whether the cluster goes on without one node
//	cluster_standalone.go    opens the directory of one of several nodes without the others
//	cluster_change.go   carries out what an operator asks of the cluster, at the node that leads
//	cluster_records.go    which nodes there are, as the catalog and a file have them
//	cluster_status.go   what an operator is told of each node
//	cluster_transfers.go   what nodes copy from each other, and how fast
//	cluster_workers.go     does something for every node, without waiting for a silent one
//	members.go          waits for a log to have a leader; what a majority is
//	handover.go         has others lead before this node stops
//	digests.go          whether all nodes hold the same
//
// Old records, and erased customers:
//
//	archive.go          when old records leave the memory
//	history.go          how all nodes write the same archive, and a new one gets it
//	erase.go            when the log and snapshots are cleaned of an erased customer
//	erasures.go         the list of erased customers, which every restore goes by
//	erasures_keys.go    revoked keys on that list
//	erasures_start.go   erases again, at a start, who came back with a backup
//
// Backups. Package backups has their files:
//
//	backup.go           copies everything into a directory, and restores it
//	backup_once.go      one backup into a bucket, or of a cluster
//	backup_continuous.go      the backup that is kept all the time: where, and for how long; which old copies are deleted: backups/prune.go
//	backup_content.go   what belongs to that
//	backup_state.go     how far it is, and its warnings
//	backup_record.go      what all nodes know of it
//	backup_flush.go       sends the last changes when the server stops
//	backup_point.go     restores a moment
//	backup_dir.go       which directory a restore may fill
//	backup_history.go   the archive in a backup
//	backup_check.go     reads the backup once a day, and mends it
//	backup_verify.go    whether a backup is whole, on request
//	backup_missed.go    warns of a server that was started without its backup
//	backup_new.go       does not begin a new shop where a backup says that the disk is missing
//	backup_takeover.go     a place that has the backup of another cluster
//	backup_mount.go     a place whose disk is not mounted, or is the same disk
//	backup_errors.go    what is answered when a backup fails
package node
