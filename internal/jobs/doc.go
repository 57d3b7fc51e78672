// Package jobs runs durable bulk jobs, such as code generation and imports, alongside redemptions.
//
// A job is a catalog record, its input is a spool file, and its progress is the chunks that the
// shards have applied, so a restart loses nothing. The host validates rows and campaigns; shards
// check code state. Nothing runs until the host is ready.
//
// # Invariants
//
//   - J1 Each code is created at most once, and requested = created + failed across any crashes.
//     Counts reflect what the shards applied.
//   - J2 A file and its directory entry are synced before Spool returns its digest. Jobs verify the
//     digest.
//   - J3 A row's failure is durable before any proposal that would make the shard discard it.
//   - J4 Chunk boundaries depend only on the file, the slot map and the reject list header, so a
//     resumed job reproduces them.
//   - J5 At most two chunks per shard are in flight across all jobs, and one per job while the
//     shard has other writers. Chunks obey coupon's ImportChunk limits, and a redemption waits for
//     at most two.
//   - J6 Temporary errors are retried with the same chunk and number until resolved or the runner
//     closes. No job finishes with a chunk's outcome unknown, or fails on a full disk.
//   - J7 Codes come from crypto/rand. Collisions are redrawn; an exhausted pattern fails the job
//     with the count created. CodePattern.SafeCount keeps codes unguessable.
//   - J8 A backup includes the files of active jobs as of its snapshot, so they resume after a
//     restore.
//   - J9 In a cluster, J2 and J3 apply to a majority, and a job resumes from the newest files of a
//     majority.
//
// # Crash recovery
//
// Each shard's rows are split, in file order, into chunks numbered from 1. A shard stores each
// job's highest applied chunk and only that chunk's failures. A resumed job rereads the file, skips
// earlier chunks and replays the highest to recover its failures. Rows rejected before sending are
// recorded first and stay excluded, so the chunk's contents are reproducible. A pipelined chunk is
// applied only if its predecessor had no failures.
//
// # Concurrency
//
// One goroutine schedules jobs. Each job has a reader goroutine, plus one per shard that validates
// and proposes. One job slot is reserved for small jobs.
package jobs
