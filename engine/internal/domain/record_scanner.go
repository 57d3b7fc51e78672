package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/journal"
)

// RecordScanner reads many records into the same memory, without decrypting them. The zero value is ready
// to use.
type RecordScanner struct {
	encoded []byte
	record  journal.Record
}

// Read is StoredRecord. The record is valid until the next call.
func (s *RecordScanner) Read(g *core.ShardGroup, seq uint64) (rec *journal.Record, found bool, err error) {
	s.encoded = g.State.AppendEncoded(s.encoded[:0], seq)

	if isInMemory := len(s.encoded) > 0; isInMemory {
		err = journal.DecodeRecord(s.encoded, &s.record)
		return &s.record, err == nil, err
	}

	found, err = StoredRecord(g, seq, &s.record)

	return &s.record, found, err
}
