package shard

import (
	"errors"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Filter is the former name of BloomFilter.
//
// Deprecated: Use BloomFilter.
type Filter = BloomFilter

// Frozen is the former name of Snapshot.
//
// Deprecated: Use Snapshot.
type Frozen = Snapshot

// HeldCode is the former name of ReservationPart.
//
// Deprecated: Use ReservationPart.
type HeldCode = ReservationPart

// Seal is the former name of Archive.
//
// Deprecated: Use Archive.
type Seal = Archive

// SessionView is the former name of ReservationView.
//
// Deprecated: Use ReservationView.
type SessionView = ReservationView

// Tune is the former name of Settings.
//
// Deprecated: Use Settings.
type Tune = Settings

// KindGoods is the former name of KindReturn.
//
// Deprecated: Use KindReturn.
const KindGoods = KindReturn

// KindSeal is the former name of KindArchive.
//
// Deprecated: Use KindArchive.
const KindSeal = KindArchive

// KindTune is the former name of KindSettings.
//
// Deprecated: Use KindSettings.
const KindTune = KindSettings

// RecordBirth is the former name of RecordCreated.
//
// Deprecated: Use RecordCreated.
const RecordBirth = RecordCreated

// SealRecordsMax is the former name of ArchiveRecordsMax.
//
// Deprecated: Use ArchiveRecordsMax.
const SealRecordsMax = ArchiveRecordsMax

// TagGoods is the former name of TagReturn.
//
// Deprecated: Use TagReturn.
const TagGoods = TagReturn

// ErrHistory reported an archive command for records that the local history lacked.
//
// Deprecated: It is no longer returned.
var ErrHistory = errors.New("the history lacks the records to archive")

// AppendSeal is the former name of AppendArchive.
//
// Deprecated: Use AppendArchive.
func AppendSeal(dst []byte, r *Seal) []byte { return AppendArchive(dst, r) }

// AppendSealed is the former name of AppendArchived.
//
// Deprecated: Use AppendArchived.
func AppendSealed(dst []byte, rec *Record) []byte { return AppendArchived(dst, rec) }

// AppendTail is the former name of AppendDetail.
//
// Deprecated: Use AppendDetail.
func AppendTail(dst []byte, tag Tag, v []byte) []byte { return AppendDetail(dst, tag, v) }

// AppendTune is the former name of AppendSettings.
//
// Deprecated: Use AppendSettings.
func AppendTune(dst []byte, r *Tune) []byte { return AppendSettings(dst, r) }

// BackTrace is the former name of ReversalTrace.
//
// Deprecated: Use ReversalTrace.
func BackTrace(kind Kind, of coupon.ID) uint64 { return ReversalTrace(kind, of) }

// FilterKey is the former name of BloomKey.
//
// Deprecated: Use BloomKey.
func FilterKey(h coupon.Hash) uint64 { return BloomKey(h) }

// TailField is the former name of DetailOf.
//
// Deprecated: Use DetailOf.
func TailField(tail []byte, tag Tag) []byte { return DetailOf(tail, tag) }

// RollbackAnchor returns the anchor of the idempotency keys of a redemption's rollbacks.
//
// Deprecated: Use Shard.ReversalReceipt to find a rollback by its key.
func RollbackAnchor(redemption coupon.ID) uint64 { return codec.PackID(redemption) }

// SessionOf returns the session that a redemption consumed, or zero if there was none.
//
// Deprecated: Use DetailOf with TagSession.
func SessionOf(rec *Record) coupon.Hash {
	if b := DetailOf(rec.Details, TagSession); len(b) == record.SessionBytes {
		return codec.HashAt(b)
	}
	return coupon.Hash{}
}

// Ahead is the former name of Prefetch.
//
// Deprecated: Use Prefetch.
func (s *Shard) Ahead(hashes []coupon.Hash) { s.Prefetch(hashes) }

// BackReceipt is the former name of ReversalReceipt.
//
// Deprecated: Use ReversalReceipt.
func (s *Shard) BackReceipt(kind Kind, of coupon.ID, key coupon.Hash, rec *Record) bool {
	return s.ReversalReceipt(kind, of, key, rec)
}

// Expect is the former name of PrefetchIndex.
//
// Deprecated: Use PrefetchIndex.
func (s *Shard) Expect(h coupon.Hash) { s.PrefetchIndex(h) }

// FilterKeys is the former name of BloomKeys.
//
// Deprecated: Use BloomKeys.
func (s *Shard) FilterKeys(yield func(key uint64) bool) { s.BloomKeys(yield) }

// Freeze is the former name of Snapshot.
//
// Deprecated: Use Snapshot.
func (s *Shard) Freeze() (*Frozen, error) { return s.Snapshot() }

// IsSealed is the former name of IsArchived.
//
// Deprecated: Use IsArchived.
func (s *Shard) IsSealed(id coupon.ID) bool { return s.IsArchived(id) }

// NewestBack is the former name of NewestReversal.
//
// Deprecated: Use NewestReversal.
func (s *Shard) NewestBack(kind Kind, of coupon.ID, rec *Record) bool {
	return s.NewestReversal(kind, of, rec)
}

// OpenSessions is the former name of OpenReservations.
//
// Deprecated: Use OpenReservations.
func (s *Shard) OpenSessions(customer coupon.ID, session coupon.Hash) int64 {
	return s.OpenReservations(customer, session)
}

// Sealable is the former name of Archivable.
//
// Deprecated: Use Archivable.
func (s *Shard) Sealable(now int64) (seq uint64, all int64) { return s.Archivable(now) }

// Sealed is the former name of Archived.
//
// Deprecated: Use Archived.
func (s *Shard) Sealed() (seq uint64, chain uint64) { return s.Archived() }

// Session is the former name of Reservation.
//
// Deprecated: Use Reservation.
func (s *Shard) Session(name coupon.Hash, v *SessionView) bool { return s.Reservation(name, v) }

// Sessions is the former name of Reservations.
//
// Deprecated: Use Reservations.
func (s *Shard) Sessions() int { return s.Reservations() }

// IsFree is CheckFree, and reports false after an error.
//
// Deprecated: Use CheckFree.
func (s *Shard) IsFree(p CodePlace, shared bool) bool {
	isFree, err := s.CheckFree(p, shared)
	return err == nil && isFree
}

// IsReceipt is CheckReceipt, and reports false after an error.
//
// Deprecated: Use CheckReceipt.
func (s *Shard) IsReceipt(k *KeyRef, encoded []byte) bool {
	isReceipt, err := s.CheckReceipt(k, encoded)
	return err == nil && isReceipt
}

// UsedBy is Users. whole is false after an error.
//
// Deprecated: Use Users.
func (s *Shard) UsedBy(slot uint16, ordinal uint32, used int64, limit int) (users []CustomerUses, whole bool) {
	users, whole, err := s.Users(CodePlace{Slot: slot, Ordinal: ordinal}, used, limit)
	return users, err == nil && whole
}
