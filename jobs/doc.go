// Package jobs makes and imports codes in bulk: durable jobs that go on by
// themselves after a crash, beside redemptions that never wait for them.
//
// A job is a record of the catalog, its input a file in the spool, its progress
// the chunks that the shards have applied. The package keeps no state of its own
// that a restart could lose.
//
// What it promises:
//
//   - J1 A code that a job was asked for is created at most once, and every row is
//     either created or told as failed: requested = created + failed, in any
//     interleaving of crashes. Counts are those of what the shards applied.
//   - J2 A file is on disk, fsynced with its name, before Spool returns its digest;
//     a job reads nothing whose digest is another.
//   - J3 Why a row failed is on disk before the shard is asked for anything that
//     would make it forget.
//   - J4 The chunks of an import follow from the file and the slot map alone, never
//     from the state in which a row is looked at, so a resumed job cuts as the
//     first did. What the cut depends on beyond them is in the rejects' header.
//   - J5 At most two chunks are on their way to a shard, over all jobs, and one of a job
//     while anybody else writes to the shard. None is larger than coupon's ImportChunk
//     bounds: a redemption waits for two of them at most.
//   - J6 What a host calls temporary is asked again, with the same chunk under the
//     same number, until it is answered or the runner is closed. A job never ends
//     with a chunk of which it does not know what became of it. Nor does a full disk end one.
//   - J7 Codes are drawn from crypto/rand by coupon's patterns. A draw that is taken
//     is drawn again, and a space that runs out ends the job as failed, with the
//     count of what was made. CodePattern.SafeCount says how many codes a pattern may have, so that nobody guesses one.
//   - J8 A backup has the files of the jobs under way as they stood at its cut, so
//     that after a restore these go on where the shards of the backup stand.
//   - J9 Where several nodes share a catalog, what J2 and J3 say of the disk is true of the
//     disks of a majority, and who goes on with a job begins with the newest of their files.
//
// # How an import survives a crash
//
// Rows go to the shard of their code, in the order of the file, and a shard's
// rows are cut into chunks numbered from 1. A shard remembers per job the highest
// chunk it applied. A resumed job reads the file again, passes over chunks below
// that one, and asks for the newest once more: its rows that the shard refused
// may not have reached the disk. To tell which they are, it must know which rows
// were in the chunk: those that failed before they were sent are on disk before
// the chunk is proposed, and stay out of it for ever, whatever has changed since.
// A chunk that was sent before the answer to the last one was read is applied only
// if no row of that one failed: the shard remembers those of its newest chunk alone.
//
// # Files
//
// The jobs:
//
//	runner.go       opens the spool, works and stops
//	schedule.go     which job is next, and how many run at a time
//	work.go         one job while it runs, and the end of its files
//	host.go         what jobs ask of the engine
//	params.go       what a job is asked to do
//	cancel.go       what a cancelled job still does
//	throttle.go         when jobs rest, so that redemptions do not wait
//	disk_full.go    waits for space on the disk
//	limits.go       every bound; metrics.go
//
// Codes:
//
//	generate.go     draws codes
//	import.go       rows of a file → codes
//	precompile.go        customers whom the rows bring along
//	campaigns.go    campaigns that the rows name
//	chunk.go        cuts a file into chunks
//	lane.go         the chunks on their way to one shard; lanes.go those to all shards, in turn with other jobs
//	rows.go         other objects, one request a row; rows_variants.go Shopify's variants
//	rows_lines.go   files that the engine writes of an upload, one object a line
//
// Reading a file, before and in a job:
//
//	source.go       reads it, as CSV or JSON
//	analyze.go        finds out how it is meant, and refuses what nobody can tell
//	analyze_tally.go  what would come of it; analyze_notes.go what is worth a remark, analyze_rejects.go what would fail
//	analyze_diff.go  rows that say something else than their code
//	analyze_losses.go   what each row would come without, and which codes an answer about that touches
//	analyze_rows.go   rows that somebody should look at, and codes that stand twice
//	analyze_skipped.go  other rows of a code that somebody leaves out
//	analyze_questions.go  what is asked about it, and what the answers make of it
//	study_foresee.go    the spendable total for each answer
//	analyze_mapping.go    the mapping table and the preview
//	origin_rows.go  files of other shop systems
//	column_errors.go        says errors in the words of the file's columns
//	digest.go       whether two files say the same
//
// Files on the disk:
//
//	spool.go        uploaded files, and how long they are kept
//	rejects.go      the list of rows that failed
//	rejectlist.go   reads and removes such lists; rejectrows.go many rows with one reason
//	replication.go       the same files on other nodes
//	backup.go       the files of running jobs in a backup
//	keyed_pool.go         does several things at the same time
//
// # Threads
//
// One goroutine chooses jobs; each runs in one more, which reads, and in one for
// each shard, which checks, proposes and waits. A few jobs run at a time, with one
// place kept for small ones, so that ten codes do not wait for ten million.
//
// What it refuses to do: decide whether a row is valid or a campaign may be
// filled (the host's), look at a code's state (the shard's), keep rejects for
// ever, run before the host says that it is ready.
package jobs
