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

// What requests say of a customer beside the profile is in metadata: of orders, their lines, redemptions and custom events. A
// record keeps numbers, true and false, and fixed values of a schema as they are, since a return still needs {"sale": true}.
// Other texts are encrypted with the customer's key, like the profile, so that erasing the customer ends them wherever the
// record is: in the log, in snapshots, in the history and in backups.
//
//	shard.TagTexts   12 bytes of nonce, then the ciphertext of the metadata as they came, as fields of details. Of the lines
//	                 of an order it is a JSON list with the metadata of each
//
// docs/adr/0018-texts-of-customers.md says why. Records of before have such texts in the open; readers do not see them either
// once the customer is erased.

const (
	// textsSince is the active version of the log in which every node can read encrypted texts.
	textsSince = 3
	// textsBytesMax leaves room in the details of an order for what its codes did.
	textsBytesMax = coupon.KeptBytesMax + coupon.KeptBytesMax/2
)

var errTexts = errors.New("failed to decrypt metadata")

func (e *Offers) encryptsTexts() bool { return e.core.CatLog.Status().ActiveVersion >= textsSince }

// beginTexts lets a server that is alone encrypt texts after an upgrade. A cluster begins when it is finalized.
func (e *Offers) beginTexts(ctx context.Context) {
	if e.encryptsTexts() || e.node.WaitsForOperator() {
		return
	}
	if err := e.core.VersionFor(ctx, textsSince); err != nil && !errors.Is(err, core.ErrOlderNodes) {
		e.core.Log.Debug("metadata strings are not encrypted yet", "error", err)
	}
}

// texts knows what of the metadata of a record stays.
type texts struct {
	e       *Offers
	v       catalog.View
	project uint32
	kind    shard.Kind
}

// isMetadata reports the fields of a record that have metadata.
func isMetadata(tag shard.Tag) bool {
	return tag == shard.TagMetadata || tag == shard.TagOrderMetadata || tag == shard.TagItems
}

func (t *texts) schema(object string) *promo.Schema { return t.e.schemaOf(t.v, t.project, object) }

// without is what stays of a field.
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

// changeItems returns nil for lines that cannot be read: the order has none then.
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

// HasText reports whether metadata, as a request's decoder leaves them, may have a text.
func HasText(metadata wire.Raw) bool {
	return bytes.Contains(metadata, []byte(`:"`)) || bytes.ContainsRune(metadata, '[')
}

// mayHaveText is HasText for a field of a record. Most have none, and cost a redemption nothing more.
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

// EncryptTexts encrypts the texts in the details of a record of a customer's that is to be proposed. What would exceed most
// stays in the open.
func (e *Offers) EncryptTexts(kind shard.Kind, project uint32, customer coupon.ID, details []byte, most int) []byte {
	if customer == (coupon.ID{}) {
		return details
	}
	owner, isThere := e.ownerOf(project, customer)
	if !isThere {
		return details // the command is refused
	}
	return (&texts{e, e.core.Catalog.View(), project, kind}).encrypt(details, &owner.DataKey, most)
}

// EncryptTexts does it for a redemption.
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
	q.NewCustomer.Fresh = true // who was created meanwhile has another key
	t := texts{ev.E, ev.View, q.Project, shard.KindRedeem}
	*details = t.encrypt(*details, &q.NewCustomer.DataKey, textsBytesMax)
}

func (ev *Evaluation) hasTexts() bool { return HasText(ev.req.Metadata) || orderHasText(ev.order) }

func (t *texts) encrypt(details []byte, key *[shard.DataKeyBytes]byte, most int) []byte {
	if !t.e.encryptsTexts() {
		return details
	}
	var as []byte // they came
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
	return slices.Concat([]byte("["), bytes.Join(all, []byte(",")), []byte("]")) // json.Marshal would write < in another way
}

// decrypt puts the texts back into details. Those of who was merged into the owner since have a key of then.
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

// ownerOf is who a record's customer is by now. False when the customer was erased.
func (e *Offers) ownerOf(project uint32, id coupon.ID) (v shard.CustomerView, isThere bool) {
	isThere = e.core.ShardOf(id.Slot).State.Customer(project, id, &v)
	return v, isThere
}

// showTexts brings a record that was read to what may be shown: with all that was said of a customer who is there, and
// without texts of one who was erased.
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
