// Package core is what every part of an engine stands on: who calls, the state of the node, and the
// one way to change it. It knows no feature: neither redemptions nor campaigns nor mails.
//
//   - C1 Whoever calls Admit may do what needs the role, and reads a catalog as new as the request (P1).
//   - C2 A change is proposed by Change, ChangeCatalog, Propose or Submit, or not at all. They let
//     nothing into the log that it cannot carry, that older nodes could not read, or that a leader of
//     before has decided.
//   - C3 A change that redemptions must not overtake is acknowledged when every shard refuses what was
//     evaluated before it (P7): Raise. What a crash leaves undone, DriveFences does.
//   - C4 The same key and the same request are the same change (P3): Identify, ReplayOrReject.
//   - C5 An error is a *wire.Error and says whether nothing happened or whether that is unknown (P5): Fail
//     and those beside it.
//
// What the core asks of others, it says by an interface or a function in Core, which package engine
// fills. A Call and a Caller are types of the released package engine, so what only the engine needs of
// them are functions here, and no methods.
//
// # Files
//
// Who may do what:
//
//	access.go         whether a caller may do this now, and how new the data is that is read
//	caller.go         who calls: roles of keys, and what a request allows itself
//	actor.go          the number by which records name who made a change
//	location.go           in which branch and at which till a caller is
//	secrets.go        random tokens, how long bearer tokens last
//
// The way to change something:
//
//	change.go         changes of the catalog, and how long a command may wait
//	backup_pause.go   changes of the shards; they wait while a backup makes its snapshots
//	shard_log.go      adds a key check (archived_receipts.go) to every command
//	memory_pressure.go  when to archive early, and backpressure
//	journal_scan.go   reads the journal across memory and archive
//	idempotency.go            idempotency keys: which requests are the same
//	former_logs.go    where each of several logs puts keys and names, and how they are found after a restore has joined them
//	message.go        by what a message of a queue is known, so that it changes something once
//	errors.go         which error is answered, and whether nothing happened or that is unknown
//	fences.go         redemptions that were evaluated before a change are refused (fences)
//	leader_fencing.go     commands of a former leader that come too late
//	version.go        commands that older nodes could not read wait for the upgrade
//	dry_run.go        the write checks of dry runs; tracing.go the commit span
//	document.go       creates, changes and lists products, rewards and other small objects
//
// The state, and what goes on beside requests:
//
//	core.go           the type Core: catalog and shards
//	shard.go          a shard with its log; which shard has a slot
//	signal.go         tells who waits that something was applied
//	work.go           starts work on this node, or on the one that leads
//	catalog_freshness.go  whether the catalog here is new enough to answer by, on a node that is cut off
//	bloom_filter.go   denies codes that do not exist without a look at the memory
//	outbox.go         when a mail or an event is tried again: the pauses in between
//	approval.go        what a call carries that asks for a release, or has one
//	rpc.go      the kinds of questions that nodes ask each other
package core
