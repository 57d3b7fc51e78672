package shard

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Apply cannot read the history. While that holds live idempotency keys, the proposer searches it
// and appends the result to every keyed command, marked with FlagKeyCheck:
//
//	command | receipt | length of the receipt u32 | last record searched u64
//
// A command whose search is missing, or ends before the newest early-archived record, gets
// LookAgain. The search and memory therefore cover the whole journal (P3).
const (
	keyCheckBytes = 12
	headerFlagsAt = 4
)

type keyCheck struct {
	upTo    uint64
	receipt journal.Encoded // empty if the key is unused
}

// WithKeyCheck returns a copy of cmd with the result of searching the history up to a record.
// receipt is nil if the search found none.
func WithKeyCheck(cmd []byte, upTo uint64, receipt *journal.Record) []byte {
	out := append(make([]byte, 0, len(cmd)+keyCheckBytes), cmd...)
	binary.LittleEndian.PutUint16(out[headerFlagsAt:], flagsOf(cmd)|FlagKeyCheck)
	if receipt != nil {
		out = journal.AppendArchived(out, receipt)
	}
	out = binary.LittleEndian.AppendUint32(out, uint32(len(out)-len(cmd)))
	return binary.LittleEndian.AppendUint64(out, upTo)
}

func flagsOf(cmd []byte) uint16 { return binary.LittleEndian.Uint16(cmd[headerFlagsAt:]) }

// decodeCommand is DecodeHeader for a whole command, which may end in a key check.
func decodeCommand(cmd []byte, h *Header) (body []byte, check keyCheck, err error) {
	body, err = DecodeHeader(cmd, h)
	if err != nil || h.Flags&FlagKeyCheck == 0 {
		return body, check, err
	}
	end := len(body) - keyCheckBytes
	if end < 0 || int64(binary.LittleEndian.Uint32(body[end:])) > int64(end) {
		return nil, check, fmt.Errorf("key check: %w", codec.ErrFormat)
	}
	start := end - int(binary.LittleEndian.Uint32(body[end:]))
	check = keyCheck{binary.LittleEndian.Uint64(body[end+4:]), body[start:end]}
	if start < end && !journal.IsRecord(check.receipt) {
		return nil, check, fmt.Errorf("receipt of a key check: %w", codec.ErrFormat)
	}
	return body[:start], check, nil
}

// KeyRef identifies an idempotency key within its scope. The zero value refers to no key.
type KeyRef struct {
	Kind journal.Kind
	Slot uint16
	Key  coupon.Hash
	// At most one of the following is set.
	Anchor uint64    // the ordinal of a code, or the name of an order
	Of     coupon.ID // what a rollback or return reverses
	Code   *Query    // the code that KindCreate issues
}

func (k *KeyRef) anchor() uint64 {
	if k.Of != (coupon.ID{}) {
		return codec.PackID(k.Of)
	}
	return k.Anchor
}

// Trace returns the trace under which the history indexes the key's receipts.
func (k *KeyRef) Trace() uint64 { return journal.ReceiptTrace(k.Kind, k.Slot, k.anchor(), k.Key) }

// KeyRefsOf returns where Apply looks for the receipt of a command, in order of precedence.
func KeyRefsOf(cmd []byte) (refs [2]KeyRef, err error) {
	var h Header
	body, err := DecodeHeader(cmd, &h)
	if err != nil || h.Key.IsZero() {
		return refs, err
	}
	k := KeyRef{Kind: h.Kind, Slot: h.Slot, Key: h.Key}
	switch h.Kind {
	case journal.KindMessage:
		var inner []byte
		if inner, err = decodeMessage(body, new(Message)); len(inner) > 0 {
			return KeyRefsOf(inner)
		}
	case journal.KindOrder, journal.KindPast, journal.KindReplace:
		return orderKeyRefs(&h, body)
	case journal.KindRollback:
		var q Rollback
		err = decodeRollback(body, &q)
		k.Of = q.Redemption
	case journal.KindOrderRollback, journal.KindReturn:
		var q Reversal
		err = decodeReversal(h.Kind, body, &q)
		k.Of = q.Parent
	case journal.KindCreate:
		var q Create
		if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
			return refs, err
		}
		k.Code = &Query{Project: q.Project, Rules: q.Rules}
		k.Code.Folded, err = q.Rules.AppendFolded(nil, q.Code.Issued)
	case journal.KindRedeem, journal.KindEnable, journal.KindUpdate, journal.KindDelete, journal.KindBalance, journal.KindPending:
		k.Anchor, err = codeAnchor(h.Kind, body)
	case journal.KindCustomer, journal.KindForget, journal.KindClaim, journal.KindPublish, journal.KindSale, journal.KindHappening:
	default:
		return refs, nil // idempotent without a receipt
	}
	return [2]KeyRef{k}, err
}

// orderKeyRefs mirrors redeemer.receiptOf.
func orderKeyRefs(h *Header, body []byte) (refs [2]KeyRef, err error) {
	o, err := orderHeadOf(h.Kind, body)
	if err != nil || o.ReserveUntil != 0 {
		return refs, err
	}
	if o.Name != 0 {
		refs[0] = KeyRef{Kind: journal.KindOrder, Slot: h.Slot, Key: h.Key, Anchor: o.Name}
	}
	if o.Anchor != journal.NoCode {
		refs[1] = KeyRef{Kind: journal.KindRedeem, Slot: h.Slot, Key: h.Key, Anchor: uint64(o.Anchor)}
	}
	return refs, nil
}

// orderHeadOf returns a command's order, which may lack its lines and parts.
func orderHeadOf(kind journal.Kind, body []byte) (Order, error) {
	if kind == journal.KindReplace {
		var whole Order
		err := decodeReplace(body, new(Replace), &whole, new(Customer))

		return whole, err
	}

	var head Order

	c := codec.NewCursor(body)
	readOrderHead(&c, &head, new(Customer))

	return head, c.Err()
}

// codeAnchor returns the ordinal of the code that a single-code command changes.
func codeAnchor(kind journal.Kind, body []byte) (uint64, error) {
	switch kind {
	case journal.KindRedeem:
		var q Redeem
		_, err := readRedeem(body, &q, new(Customer), false)
		return uint64(q.Ordinal), err
	case journal.KindEnable:
		var q Enable
		err := q.fields(codec.NewDecoder(body)).End()
		return uint64(q.Ordinal), err
	case journal.KindUpdate:
		var q Update
		err := q.fields(codec.NewDecoder(body)).End()
		return uint64(q.Ordinal), err
	case journal.KindDelete:
		var q Delete
		err := q.fields(codec.NewDecoder(body)).End()
		return uint64(q.Ordinal), err
	case journal.KindBalance:
		var q Balance
		err := q.fields(codec.NewDecoder(body)).End()
		return uint64(q.Ordinal), err
	default:
		var q ChangePending
		err := q.fields(codec.NewDecoder(body)).End()
		return uint64(q.Ordinal), err
	}
}
