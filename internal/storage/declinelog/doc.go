// Package declinelog records declined redemptions and validations on the node that declined them, for
// support and reporting. Declines have no journal record or receipt, so a burst of them costs no
// log writes.
//
// Counters by minute, project, campaign, operation, error key and cause are stored on disk for
// RetentionDays. Ring buffers hold the latest Config.Records declined redemptions, and as many
// failed validations of known customers. Unknown codes use a third ring, so that brute-force
// attempts cannot evict other records. The rings are written to disk in the background and expire
// with the counters.
//
// # Invariants
//
//	F1 Counts are exact: once Note returns, every Counts call includes the decline once,
//	   regardless of concurrent flushes and reads.
//	F2 A crash loses at most one flush interval, and no flush is counted twice. Each unclean
//	   shutdown leaves a gap, which Counts reports in seconds. Failed writes extend the
//	   interval; see scrip_refusals_flush_failures_total.
//	F3 Note takes only finely striped locks, does no I/O and retains no argument strings.
//	F4 Files are extended by whole checksummed blocks or replaced by rename. After a failed
//	   write, the file is rewritten from memory.
//	F5 Only a code's last four characters are stored, and only if it has at least eight.
//	   Customers are stored by ID only, and Erase removes their records from memory and disk.
//
// # Limits (P10)
//
// limits.go bounds counters, files, gaps, the ring and result rows. Declines beyond the counter
// limit are counted under campaign 0.
//
// This is not an audit log, since it can lose a second of data. A [Recorder] covers one node, and
// [Sum] merges several. A full or failing disk loses counters but never stops the process.
package declinelog
