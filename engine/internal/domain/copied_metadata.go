package domain

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// A record can copy the lines and metadata of an order whose customer is not its own, for example when
// a redemption sends only the order's number. Their strings are then encrypted with the key of that
// customer, the owner, and stored in journal.TagCopiedTexts after the owner's ID. If the record has a
// customer too, that field is part of journal.TagTexts, so either erasure removes it (ADR 0018).

const ownerBytes = 2 + 8 // slot and sequence

func isCopiedTexts(tag journal.Tag) bool { return tag == journal.TagCopiedTexts }

// EncryptCopied encrypts the strings of the order in details with the key of their owner, or removes
// them if the owner was erased. It precedes Encrypt.
func (t *MetadataCipher) EncryptCopied(owner coupon.ID, details []byte, maximum int) []byte {
	isOrderMetadata := func(tag journal.Tag) bool { return tag == journal.TagOrderMetadata }

	stored, original := t.splitLines(t.splitMetadata(details, isOrderMetadata))
	if len(original) == 0 {
		return details
	}

	if view, exists := t.E.ownerOf(t.Project, owner); exists {
		field := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint16(nil, owner.Slot), owner.Seq)

		encrypted, err := encryptMetadata(original, &view.DataKey)
		if stored = journal.AppendDetail(stored, journal.TagCopiedTexts, append(field, encrypted...)); err != nil || len(stored) > maximum {
			return details
		}
	}

	t.Lines, t.hasCopies = nil, true // the lines have no strings left

	return stored
}

// moveCopied moves journal.TagCopiedTexts from stored to the fields that will be encrypted.
func moveCopied(stored, original []byte) (_, _ []byte) {
	copied := journal.DetailOf(stored, journal.TagCopiedTexts)
	if copied == nil {
		return stored, original
	}

	stored = journal.ChangeDetails(stored, isCopiedTexts, func(journal.Tag, []byte) []byte { return nil })

	return stored, journal.AppendDetail(original, journal.TagCopiedTexts, copied)
}

// copiedTexts returns the owner and ciphertext of the strings that a decrypted record has copied. The
// owner is zero if it has none.
func copiedTexts(rec *journal.Record) (owner coupon.ID, encrypted []byte) {
	field := journal.DetailOf(rec.Decrypted, journal.TagCopiedTexts)
	if field == nil {
		field = journal.DetailOf(rec.Details, journal.TagCopiedTexts)
	}

	if len(field) < ownerBytes {
		return coupon.ID{}, nil
	}

	return coupon.ID{Slot: binary.LittleEndian.Uint16(field), Seq: binary.LittleEndian.Uint64(field[2:])}, field[ownerBytes:]
}

// OwnerOfCopies returns the customer whose strings a decrypted record has copied, or zero.
func OwnerOfCopies(rec *journal.Record) coupon.ID {
	owner, _ := copiedTexts(rec)

	return owner
}

// decryptCopied restores the copied strings of a record, unless their owner was erased.
func (svc *Service) decryptCopied(rec *journal.Record) {
	id, encrypted := copiedTexts(rec)
	if encrypted == nil {
		return
	}

	owner, exists := svc.ownerOf(rec.Project, id)
	if !exists {
		return
	}

	decrypted, err := decryptFor(&owner, encrypted)
	if err != nil {
		svc.core.Log.Error("failed to decrypt copied metadata; omitting its strings", "record", rec.Seq, "error", err)
		return
	}

	rec.Details, rec.Decrypted = withMetadata(rec.Details, decrypted), append(decrypted, rec.Decrypted...)
}
