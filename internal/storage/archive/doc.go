// Package archive permanently stores a journal's archived records on disk, using little memory.
//
// A Store is a directory of immutable segment files that cover the journal without gaps. Records
// are opaque. The writer supplies their lookup keys: a sequence, a public ID and traces, which are
// hashes of secondary keys.
//
// One goroutine may write while any number read. Records are never changed or deleted. Open fails
// if a segment is missing or damaged, since it holds acknowledged data. A Repairer rebuilds it from
// another copy.
//
// A segment is plain or, with Config.Compress, compressed. A directory may hold both.
//
// A segment is local or remote. The directory has only the index of a remote one, and Config.Remote
// reads its records (docs/adr/0088).
//
// # Invariants
//
//	H1 When Write returns, its records and all earlier ones are durable. Durable
//	   never decreases, except by Truncate.
//	H2 A segment gets its name only when complete and synced. A partial file is
//	   removed at startup and rewritten.
//	H3 A segment's bytes depend only on its records and its format, so replicas
//	   of one release with the same boundaries and format have identical files.
//	   Each stores the journal digest before and after it.
//	H4 Every record or block, index page and filter is checksummed. Corruption is
//	   an error, never "not found".
//	H5 Filters, first keys and cached blocks are optimizations and never affect
//	   results.
//	H6 ErrNotFound is decided without a remote read. A remote record that cannot
//	   be read is ErrUnavailable.
//
// # Costs
//
// A lookup takes two reads: an index page, and the record or its block. In a compressed segment, one
// by ID or trace reads a second page, and the dictionary takes another read unless it is cached.
//
// In memory, a segment needs 8 bytes per index page, 16 KiB for ID groups and 16 filter bits per
// trace. Beyond Config.FilterBytes the oldest filters stay on disk, and a trace lookup reads one page
// of each such segment. A Store caches up to 8 MiB of blocks and dictionaries.
package archive
