package shard

import (
	"io"

	"github.com/scrip-engine/scrip/shard/tables"
)

// Snapshot captures the current state. It runs on the Apply goroutine, does no I/O, and copies only
// the lengths of 4,096 slots and the campaign and reservation pointers.
func (s *Shard) Snapshot() (*tables.Snapshot, error) { return s.tables.Snapshot(), nil }

// Restore replaces the state with a snapshot. The caller verifies checksums; Restore checks
// consistency, so that later commands cannot fail. After an error the shard must not be used.
//
// It runs on the Apply goroutine and frees the old memory. There must be no concurrent readers,
// retained Records or open snapshot.
func (s *Shard) Restore(in io.Reader) error { return s.tables.Restore(in) }

// Digest hashes the entire state, for tests, audits and backups. Replicas at the same index have
// the same digest (S9). It must run on the Apply goroutine.
func (s *Shard) Digest() (uint64, error) { return s.tables.Digest() }

// Log is the state of one log to be joined.
type Log struct {
	State *Shard
	// Archived appends a record that is no longer in State.
	Archived func(dst []byte, seq uint64) ([]byte, error)
}

// Join starts joining logs, which must cover all slots in order. Their states become unusable and
// must be closed after the Joining. It needs 8 bytes per record, including archived ones.
func Join(logs []Log, revise tables.Revise) (*tables.Joining, error) {
	joined := make([]tables.Log, len(logs))
	for i, log := range logs {
		joined[i] = tables.Log{State: log.State.tables, Archived: log.Archived}
	}

	return tables.Join(joined, revise)
}
