// Package checkpoint copies Pebble stores that are derived from the journal, so that a new or restored
// node need not build them again (docs/adr/0087).
//
// A [Checkpoint] is a consistent copy of running stores, made of hard links. An [Inbox] receives its
// files from a peer or a backup, and turns them into stores. Whether a store belongs to the receiver's
// journal is for its owner to check when it opens it.
//
// # Invariants
//
//   - C1 Files with the same ID have the same bytes. A table keeps its ID for as long as it exists,
//     so successive checkpoints of a node share most files.
//   - C2 A store gets its name only once all its files are verified and durable.
//   - C3 An inbox keeps its verified files after a failure or a crash, so a transfer resumes.
package checkpoint
