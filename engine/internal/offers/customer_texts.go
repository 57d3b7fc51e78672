package offers

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The metadata of orders, lines, redemptions and custom events may contain personal data. Numbers,
// booleans and a schema's fixed values stay in plaintext, since a return still needs {"sale":
// true}. Other strings are encrypted with the customer's key, so erasure covers the log, snapshots,
// history and backups (ADR 0018).
//
// shard.TagTexts holds a 12-byte nonce, then the ciphertext of the original metadata encoded as
// detail fields. For order lines, the field is a JSON array of each line's metadata.
//
// Older records hold these strings in plaintext. They are redacted on read once the customer is
// erased.

const (
	// textsSince is the first log version that supports encrypted metadata.
	textsSince = 3
	// textsBytesMax leaves space in an order's details for the results of its codes.
	textsBytesMax = coupon.KeptBytesMax + coupon.KeptBytesMax/2
)

var errTexts = errors.New("failed to decrypt metadata")

func (e *Offers) encryptsTexts() bool { return e.core.CatLog.Status().ActiveVersion >= textsSince }

// beginTexts activates encryption on a single node after an upgrade. A cluster activates it when
// finalized.
func (e *Offers) beginTexts(ctx context.Context) {
	if e.encryptsTexts() || e.node.WaitsForOperator() {
		return
	}
	if err := e.core.VersionFor(ctx, textsSince); err != nil && !errors.Is(err, core.ErrOlderNodes) {
		e.core.Log.Debug("metadata strings are not encrypted yet", "error", err)
	}
}

// texts encrypts, decrypts and redacts the metadata strings of a record.
type texts struct {
	e       *Offers
	v       catalog.View
	project uint32
	kind    shard.Kind
}

func isMetadata(tag shard.Tag) bool {
	return tag == shard.TagMetadata || tag == shard.TagOrderMetadata || tag == shard.TagItems
}

func (t *texts) schema(object string) *promo.Schema { return t.e.schemaOf(t.v, t.project, object) }

// without returns a field without its free-form strings.
func (t *texts) without(tag shard.Tag, said []byte) []byte {
	switch {
	case tag == shard.TagOrderMetadata:
		return t.schema(schemaOrder).WithoutTexts(said, t.schema)
	case tag == shard.TagMetadata && (t.kind == shard.KindRedeem || t.kind == shard.KindOrder):
		return t.schema(schemaRedemption).WithoutTexts(said, t.schema)
	case tag == shard.TagMetadata:
		return (*promo.Schema)(nil).WithoutTexts(said, t.schema)
	}
	return changeItems(said, func(_ int, it *wire.OrderItem) {
		if len(it.Metadata) > 0 {
			it.Metadata = t.schema(schemaOrderItem).WithoutTexts(it.Metadata, t.schema)
		}
	})
}

// changeItems edits encoded order lines. It returns nil if they cannot be decoded.
func changeItems(said []byte, change func(int, *wire.OrderItem)) []byte {
	items, err := wire.DecodeItems(said)
	if err != nil {
		return nil
	}
	for i := range items {
		change(i, &items[i])
	}
	return wire.AppendItems(nil, items)
}

// HasText reports whether compacted metadata may contain a string.
func HasText(metadata wire.Raw) bool {
	return bytes.Contains(metadata, []byte(`:"`)) || bytes.ContainsRune(metadata, '[')
}

// mayHaveText is HasText for a record field. It keeps the common case cheap.
func mayHaveText(tag shard.Tag, v []byte, isPacked bool) bool {
	switch tag {
	case shard.TagTexts:
		return true
	case shard.TagMetadata, shard.TagOrderMetadata:
		return isPacked || HasText(v)
	case shard.TagItems:
		return isPacked || bytes.Contains(v, []byte(`"metadata":`))
	}
	return false
}

func orderHasText(o *wire.Order) bool {
	if o == nil {
		return false
	}
	has := HasText(o.Metadata)
	for i := range o.Items {
		has = has || HasText(o.Items[i].Metadata)
	}
	return has
}

// EncryptTexts encrypts the metadata strings in details with a customer's key. If the result would
// exceed the size limit, they stay in plaintext.
func (e *Offers) EncryptTexts(kind shard.Kind, project uint32, customer coupon.ID, details []byte, most int) []byte {
	if customer == (coupon.ID{}) {
		return details
	}
	owner, isThere := e.ownerOf(project, customer)
	if !isThere {
		return details // the shard rejects the command
	}
	return (&texts{e, e.core.Catalog.View(), project, kind}).encrypt(details, &owner.DataKey, most)
}

func (ev *Evaluation) encryptTexts(q *shard.Order) {
	if !ev.hasTexts() {
		return
	}
	details := &q.Details
	if !ev.several() {
		details = &q.Parts[0].Details
	}
	if q.NewCustomer == nil {
		*details = ev.E.EncryptTexts(shard.KindRedeem, q.Project, q.Customer, *details, textsBytesMax)
		return
	}
	q.NewCustomer.Fresh = true // a concurrent creation has a different key
	t := texts{ev.E, ev.View, q.Project, shard.KindRedeem}
	*details = t.encrypt(*details, &q.NewCustomer.DataKey, textsBytesMax)
}

func (ev *Evaluation) hasTexts() bool { return HasText(ev.req.Metadata) || orderHasText(ev.order) }

func (t *texts) encrypt(details []byte, key *[shard.DataKeyBytes]byte, most int) []byte {
	if !t.e.encryptsTexts() {
		return details
	}
	var as []byte
	kept := shard.ChangeDetails(details, isMetadata, func(tag shard.Tag, said []byte) []byte {
		left := t.without(tag, said)
		if len(left) == len(said) {
			return said
		}
		if tag == shard.TagItems {
			said = metadataOfItems(said)
		}
		as = shard.AppendLong(as, tag, said)
		return left
	})
	gcm, err := newGCM(key)
	if len(as) == 0 || err != nil {
		return details
	}
	encrypted := make([]byte, gcm.NonceSize(), gcm.NonceSize()+len(as)+gcm.Overhead())
	rand.Read(encrypted) // never fails
	if kept = shard.AppendDetail(kept, shard.TagTexts, gcm.Seal(encrypted, encrypted, as, nil)); len(kept) > most {
		return details
	}
	return kept
}

func metadataOfItems(said []byte) []byte {
	var all [][]byte
	changeItems(said, func(_ int, it *wire.OrderItem) {
		one := []byte(it.Metadata)
		if len(one) == 0 {
			one = []byte("null")
		}
		all = append(all, one)
	})
	return slices.Concat([]byte("["), bytes.Join(all, []byte(",")), []byte("]")) // json.Marshal would escape <
}

// decrypt restores the strings in details, falling back to the keys of merged customers.
func (t *texts) decrypt(details, encrypted []byte, owner *shard.CustomerView) ([]byte, error) {
	as, err := decryptTexts(encrypted, &owner.DataKey)
	if err != nil {
		former, unread := decryptWhole(owner, new(wire.Customer))
		for i := 0; i < len(former) && err != nil; i++ {
			as, err = decryptTexts(encrypted, &former[i])
		}
		if err != nil {
			return nil, errors.Join(err, unread)
		}
	}
	return shard.ChangeDetails(details, isMetadata, func(tag shard.Tag, kept []byte) []byte {
		said := shard.DetailOf(as, tag)
		if said == nil {
			return kept
		}
		if tag != shard.TagItems {
			return said
		}
		var all []json.RawMessage
		if json.Unmarshal(said, &all) != nil {
			return kept
		}
		return changeItems(kept, func(i int, it *wire.OrderItem) {
			if i < len(all) && string(all[i]) != "null" {
				it.Metadata = wire.Raw(all[i])
			}
		})
	}), nil
}

func decryptTexts(encrypted []byte, key *[shard.DataKeyBytes]byte) ([]byte, error) {
	gcm, err := newGCM(key)
	if err != nil {
		return nil, err
	}
	if len(encrypted) < gcm.NonceSize() {
		return nil, errTexts
	}
	as, err := gcm.Open(nil, encrypted[:gcm.NonceSize()], encrypted[gcm.NonceSize():], nil)
	if err != nil {
		return nil, errTexts
	}
	return as, nil
}

// ownerOf returns a record's customer, following merges, or false if they were erased.
func (e *Offers) ownerOf(project uint32, id coupon.ID) (v shard.CustomerView, isThere bool) {
	isThere = e.core.ShardOf(id.Slot).State.Customer(project, id, &v)
	return v, isThere
}

// showTexts decrypts a record's metadata strings, or removes them if the customer was erased.
func (e *Offers) showTexts(rec *shard.Record) {
	if rec.Customer == (coupon.ID{}) || !shard.AnyField(rec.Details, mayHaveText) {
		return
	}
	t, encrypted := texts{e, e.core.Catalog.View(), rec.Project, rec.Kind}, shard.DetailOf(rec.Details, shard.TagTexts)
	if encrypted == nil {
		if _, isThere := e.core.ShardOf(rec.Customer.Slot).State.CustomerProject(rec.Customer); isThere {
			return
		}
	}
	owner, isThere := e.ownerOf(rec.Project, rec.Customer)
	if !isThere {
		rec.Details = shard.ChangeDetails(rec.Details, isMetadata, t.without)
		return
	}
	whole, err := t.decrypt(rec.Details, encrypted, &owner)
	if err != nil {
		e.core.Log.Error("failed to decrypt metadata; omitting its strings", "record", rec.Seq, "error", err)
		return
	}
	rec.Details = whole
}
