package core

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// Candidates narrows a search of the archive, which would otherwise probe every segment. It is a
// views.Located: no other record up to UpTo can be the result. The zero value narrows nothing.
type Candidates struct {
	Seqs []uint64 // oldest first
	UpTo uint64
}

// An ArchiveSearch selects the records with a trace that satisfy Match.
type ArchiveSearch struct {
	Trace      uint64
	From       uint64 // no match precedes this record
	Match      func(record []byte) bool
	Candidates Candidates
}

// NewestArchived reads the newest record that a search selects. Only the segments that its candidates
// do not cover are probed.
func (g *ShardGroup) NewestArchived(search *ArchiveSearch, rec *journal.Record) (bool, error) {
	if err := g.CompleteHistory(); err != nil {
		return false, err
	}

	b, err := g.History.Newest(nil, search.Trace, max(search.From, search.Candidates.UpTo+1), search.Match)
	if errors.Is(err, archive.ErrNotFound) {
		b, err = g.newestCandidate(search)
	}
	if err != nil || b == nil {
		return false, historyError(err)
	}

	err = journal.DecodeRecord(b, rec)

	return err == nil, historyError(err)
}

// newestCandidate returns nil if none matches. A candidate that cannot be read is an error.
func (g *ShardGroup) newestCandidate(search *ArchiveSearch) (record []byte, err error) {
	for _, seq := range slices.Backward(search.Candidates.Seqs) {
		// The views can be ahead of the caller's search in memory.
		if record = g.State.AppendEncoded(nil, seq); len(record) == 0 {
			record, err = g.History.Record(nil, seq)
		}

		if err != nil || search.Match(record) {
			return record, err
		}
	}

	return nil, nil
}
