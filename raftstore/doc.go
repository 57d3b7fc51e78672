// Package raftstore replicates a Machine: it turns commands into entries of a log that
// survives power loss, and applies them in one order.
//
// A Host is one per process and data directory. It owns the Pebble that holds the logs,
// terms and votes of all groups, their synced marks and snapshots, and the one way in
// which the process ends when storage cannot be trusted. A Group is one Raft group with
// one Machine.
//
//	OpenGroup   newest snapshot that verifies → Machine.Restore → hashicorp/raft
//	Propose     queue → one entry → StoreLogs (synced) → Apply → the reply; on every node
//	Submit      Propose without waiting: a callback gets the reply
//	ReadIndex   the Machine of this node holds all that was acknowledged
//	Snapshot    Machine.Snapshot → one flat file → fsync, rename, fsync → log truncated
//	Backup      a new snapshot of every group, and a manifest written last
//	Restore     a backup becomes the data directory of a new node
//
// Without Config.Network a node is alone, and every group has one voter. With it a group has
// several: its leader adds them one by one (AddLearner, Promote), to a new group or to one
// that had a single node before.
//
// # Files
//
// A group and its commands:
//
//	machine.go          what a Machine has to do
//	host.go             the directory, its lock, and the Pebble of all logs
//	identity.go         which node a directory is
//	config.go           settings, and their defaults
//	group.go            the methods of a group
//	open.go             opens a group
//	proposer.go         packs commands into entries, one at a time on its way
//	batch.go            the commands of one entry; proposeall.go many commands in order
//	submit.go           proposes without waiting; waves.go requests that arrive together
//	resultloop.go       what became of proposed entries
//	errors.go           whether nothing happened or that is unknown
//	fsm.go              gives entries to the Machine; progress.go how far it has come
//	readindex.go        whether this node holds everything that was acknowledged
//	status.go           what operators see; metrics.go, logging.go
//	taskgroup.go          counts goroutines that somebody waits for
//
// The log on the disk:
//
//	entry.go            the format of an entry; keys.go the keys of the Pebble
//	logstore.go         the log for raft; logtruncate.go removes entries
//	stablestore.go      term and vote
//	logerase.go         leaves nothing on the disk of what was removed
//	logpace.go          lets entries pass while Pebble writes a table, where there is one P
//
// A disk that has lost something:
//
//	reconcile.go        brings log, snapshots and marks together at a start, or refuses
//	syncedmark.go       what was known to be on disk: tells a disk that went back
//	logend.go           whether the end of the log is torn or lost; lognote.go notes that tell
//	loguntil.go         up to when the rest of a damaged log is whole
//	logloss.go          whether a damaged log may be opened
//	failstop.go         how the process ends when storage cannot be trusted
//	watchdog.go         a disk that hangs
//
// Snapshots and backups:
//
//	snapshot.go         the format of the file
//	snapshotter.go      when one is made
//	snapshotstore.go    which are kept; snapshotspare.go a file that is written over
//	snapshotsink.go     writes one
//	backup.go           a backup of one moment; restore.go makes a directory of it
//	backuplog.go        the log for a backup that goes on; restorelog.go brings it back
//	restorestate.go     reads the groups of a directory that is being restored, and gives them other states
//
// Other nodes, by which package network carries frames:
//
//	peers.go            questions and answers; messages.go their bytes
//	rpc.go              questions of the packages above; fetch.go for answers of any length
//	peertransport.go    raft's requests; transport.go is for a node that is alone
//	heartbeat.go        heartbeats while entries are written
//	contacts.go         who answers the leader
//	members.go          who belongs to a group, and who gets a vote
//	replace.go          gives the vote of one node to another
//	forcenewcluster.go         one node goes on when the others are lost for ever
//	digest.go           whether all nodes hold the same
//
// A node that does not lead:
//
//	forward.go          takes commands to the leader; forwarded.go takes them there
//	tracing.go          the forward span
//	forwardend.go       commands whose answer will never come
//	deadline.go            commands for which nobody waits any more
//	readfollow.go       reads there; freshness.go how old what it holds may be
//	commitnotify.go            knows at once what was committed
//	install.go          when it gets a snapshot
//	snapshotreceive.go  the file of that; snapshotpart.go goes on where it was interrupted
//	throttle.go           how fast large copies go
//
// Who leads:
//
//	lead.go             waits until this node leads
//	takeover.go         another node leads when the leader's process ends
//	firstelection.go         when all nodes start at once
//	backoff.go          longer timeouts where other nodes are slow
//	prevote.go          who stands for election if several want to
//	probe.go            who is in which term
//	transferwatch.go    a transfer of leadership that never ends
//
// # What is true after a crash
//
// A command that changes something takes these steps. The process or the machine may stop
// at any moment; the next start reads the log and applies what it holds.
//
//	it stopped                         the process died       the power failed
//	1 before the entry was written     nothing happened       nothing happened
//	2 written, not synced              it happens at start    it happens at start, or not at all
//	3 synced, not answered             it happens at start    it happens at start
//	4 answered                         it happened            it happened
//
// In 1 to 3 the caller has no answer and asks again with the same key; the Machine's
// receipts tell whether the first attempt took effect. An entry that power loss has torn is
// in step 2: the start drops it. An entry of step 4 that cannot be read is a disk that lost
// synced data: the start refuses (ErrLost, ErrRolledBack), and does not go on without it.
//
// A snapshot that was not finished is removed at the next start. The one before it and the
// log behind it are still there.
//
// # Invariants
//
//   - R1 Nothing is acknowledged before it is durable on a majority of the voters
//     (P4). StoreLogs returns after fsync, or the process ends. Then fsm.one applies the entry and
//     answers those who wait in proposer.await.
//   - R2 An error of the ErrNotProposed family means that no entry exists and none
//     will. Everything else is ErrUnknown (P5).
//   - R3 The caller never touches bytes again that it gave to Propose: raft, the log's
//     cache and the Machine read them later.
//   - R4 A group's keys share one prefix and no other key has it. Every scan is
//     bounded inside it.
//   - R5 Machine.Snapshot does no I/O; the file is written beside Apply, in blocks.
//   - R6 A committed entry that cannot be decoded or applied ends the process. If it
//     were skipped, nodes would differ silently.
//   - R7 Close order is the reverse of open order.
//   - R8 The machine's own applied index is the only one that readers see. raft's
//     AppliedIndex means "handed over", not "applied".
//   - R9 Nothing is answered from memory before an entry of the current term was
//     applied, also with one voter: TermStart is that entry.
//   - R10 The log covers everything above the older of the two kept snapshots. A
//     DeleteRange that would break this ends the process.
//   - R11 A disk that has forgotten what it once synced (a restored volume, a
//     rolled-back manifest) is refused: the synced mark tells.
//   - R12 A file that does not verify is an error, never an empty state.
//   - R13 One entry of a group is on its way to the FSM at a time; commands that arrive
//     meanwhile go into the next one. See proposer.go for why not two.
//   - R14 A storage error is never returned to raft for a write that may still reach the
//     disk. The only answer is the end of the process (exit code 70).
//   - R15 Each kind of questions between nodes has one handler, and each question a deadline.
//   - R16 A batch of commands of a cluster takes effect once at most, and every node that
//     applied a later term knows whether it did. See forward.go.
//
// # What it refuses
//
// A second process on one directory; a disk behind its synced mark; a log that does not
// reach its snapshot; a log whose active version is newer than the binary; votes and logs
// in any order that raft does not use.
//
// # Measures against known behaviour of hashicorp/raft v1.8.0
//
//   - #661 vote term and candidate are two writes: one synced batch here.
//   - #695 heartbeats beside the main loop: SetHeartbeatHandler is a no-op.
//   - #612 the pipeline can wedge: there is none.
//   - VerifyLeader accepts stale answers and counts non-voters: not used; see
//     readindex.go.
//   - RestoreCommittedLogs can deadlock NewRaft: off.
//   - a crash between an installed snapshot and its log leaves a gap: reconciled
//     before NewRaft; see reconcile.go.
//   - it takes every snapshot of its leader, also a late one, and deletes the log behind it:
//     it gets only one that it needs; see screenInstall.
//   - #697 after a snapshot that ends inside the log of another leader it asks for the same
//     again: the process ends. A conflict right behind a snapshot would not end either:
//     logStore.boundary.
//   - #696 a transfer to a node that does not answer may never end: only one that has caught
//     up is asked, and transferWatch ends the process.
//   - a follower commits whatever its log has up to the leader's commit index: it gets none
//     beyond the entries that the leader has just sent; see decodeAppend.
//   - its metrics are process-global: they stay in their default blackhole sink,
//     and metrics.go counts for each group.
package raftstore
