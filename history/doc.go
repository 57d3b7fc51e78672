// Package history stores the archived records of a journal: on disk, for ever, and with
// next to nothing of them in memory.
//
// A Store is a directory of segments, one flat immutable file each. Together they hold
// the records of one journal from the first to the last that was written, without a gap.
// The store does not know what a record says. The writer names the keys under which a
// record is found: its sequence, its public id, and traces, which are hashes of anything
// else that it will be looked up by.
//
// One goroutine writes; any number read beside it.
//
// # Invariants
//
//	H1  When Write returns, its records are durable, with all before them. Durable
//	    never goes back.
//	H2  A segment appears under its name whole and synced, or not at all. A file that
//	    a crash left half-written has another name, and is removed at the next start
//	    and written again.
//	H3  A segment's bytes are a function of its records: replicas whose segments end at
//	    the same records have the same files, and each says the digest of the whole
//	    journal before and after it.
//	H4  What is read was verified: every record, every page of an index and every
//	    filter has a checksum. Damage is an error and never reads as "not there".
//	H5  Filters and the first keys of pages save work and decide nothing.
//
// # Files
//
//	store.go   opens a directory and finds records; files.go keeps few files open
//	write.go   writes a segment; repair.go removes what a failed write left
//	format.go  the format of a segment; table.go its indexes; segment.go reads one
//	scan.go    sequential reads; summary.go filters that span recent segments
//	list.go    which segments there are
//	send.go    sends segments to another node
//	copy.go    backups, and the check of a whole directory
//
// # Costs
//
// A record is found with two reads: one page of an index, then the record. In memory a
// segment has the first entry of every page, 24 bytes for 341 records, 16 KiB for the
// groups of ids, and a filter of 16 bits for each trace. Filters above Config.FilterBytes
// stay on disk, the oldest first, and a question about a trace then reads one page of each
// such segment.
//
// # What it refuses to do
//
// It changes and removes nothing. It does not open when a segment is missing or
// damaged: what acknowledged redemptions say is in there, and an operator has a backup.
package history
