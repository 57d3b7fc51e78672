package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Archived returns the last archived sequence and the digest of all records up to it. A history
// with a different digest belongs to another journal.
func (s *Shard) Archived() (seq, chain uint64) { return s.tables.Journal.ArchivedDigest() }

// Chain extends a running digest by one record; see Archived.
func Chain(chain uint64, encoded []byte) uint64 { return journal.ChainDigest(chain, encoded) }

// IsArchived reports whether the record with the given ID has been archived.
func (s *Shard) IsArchived(id coupon.ID) bool {
	defer s.tables.ViewSlot(id.Slot).Close()
	return id.Slot < coupon.Slots && s.tables.Journal.IsArchived(id)
}

// ArchiveStep returns the Seq of the next Archive toward upTo, within the record and byte limits.
func (s *Shard) ArchiveStep(upTo uint64) uint64 { return s.tables.Journal.ArchiveStep(upTo) }

// IsOld reports whether an in-memory record is old enough to archive by its own stamp. See
// Archive.Witness for records stamped by a wrong clock.
func (s *Shard) IsOld(seq uint64, now int64) bool { return s.tables.Journal.IsOld(seq, now) }

// Archivable returns the last sequence that may be archived at replicated time now, and the size of
// all records in memory. It takes logarithmic time.
func (s *Shard) Archivable(now int64) (seq uint64, all int64) {
	return s.tables.Journal.Archivable(now)
}

// EarlyArchive returns the newest record that was archived early, and the replicated time until
// which such records can hold live idempotency keys. Both are zero if there is none.
func (s *Shard) EarlyArchive() (seq uint64, until int64) { return s.tables.Journal.Early() }

// HasArchivedKeys reports whether a key that is not in memory may be live in the history.
func (s *Shard) HasArchivedKeys() bool { return s.tables.Journal.HasArchivedKeysAfter(0, s.Now()) }

// CheckReceipt reports whether an encoded record is an unexpired receipt for k. It does not consider
// whether a rollback has released the key. An error wraps ErrUndecided.
func (s *Shard) CheckReceipt(k *KeyRef, encoded []byte) (isReceipt bool, err error) {
	f := journal.Encoded(encoded)

	isInScope := journal.KeyKind(f.Kind()) == journal.KeyKind(k.Kind) && f.ID().Slot == k.Slot && f.AnchoredAt(k.anchor())
	if f.Key() != k.Key || !isInScope || !tables.IsLive(s.Now(), f) {
		return false, nil
	}

	if k.Code == nil {
		return true, nil
	}

	text := k.Code.text()
	err = s.withCodeAt(journal.CodePlace{Slot: k.Slot, Ordinal: f.Ordinal()}, func(code tables.Code) {
		isReceipt = code.HasText(&text, new([]byte))
	})

	return isReceipt, err
}
