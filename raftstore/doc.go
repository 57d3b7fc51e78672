// Package raftstore replicates a state machine through a durable Raft log.
//
// A [Host] owns a data directory: one Pebble database with the logs, terms and votes of all groups,
// their synced marks and snapshots, and the fail-stop that exits the process when storage cannot be
// trusted. A [Group] is one Raft group with one [Machine].
//
//	OpenGroup  newest valid snapshot → Machine.Restore → hashicorp/raft
//	Propose    queue → entry → StoreLogs (synced) → Apply → reply; works on any node
//	Submit     Propose with a callback
//	ReadIndex  waits until the local Machine has every acknowledged write
//	BeginRead  ReadIndex in two steps, for several groups at once
//	Snapshot   Machine.Snapshot → file → fsync, rename, fsync → log truncation
//	Backup     a new snapshot of every group, then a manifest
//	Restore    turns a backup into a new node's data directory
//
// Without Config.Network the node is standalone and each group has one voter. With it, a leader
// adds voters one at a time (AddLearner, Promote), even to a formerly standalone group.
//
// # Crash recovery
//
// Startup replays the log. A command's outcome depends on how far it got:
//
//	                             process crash       power loss
//	1 not written                no effect           no effect
//	2 written, not synced        applied at startup  applied at startup, or no effect
//	3 synced, not acknowledged   applied at startup  applied at startup
//	4 acknowledged               applied             applied
//
// In cases 1 to 3 the caller retries with the same key, and the Machine's idempotency receipts show
// whether the first attempt took effect. A torn entry is case 2 and is discarded. An unreadable
// entry in case 4 means that the disk lost synced data, and startup fails with ErrLost or
// ErrRolledBack.
//
// Startup removes an unfinished snapshot. The previous snapshot and the log after it remain.
//
// # Invariants
//
//   - R1 Nothing is acknowledged until it is durable on a majority of voters (P4). StoreLogs
//     returns after fsync, or the process exits. Then fsm.applyLog applies the entry and wakes the
//     callers in proposer.await.
//   - R2 ErrNotProposed means that no entry exists or ever will. Every other failure is ErrUnknown
//     (P5).
//   - R3 Propose takes ownership of the command's bytes: raft, the log cache and the Machine read
//     them later.
//   - R4 A group's keys share a unique prefix, which bounds every scan.
//   - R5 Machine.Snapshot does no I/O. The file is written in blocks, concurrently with Apply.
//   - R6 A committed entry that cannot be decoded or applied is fatal. Skipping it would let
//     replicas diverge silently.
//   - R7 Close order is the reverse of open order.
//   - R8 Readers see only the machine's own applied index. raft's AppliedIndex means dispatched,
//     not applied.
//   - R9 No read is served until an entry of the current term (TermStart) is applied, even with one
//     voter.
//   - R10 The log covers everything after the older of the two retained snapshots. A DeleteRange
//     that would violate this is fatal.
//   - R11 A disk that lost synced data (a restored volume, a rolled-back manifest) is detected by
//     the synced mark and rejected.
//   - R12 A file that fails verification is an error, never an empty state.
//   - R13 A group has one entry in flight to the FSM at a time; new commands join the next.
//     proposer.go explains why.
//   - R14 A storage error is never returned to raft for a write that may still reach the disk. The
//     process exits with code 70 instead.
//   - R15 Each RPC kind has one handler, and each RPC has a deadline.
//   - R16 In a cluster, a batch takes effect at most once, and any node that has applied a later
//     term can determine whether it did. See forward.go.
//
// # Rejected states
//
// The package rejects a second process on a directory, a disk behind its synced mark, a gap between
// snapshot and log, an active version newer than the binary, and vote or log writes in an order
// that raft does not use.
//
// # Workarounds for hashicorp/raft v1.8.0
//
//   - #661: a vote's term and candidate are separate writes. They share one synced batch here.
//   - #695: fast-path heartbeats race with the main loop. SetHeartbeatHandler is a no-op.
//   - #612: the pipeline can wedge, so it is disabled.
//   - VerifyLeader accepts stale responses and counts non-voters. readindex.go replaces it.
//   - RestoreCommittedLogs can deadlock NewRaft, so it is disabled.
//   - A crash during a snapshot install can leave a gap in the log. reconcile.go repairs it before
//     NewRaft.
//   - raft installs even a stale snapshot and deletes the log after it. screenInstall filters those
//     out.
//   - #697: raft endlessly re-requests a snapshot that ends inside another leader's log, so the
//     process exits. logStore.boundary prevents a similar loop on a conflict right after a
//     snapshot.
//   - #696: a leadership transfer to an unresponsive node may hang. Only caught-up targets are
//     allowed, and transferWatch exits the process.
//   - A node that has missed a promotion denies its vote to the new voter, even if no other node
//     can win. voterIDOf lifts that check.
//   - A follower commits its own log up to the leader's commit index. decodeAppend caps that index
//     at the entries just sent.
//   - raft's metrics are process-global. They stay in the blackhole sink, and metrics.go provides
//     per-group metrics.
package raftstore
