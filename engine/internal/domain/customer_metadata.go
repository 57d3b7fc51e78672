package domain

import (
	"bytes"
	"crypto/rand"
	"errors"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The metadata of orders, lines, redemptions and custom events may contain personal data. Numbers,
// booleans and a schema's fixed values stay in plaintext, since a return still needs {"sale":
// true}. Other strings are encrypted with the customer's key, so erasure covers the log, snapshots,
// history and backups (ADR 0018).
//
// journal.TagTexts holds a 12-byte nonce, then the ciphertext of the original metadata encoded as
// detail fields. For order lines, the field is a JSON array of each line's metadata. Reading a record
// leaves its lines as stored: render.ReadLines adds that array when it decodes them.
//
// Older records hold these strings in plaintext. They are redacted on read once the customer is
// erased.

const (
	// EncryptedDetailsBytesMax leaves space in an order's details for the results of its codes.
	EncryptedDetailsBytesMax = coupon.KeptBytesMax + coupon.KeptBytesMax/2
)

var errMetadata = errors.New("failed to decrypt metadata")

// MetadataCipher encrypts, decrypts and redacts the metadata strings of a record.
type MetadataCipher struct {
	E       *Service
	V       catalog.View
	Project uint32
	Kind    journal.Kind

	// Lines are the decoded order lines of the details to encrypt. Details that have lines require them.
	Lines []wire.OrderItem

	hasCopies bool // EncryptCopied has added its field
}

func isMetadata(tag journal.Tag) bool {
	return tag == journal.TagMetadata || tag == journal.TagOrderMetadata
}

func isMetadataOrLines(tag journal.Tag) bool { return isMetadata(tag) || tag == journal.TagItems }

func (t *MetadataCipher) schema(object string) *discount.Schema {
	return t.E.schemaOf(t.V, t.Project, object)
}

// redact returns a field without its free-form strings.
func (t *MetadataCipher) redact(tag journal.Tag, requested []byte) []byte {
	switch {
	case tag == journal.TagOrderMetadata:
		return t.schema(SchemaOrder).WithoutTexts(requested, t.schema)
	case tag == journal.TagMetadata && (t.Kind == journal.KindRedeem || t.Kind == journal.KindOrder):
		return t.schema(SchemaRedemption).WithoutTexts(requested, t.schema)
	case tag == journal.TagMetadata:
		return (*discount.Schema)(nil).WithoutTexts(requested, t.schema)
	}
	return t.redactLines(requested)
}

// PlaceholderKey marks the metadata that replaces a line's own for callers who may not read it.
const PlaceholderKey = `"scrip_redacted":`

// IsPlaceholder reports whether compacted metadata is such a replacement, or an edited one.
func IsPlaceholder(metadata wire.Raw) bool {
	// A search is fast if its first byte is rare, which a quote is not.
	const rarePart = "_redacted"

	return bytes.Contains(metadata, []byte(rarePart)) && bytes.Contains(metadata, []byte(PlaceholderKey))
}

// HasStrings reports whether compacted metadata may contain a string.
func HasStrings(metadata wire.Raw) bool {
	return bytes.Contains(metadata, []byte(`:"`)) || bytes.ContainsRune(metadata, '[')
}

// mayHaveStrings is HasStrings for a record field. It keeps the common case cheap.
func mayHaveStrings(tag journal.Tag, v []byte, isPacked bool) bool {
	switch tag {
	case journal.TagTexts, journal.TagTracking:
		return true
	case journal.TagMetadata, journal.TagOrderMetadata:
		return isPacked || HasStrings(v)
	case journal.TagItems:
		// The search stops at each occurrence of its first byte, and quotes are frequent.
		return isPacked || bytes.Contains(v, []byte(`metadata":`))
	}
	return false
}

func OrderHasStrings(o *wire.Order) bool {
	return o != nil && (HasStrings(o.Metadata) || LinesHaveStrings(o.Items))
}

// Cipher returns the cipher for a kind of record.
func (svc *Service) Cipher(kind journal.Kind, project uint32) *MetadataCipher {
	return &MetadataCipher{E: svc, V: svc.core.Catalog.View(), Project: project, Kind: kind}
}

// EncryptMetadata encrypts the metadata strings in details with a customer's key. If the result would
// exceed the size limit, they stay in plaintext.
func (svc *Service) EncryptMetadata(kind journal.Kind, project uint32, customer coupon.ID, details []byte, maximum int) []byte {
	return svc.Cipher(kind, project).EncryptFor(customer, details, maximum)
}

// EncryptFor is Encrypt with the key of a customer, who may be zero.
func (t *MetadataCipher) EncryptFor(customer coupon.ID, details []byte, maximum int) []byte {
	if customer == (coupon.ID{}) {
		return details
	}
	owner, exists := t.E.ownerOf(t.Project, customer)
	if !exists {
		return details // the shard rejects the command
	}
	return t.Encrypt(details, &owner.DataKey, maximum)
}

func (t *MetadataCipher) Encrypt(details []byte, key *[tables.DataKeyBytes]byte, maximum int) []byte {
	stored, original := t.split(details)
	if len(original) == 0 {
		return details
	}
	encrypted, err := encryptMetadata(original, key)
	if stored = journal.AppendDetail(stored, journal.TagTexts, encrypted); err != nil || len(stored) > maximum {
		return details
	}
	return stored
}

func encryptMetadata(plain []byte, key *[tables.DataKeyBytes]byte) ([]byte, error) {
	gcm, err := newGCM(key)
	if err != nil {
		return nil, err
	}
	nonce := make([]byte, gcm.NonceSize(), gcm.NonceSize()+len(plain)+gcm.Overhead())
	rand.Read(nonce) // never fails
	return gcm.Seal(nonce, nonce, plain, nil), nil
}

// split returns details without their free-form strings, and the fields to encrypt.
func (t *MetadataCipher) split(details []byte) (stored, original []byte) {
	stored, original = t.splitLines(t.splitMetadata(details, isMetadata))
	if !t.hasCopies {
		return stored, original
	}

	return moveCopied(stored, original)
}

// splitMetadata is split for the selected metadata fields.
func (t *MetadataCipher) splitMetadata(details []byte, selects func(journal.Tag) bool) (stored, original []byte) {
	if !journal.HasField(details, journal.TagMetadata) && !journal.HasField(details, journal.TagOrderMetadata) {
		return details, nil
	}

	stored = journal.ChangeDetails(details, selects, func(tag journal.Tag, requested []byte) []byte {
		left := t.redact(tag, requested)
		if !bytes.Equal(left, requested) {
			original = journal.AppendLong(original, tag, requested)
		}

		return left
	})

	return stored, original
}

// decryptFor decrypts the strings of a record, falling back to the keys of merged customers.
func decryptFor(owner *tables.CustomerView, encrypted []byte) ([]byte, error) {
	original, err := decryptMetadata(encrypted, &owner.DataKey)
	if err == nil {
		return original, nil
	}

	former, unread := DecryptProfileAndKeys(owner, new(wire.Customer))
	for i := range former {
		if original, err := decryptMetadata(encrypted, &former[i]); err == nil {
			return original, nil
		}
	}

	return nil, errors.Join(err, unread)
}

// withMetadata restores the metadata of the order and of the record itself.
func withMetadata(details, decrypted []byte) []byte {
	wasEncrypted := func(tag journal.Tag) bool { return isMetadata(tag) && journal.HasField(decrypted, tag) }
	if !wasEncrypted(journal.TagMetadata) && !wasEncrypted(journal.TagOrderMetadata) {
		return details
	}

	return journal.ChangeDetails(details, wasEncrypted, func(tag journal.Tag, _ []byte) []byte {
		return journal.DetailOf(decrypted, tag)
	})
}

func decryptMetadata(encrypted []byte, key *[tables.DataKeyBytes]byte) ([]byte, error) {
	gcm, err := newGCM(key)
	if err != nil {
		return nil, err
	}
	if len(encrypted) < gcm.NonceSize() {
		return nil, errMetadata
	}
	plain, err := gcm.Open(nil, encrypted[:gcm.NonceSize()], encrypted[gcm.NonceSize():], nil)
	if err != nil {
		return nil, errMetadata
	}
	return plain, nil
}

// ownerOf returns a record's customer, following merges, or false if they were erased.
func (svc *Service) ownerOf(project uint32, id coupon.ID) (v tables.CustomerView, exists bool) {
	exists = svc.core.ShardOf(id.Slot).State.Customer(project, id, &v)
	return v, exists
}

// decryptOrRedact decrypts a record's metadata strings, or removes them if the customer was erased.
func (svc *Service) decryptOrRedact(rec *journal.Record) {
	svc.decryptOwn(rec)

	if journal.HasField(rec.Details, journal.TagCopiedTexts) || journal.HasField(rec.Decrypted, journal.TagCopiedTexts) {
		svc.decryptCopied(rec)
	}
}

// withoutPersonalData returns the details of an erased customer's record. Shops commonly send an email
// address as the tracking ID. A publication has its own source ID in that field.
func (svc *Service) withoutPersonalData(rec *journal.Record) []byte {
	details := journal.ChangeDetails(rec.Details, isMetadataOrLines, svc.Cipher(rec.Kind, rec.Project).redact)
	if rec.Kind == journal.KindPublish {
		return details
	}

	isTracking := func(tag journal.Tag) bool { return tag == journal.TagTracking }

	return journal.ChangeDetails(details, isTracking, func(journal.Tag, []byte) []byte { return nil })
}

// decryptOwn is decryptOrRedact for the key of the record's own customer.
func (svc *Service) decryptOwn(rec *journal.Record) {
	if rec.Customer == (coupon.ID{}) || !journal.AnyField(rec.Details, mayHaveStrings) {
		return
	}
	encrypted := journal.DetailOf(rec.Details, journal.TagTexts)
	if encrypted == nil {
		if _, exists := svc.core.ShardOf(rec.Customer.Slot).State.CustomerProject(rec.Customer); exists {
			return
		}
	}
	owner, exists := svc.ownerOf(rec.Project, rec.Customer)
	if !exists {
		rec.Details, rec.Decrypted = svc.withoutPersonalData(rec), nil
		return
	}
	decrypted, err := decryptFor(&owner, encrypted)
	if err != nil {
		svc.core.Log.Error("failed to decrypt metadata; omitting its strings", "record", rec.Seq, "error", err)
		return
	}
	rec.Details, rec.Decrypted = withMetadata(rec.Details, decrypted), decrypted
}
