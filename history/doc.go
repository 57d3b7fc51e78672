// Package history permanently stores a journal's archived records on disk, using little memory.
//
// A Store is a directory of immutable segment files that cover the journal without gaps. Records
// are opaque. The writer supplies their lookup keys: a sequence, a public ID and traces, which are
// hashes of secondary keys.
//
// One goroutine may write while any number read. Records are never changed or deleted. Open fails
// if a segment is missing or damaged, since it holds acknowledged data. A Repairer rebuilds it from
// another copy.
//
// # Invariants
//
//	H1 When Write returns, its records and all earlier ones are durable. Durable
//	   never decreases, except by Truncate.
//	H2 A segment gets its name only when complete and synced. A partial file is
//	   removed at startup and rewritten.
//	H3 A segment's bytes depend only on its records, so replicas with the same
//	   boundaries have identical files. Each stores the journal digest before and
//	   after it.
//	H4 Every record, index page and filter is checksummed. Corruption is an error,
//	   never "not found".
//	H5 Filters and cached first keys are optimizations and never affect results.
//
// # Costs
//
// A lookup takes two reads: an index page and the record. In memory, a segment needs 24 bytes per
// 341 records, 16 KiB for ID groups and 16 filter bits per trace. Beyond Config.FilterBytes the
// oldest filters stay on disk, and a trace lookup reads one page of each such segment.
package history
